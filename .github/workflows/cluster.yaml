# Runs what users install: k3s, the tutorial, and each built-in chart with its published image.
name: cluster

on:
  pull_request:
    paths: [catalog/**, deploy/chart/**, internal/service/capability/catalog.yaml, docs/start/tutorial.md, hack/k3s-runner]
  schedule:
    - cron: "17 3 * * 2"
  workflow_call:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  k3s:
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    env:
      CHROMIUM: google-chrome # Ubuntu's Chromium is a snap
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version-file: go.mod
          cache-dependency-path: "**/go.sum"
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v3
      - run: hack/k3s-runner packages
      - run: hack/k3s-runner dns
      - run: hack/k3s-runner acme
      - run: hack/k3s-runner registry
      - run: hack/k3s-runner k3s
      - run: hack/k3s-runner settings
      - run: make test-cluster RUN=TestTutorialAndCatalog
