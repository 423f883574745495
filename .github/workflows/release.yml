name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/test.yml

  release:
    needs: test
    runs-on: ubuntu-latest
    timeout-minutes: 60
    # It has the signing key, for tags alone.
    environment: release
    permissions:
      contents: write
      attestations: write
      id-token: write
    env:
      GITHUB_TOKEN: ${{ github.token }}
      TAG: ${{ github.ref_name }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          fetch-depth: 0
          persist-credentials: false
      - name: Check that the tag is on main, and that the files read as released
        run: |
          git merge-base --is-ancestor HEAD origin/main
          scripts/check-tag "$TAG"
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with:
          go-version-file: go.mod
          # Nothing that another workflow left behind goes into a release.
          cache: false
      - uses: crazy-max/ghaction-import-gpg@2dc316deee8e90f13e1a351ab510b4d5bc0c82cd # v7.0.0
        id: key
        with:
          gpg_private_key: ${{ secrets.GPG_PRIVATE_KEY }}
          passphrase: ${{ secrets.GPG_PASSPHRASE }}
      - name: Check that the secret has only the release key
        run: |
          if [ "$(gpg --list-secret-keys --with-colons | grep -c '^sec:')" != 1 ]; then
            echo "GPG_PRIVATE_KEY must have exactly one key. Export only the release key, as RELEASING.md says." >&2
            exit 1
          fi
      - name: Build, sign and upload a draft
        env:
          GPG_FINGERPRINT: ${{ steps.key.outputs.fingerprint }}
        run: go tool -modfile=tools/release/go.mod goreleaser release --clean
      - name: Verify what was uploaded
        run: |
          gh release download "$TAG" --dir release
          scripts/check-release release
          scripts/check-signature release
      - name: Attest where the archives and SBOMs come from
        uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-path: |
            release/*.zip
            release/*.cdx.json
      - name: Publish
        run: gh release edit "$TAG" --draft=false
