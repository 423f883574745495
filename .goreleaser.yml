# The files of a release, as the registries of Terraform and OpenTofu want them; scripts/check-release holds them to it.
version: 2
project_name: terraform-provider-paramresolver

before:
  hooks:
    - "{{ if not .IsSnapshot }}scripts/check-tag {{ .Tag }}{{ else }}true{{ end }}"
    - scripts/licenses bin/THIRD_PARTY_LICENSES

builds:
  - binary: "{{ .ProjectName }}_v{{ .Version }}"
    # A static binary, without a path of the machine that built it.
    env: [CGO_ENABLED=0]
    flags: [-trimpath]
    ldflags: ["-s -w -X main.version={{ .Version }}"]
    mod_timestamp: "{{ .CommitTimestamp }}"
    # What the Terraform Registry recommends, and Windows on ARM.
    targets:
      - darwin_amd64
      - darwin_arm64
      - freebsd_386
      - freebsd_amd64
      - linux_386
      - linux_amd64
      - linux_arm
      - linux_arm64
      - windows_386
      - windows_amd64
      - windows_arm64

archives:
  - id: archive
    formats: [zip]
    name_template: "{{ .ProjectName }}_{{ .Version }}_{{ .Os }}_{{ .Arch }}"
    files: [LICENSE, { src: bin/THIRD_PARTY_LICENSES, strip_parent: true }]

sboms:
  - artifacts: binary
    documents: ["{{ .ProjectName }}_{{ .Version }}_{{ .Os }}_{{ .Arch }}.cdx.json"]
    # Runs in dist/.
    cmd: go
    args: [tool, -modfile=../tools/release/go.mod, cyclonedx-gomod, bin, -json, -std, "-version=v{{ .Version }}", -output=$document, $artifact]

checksum:
  name_template: "{{ .ProjectName }}_{{ .Version }}_SHA256SUMS"
  # The Terraform Registry rejects a release that lists anything but archives and manifest, such as an SBOM.
  ids: [archive]
  extra_files: &manifest
    - glob: terraform-registry-manifest.json
      name_template: "{{ .ProjectName }}_{{ .Version }}_manifest.json"

signs:
  - artifacts: checksum
    args: [--batch, --local-user, "{{ .Env.GPG_FINGERPRINT }}", --output, "${signature}", --detach-sign, "${artifact}"]

changelog:
  disable: true

release:
  # The workflow publishes it once it has verified what was uploaded.
  draft: true
  replace_existing_draft: true
  header: "[What is new](https://github.com/paramresolver/terraform-provider-paramresolver/blob/{{ .Tag }}/CHANGELOG.md)"
  extra_files: *manifest
