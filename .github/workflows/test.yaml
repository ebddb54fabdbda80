name: test

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 3 * * 1" # runs the slow tier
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
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      # Together, the first three run what .ci/run does. In the slow tier, each runs its share of make test-slow.
      matrix:
        include:
          - name: packages
            fast: test SHORT=no
            slow: test-integration page-test test-main test-race
          - name: lint and testbed
            fast: test-ci SKIP=test-e2e
            slow: crosscheck lint page-check test-race-fast test-testbed test-versions
          - name: end to end
            fast: test-e2e
            slow: verify-release test-e2e
          - name: newest Go and Node.js
            fast: test SHORT=no
            slow: test-integration page-test test-main
            go: stable
            node: lts/* # the newest release can be an alpha
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    env:
      CHROMIUM: google-chrome # Ubuntu's Chromium is a snap
      FIREFOX: firefox
      SLOW: ${{ github.event_name == 'schedule' || inputs.slow }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          fetch-depth: 0 # the upgrade test builds the released commit
      - uses: actions/setup-go@v7
        with:
          go-version: ${{ matrix.go }}
          go-version-file: ${{ !matrix.go && 'go.mod' || '' }}
          cache-dependency-path: "**/go.sum"
      - uses: actions/setup-node@v7
        with:
          node-version: ${{ matrix.node || 26 }}
          cache: npm
          cache-dependency-path: web/package-lock.json
      - uses: mamba-org/setup-micromamba@v3
      - uses: actions/cache@v6
        with:
          path: |
            ~/.cache/golangci-lint
            ~/.cache/zae-testbed
            ~/.cache/zae-tools
          key: tools-${{ strategy.job-index }}-${{ hashFiles('Makefile', 'hack/make/tools.mk', 'testbed/conda.go', 'testbed/internal/releases/releases.txt', '**/go.sum') }}
      - name: Install system packages
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends postgresql bash-completion dbus-daemon dbus-bin gnome-keyring bubblewrap busybox redis-server nginx
      - name: Allow user namespaces, which the tests of zae install need
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - name: Add swap, because the slow tier needs 20 GiB
        if: env.SLOW == 'true'
        run: sudo sh -c 'umask 077 && fallocate -l 8G /mnt/zae-swap && mkswap /mnt/zae-swap && swapon /mnt/zae-swap'
      - if: env.SLOW != 'true'
        run: make ${{ matrix.fast }}
      - if: env.SLOW == 'true'
        run: make test-slow SLOW_STAGES='${{ matrix.slow }}'

  smoke:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, ubuntu-24.04-arm, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    env:
      CGO_ENABLED: "0"
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version-file: go.mod
      - run: go build -o bin/ ./cmd/zae
      - run: go -C testbed test -count 1 -v ./smoke
        env:
          ZAE_BIN: ${{ github.workspace }}/bin/zae${{ runner.os == 'Windows' && '.exe' || '' }}

  audit:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version-file: go.mod
      - uses: mamba-org/setup-micromamba@v3
      - name: actionlint
        run: |
          micromamba create -qy --override-channels -c conda-forge -p "$RUNNER_TEMP/actionlint" actionlint
          "$RUNNER_TEMP/actionlint/bin/actionlint" .github/workflows/*.yaml examples/pipeline/.github/workflows/*.yaml
      - run: go run golang.org/x/vuln/cmd/govulncheck@latest ./cmd/zae
