name: test

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 3 * * 1" # runs both halves of make test-all
  workflow_call:
  workflow_dispatch:
    inputs:
      slow: {description: Run the slow tier, type: boolean}

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    env:
      CHROMIUM: google-chrome # Ubuntu's Chromium is a snap
      FIREFOX: firefox
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
          fetch-depth: 0 # the upgrade test builds the released commit
      - uses: actions/setup-go@v5
        with:
          go-version-file: go.mod
          cache-dependency-path: "**/go.sum"
      - uses: actions/setup-node@v4
        with:
          node-version: 22
          cache: npm
          cache-dependency-path: web/package-lock.json
      - uses: mamba-org/setup-micromamba@v2
      - uses: actions/cache@v4
        with:
          path: |
            ~/.cache/golangci-lint
            ~/.cache/zae-testbed
            ~/.cache/zae-tools
          key: tools-${{ hashFiles('Makefile', 'testbed/conda.go', '**/go.sum') }}
      - name: Install system packages
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends postgresql bash-completion dbus-daemon dbus-bin gnome-keyring bubblewrap busybox redis-server
      - name: Allow user namespaces, which the tests of zae install need
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - name: Add swap, because the slow tier needs 20 GiB
        if: github.event_name == 'schedule' || inputs.slow
        run: sudo sh -c 'umask 077 && fallocate -l 8G /mnt/zae-swap && mkswap /mnt/zae-swap && swapon /mnt/zae-swap'
      - run: make ${{ (github.event_name == 'schedule' || inputs.slow) && 'test-slow' || 'test test-ci' }}

  audit:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-go@v5
        with:
          go-version-file: go.mod
      - uses: mamba-org/setup-micromamba@v2
      - name: actionlint
        run: |
          micromamba create -qy --override-channels -c conda-forge -p "$RUNNER_TEMP/actionlint" actionlint
          "$RUNNER_TEMP/actionlint/bin/actionlint"
      - run: go run golang.org/x/vuln/cmd/govulncheck@latest ./cmd/zae

  test-node:
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ (github.event_name == 'schedule' || inputs.slow) && 300 || 60 }}
    env:
      ZAE_TEST_ALL: ${{ (github.event_name == 'schedule' || inputs.slow) && '1' || '' }}
    # The node is built from Debian's packages, and needs root and the host's cgroup tree.
    container:
      image: debian:12
      options: --privileged --cgroupns=host
      volumes: ["/lib/modules:/lib/modules:ro"]
    steps:
      - name: Install system packages
        run: |
          apt-get update
          apt-get install -y --no-install-recommends bzip2 ca-certificates git kmod make
          modprobe -a br_netfilter iptable_nat overlay
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
          fetch-depth: 0 # the upgrade tests build the released commits
      - uses: actions/setup-go@v5
        with:
          go-version-file: go.mod
          cache-dependency-path: "**/go.sum"
      - uses: mamba-org/setup-micromamba@v2
      - uses: actions/setup-node@v4
        with:
          node-version: 22
      - name: make test-node
        # containerd's overlay mounts cannot be on the container's own overlay file system.
        run: |
          git config --global --add safe.directory "$PWD"
          TMPDIR="$RUNNER_TEMP" make test-node
