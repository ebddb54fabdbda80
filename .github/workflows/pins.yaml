# Dependabot covers no image, operator chart or Go toolchain. This keeps one issue that proposes their newer versions.
name: pins

on:
  schedule:
    - cron: "17 3 * * 3"
  workflow_dispatch:

permissions:
  contents: read
  issues: write

jobs:
  propose:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version-file: go.mod
      - run: go run ./hack/pins > "$RUNNER_TEMP/pins.md"
      - name: Update the issue
        env:
          GH_TOKEN: ${{ github.token }}
          TITLE: Update the pinned images and charts
        run: |
          number=$(gh issue list --app github-actions --search "in:title $TITLE" --json number --jq '.[0].number // empty')
          if [ ! -s "$RUNNER_TEMP/pins.md" ]; then
            [ -z "$number" ] || gh issue close "$number"
          elif [ -n "$number" ]; then
            gh issue edit "$number" --body-file "$RUNNER_TEMP/pins.md"
          else
            gh issue create --title "$TITLE" --body-file "$RUNNER_TEMP/pins.md"
          fi
