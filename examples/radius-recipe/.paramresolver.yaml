modules:
  git::https://github.com/acme/platform.git//modules/service: modules/service
