# Runs the guide's commands for a laptop's cluster on kind, with the published images of Dex, PostgreSQL and Miniflux.
name: kind

on:
  pull_request:
    paths: [docs/start/laptop.md, Makefile, hack/make/tools.mk, catalog/miniflux/**, deploy/chart/**, hack/image/**, internal/cli/install/**]
  schedule:
    - cron: "17 3 * * 3"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  laptop:
    runs-on: ubuntu-24.04 # it has Docker, kind and kubectl
    timeout-minutes: 60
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
      - run: kind create cluster --image kindest/node:v1.35.1
      - run: KUBECONFIG="$HOME/.kube/config" ZAE_TEST_KIND=1 make test-cluster RUN=TestLaptop
