# Runs the tests with real pods. They run only on request, because the node has never run with cgroup v2.
name: node

on:
  workflow_dispatch:
    inputs:
      slow: {description: Run the slow tier, type: boolean}

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test-node:
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ inputs.slow && 300 || 60 }}
    env:
      ZAE_TEST_ALL: ${{ inputs.slow && '1' || '' }}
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
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          fetch-depth: 0 # the upgrade tests build the released commits
      - uses: actions/setup-go@v7
        with:
          go-version-file: go.mod
          cache-dependency-path: "**/go.sum"
      - uses: mamba-org/setup-micromamba@v3
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: make test-node
        # containerd's overlay mounts cannot be on the container's own overlay file system.
        run: |
          git config --global --add safe.directory "$PWD"
          TMPDIR="$RUNNER_TEMP" make test-node
