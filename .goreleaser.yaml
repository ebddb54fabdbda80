# Release configuration. `make snapshot` builds any commit; `make release` builds a tag.
# Builds are reproducible: they use the commit time and contain no user names, host names or paths.
version: 2
project_name: zae

before:
  hooks:
    - hack/page built
    # Regenerate man pages and completions from scratch, so removed commands leave no files.
    - rm -rf dist-docs
    # Use the same flags as the binaries, to share the build cache.
    - env CGO_ENABLED=0 SOURCE_DATE_EPOCH={{ .CommitTimestamp }} go run -trimpath ./hack/gendocs dist-docs
    - env CGO_ENABLED=0 go run -trimpath -ldflags=-X=zaentrum.io/zae/deploy.Image={{ envOrDefault "RELEASE_IMAGE" "" }} ./hack/gendeploy dist-docs/deploy {{ .Version }}

# RELEASE_ONLY="linux_amd64 darwin_arm64" limits the targets, for faster checks.
builds:
  - &linux
    id: linux_amd64
    skip: '{{ and (isEnvSet "RELEASE_ONLY") (not (contains .Env.RELEASE_ONLY "linux_amd64")) }}'
    goos: [linux]
    goarch: [amd64]
    main: ./cmd/zae
    env: [CGO_ENABLED=0]
    flags: [-trimpath, -buildvcs=false]
    # Keep the build ID: Go derives the UUID that macOS requires from it.
    ldflags:
      - -s -w -X zaentrum.io/zae/internal/cli.Version={{ .Version }} -X zaentrum.io/zae/internal/cli.Commit={{ .FullCommit }}
      - -X zaentrum.io/zae/deploy.Image={{ envOrDefault "RELEASE_IMAGE" "" }}
    mod_timestamp: "{{ .CommitTimestamp }}"
    hooks:
      post: # a container image
        - cmd: env -u GOOS -u GOARCH SOURCE_DATE_EPOCH={{ .CommitTimestamp }} go run -trimpath ./hack/image "{{ .Path }}" "dist/zae_{{ .Version }}_{{ .Os }}_{{ .Arch }}.image.tar" "{{ .Version }}"
  - <<: *linux
    id: linux_arm64
    skip: '{{ and (isEnvSet "RELEASE_ONLY") (not (contains .Env.RELEASE_ONLY "linux_arm64")) }}'
    goarch: [arm64]
  - &no_image
    <<: *linux
    id: darwin_amd64
    skip: '{{ and (isEnvSet "RELEASE_ONLY") (not (contains .Env.RELEASE_ONLY "darwin_amd64")) }}'
    goos: [darwin]
    hooks: {}
  - <<: *no_image
    id: darwin_arm64
    skip: '{{ and (isEnvSet "RELEASE_ONLY") (not (contains .Env.RELEASE_ONLY "darwin_arm64")) }}'
    goarch: [arm64]
  - <<: *no_image
    id: windows_amd64
    skip: '{{ and (isEnvSet "RELEASE_ONLY") (not (contains .Env.RELEASE_ONLY "windows_amd64")) }}'
    goos: [windows]
  - <<: *no_image
    id: windows_arm64
    skip: '{{ and (isEnvSet "RELEASE_ONLY") (not (contains .Env.RELEASE_ONLY "windows_arm64")) }}'
    goos: [windows]
    goarch: [arm64]

archives:
  - formats: [tar.gz]
    format_overrides:
      - goos: windows
        formats: [zip]
    files:
      - src: README.md
        info: &info { mtime: "{{ .CommitDate }}", mode: 0o644, owner: root, group: root }
      - src: CHANGELOG.md
        info: *info
      - src: LICENSE
        info: *info
      - src: dist-docs/man/*
        dst: man
        strip_parent: true
        info: *info
      - src: dist-docs/completions/*
        dst: completions
        strip_parent: true
        info: *info
      - src: dist-docs/deploy
        dst: deploy
        info: *info
    builds_info: { mtime: "{{ .CommitDate }}", mode: 0o755, owner: root, group: root }

nfpms:
  - package_name: zae
    vendor: zaentrum
    maintainer: zaentrum
    description: Install and manage addons on a zaentrum platform.
    license: Apache-2.0
    formats: [deb, rpm, apk]
    mtime: "{{ .CommitDate }}"
    section: admin
    rpm:
      buildhost: zae # the real host name would break reproducibility
    contents:
      - src: dist-docs/man/*.1
        dst: /usr/share/man/man1/
        file_info: &file { mtime: "{{ .CommitDate }}", mode: 0o644, owner: root, group: root }
      - src: dist-docs/completions/zae.bash
        dst: /usr/share/bash-completion/completions/zae
        file_info: *file
      - src: dist-docs/completions/zae.fish
        dst: /usr/share/fish/vendor_completions.d/zae.fish
        file_info: *file
      - src: dist-docs/deploy/
        dst: /usr/share/zae/deploy
        file_info: *file
      # Debian uses different paths for zsh completions and the license.
      - { packager: deb, src: dist-docs/completions/_zae, dst: /usr/share/zsh/vendor-completions/_zae, file_info: *file }
      - { packager: rpm, src: dist-docs/completions/_zae, dst: /usr/share/zsh/site-functions/_zae, file_info: *file }
      - { packager: apk, src: dist-docs/completions/_zae, dst: /usr/share/zsh/site-functions/_zae, file_info: *file }
      - { packager: deb, src: LICENSE, dst: /usr/share/doc/zae/copyright, file_info: *file }
      - { packager: rpm, src: LICENSE, dst: /usr/share/licenses/zae/LICENSE, file_info: *file }
      - { packager: apk, src: LICENSE, dst: /usr/share/licenses/zae/LICENSE, file_info: *file }

# One SBOM per binary, generated from its build info.
sboms:
  - artifacts: binary
    cmd: cyclonedx-gomod
    args: [bin, -json, -noserial, -notimestamp, -std, -version, "v{{ .Version }}", -output, "$document", "$artifact"]
    documents: ["{{ .ProjectName }}_{{ .Version }}_{{ .Os }}_{{ .Arch }}.cdx.json"]

checksum:
  name_template: checksums.txt
  algorithm: sha256
  extra_files:
    - glob: dist/*.image.tar

# Valid in every package format, and sorts before the next release.
snapshot:
  version_template: "{{ incpatch .Version }}-pre{{ .CommitTimestamp }}"

changelog:
  disable: true

# .github/workflows/release.yaml publishes the files in dist.
release:
  disable: true
