version: "2"
run:
  timeout: 45m
linters:
  default: standard
  enable:
    - bodyclose
    - copyloopvar
    - errorlint
    - gocritic
    - importas
    - intrange
    - misspell
    - nilerr
    - noctx
    - revive
    - unconvert
    - unparam
    - usetesting
    - wastedassign
  settings:
    importas:
      no-unaliased: true
      alias:
        - {pkg: zaentrum.io/zae/api/v1alpha1, alias: ""}
        - {pkg: zaentrum.io/zae/api/services/v1alpha1, alias: servicesv1}
        - {pkg: zaentrum.io/zae/api/templates/v1alpha1, alias: templatesv1}
    revive:
      rules:
        - name: exported
        - name: package-comments
        - name: error-strings
        - name: error-naming
        - name: indent-error-flow
        - name: superfluous-else
        - name: var-naming
  exclusions:
    presets: [std-error-handling]
    rules:
      - path: _test\.go
        linters: [noctx, unparam, gocritic]
      # Listeners and programs of the testbed outlive the calls that start them.
      - path: ^(testbed/)?(bed|process|stack/stack|internal/server/server)\.go
        linters: [noctx]
formatters:
  enable: [gofmt]
issues:
  max-issues-per-linter: 0
  max-same-issues: 0
