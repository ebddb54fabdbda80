name: deploy

on:
  pull_request:
    types: [opened, reopened, synchronize, closed]
  push:
    branches: [main]
  workflow_dispatch:
    inputs:
      revision:
        description: The revision to roll back to, from zae addon history
        required: true

permissions:
  contents: read
  pull-requests: write

concurrency:
  group: deploy-${{ github.event.pull_request.number || 'production' }}
  queue: max # otherwise a merge would cancel a rollback that waits for a deploy

jobs:
  pipeline:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    env:
      ZAE_URL: ${{ vars.ZAE_URL }}
      IMAGE_TAG: ${{ github.sha }}
      # Pull requests from forks and from Dependabot have no secrets.
      OWN_PULL_REQUEST: ${{ github.event.pull_request.head.repo.full_name == github.repository && github.actor != 'dependabot[bot]' }}
      NUMBER: ${{ github.event.pull_request.number }}
    steps:
      - uses: actions/checkout@v7

      - name: Install zae
        env:
          ARCHIVE_URL: ${{ vars.ZAE_ARCHIVE_URL }}
          ARCHIVE_SHA256: ${{ vars.ZAE_ARCHIVE_SHA256 }}
        working-directory: ${{ runner.temp }}
        run: |
          curl -fsSL "$ARCHIVE_URL" -o zae.tar.gz
          echo "$ARCHIVE_SHA256  zae.tar.gz" | sha256sum --check
          sudo tar -xzf zae.tar.gz -C /usr/local/bin zae

      # A rollback or a removal does not use the checked-out chart, so a broken commit must not block it.
      - run: ./pipeline.sh lint
        if: github.event_name != 'workflow_dispatch' && github.event.action != 'closed'

      # Build and push the application's image here, with the tag $IMAGE_TAG and the same condition.

      - name: Comment
        if: env.OWN_PULL_REQUEST == 'true' && github.event.action != 'closed'
        env:
          ZAE_TOKEN: ${{ secrets.ZAE_TOKEN }}
          DATABASE_URL: ${{ secrets.DATABASE_URL }}
          GH_TOKEN: ${{ github.token }}
        run: |
          status=0
          ./pipeline.sh comment > comment.md || status=$?
          [ -s comment.md ] || echo "The preview failed; see the job's log." > comment.md
          printf '\nThe deploy plans again after the merge, with that commit as the image tag.\n' >> comment.md
          gh pr comment "$NUMBER" --body-file comment.md
          exit "$status"

      - name: Deploy the branch
        if: env.OWN_PULL_REQUEST == 'true' && github.event.action != 'closed'
        env:
          ZAE_TOKEN: ${{ secrets.ZAE_BRANCH_TOKEN }}
        run: ./pipeline.sh branch "$NUMBER"

      - name: Remove the branch
        if: env.OWN_PULL_REQUEST == 'true' && github.event.action == 'closed'
        env:
          ZAE_TOKEN: ${{ secrets.ZAE_BRANCH_TOKEN }}
        run: ./pipeline.sh remove-branch "$NUMBER"

      # If this fails, production stays as it is.
      - name: Deploy staging
        if: github.event_name == 'push'
        env:
          ADDON: shop-staging
          VALUES_FILE: staging.yaml
          ZAE_TOKEN: ${{ secrets.ZAE_STAGING_TOKEN }}
          DATABASE_URL: ${{ secrets.STAGING_DATABASE_URL }}
        run: ./pipeline.sh deploy

      - name: Deploy production
        if: github.event_name == 'push'
        env:
          ZAE_TOKEN: ${{ secrets.ZAE_TOKEN }}
          DATABASE_URL: ${{ secrets.DATABASE_URL }}
        run: ./pipeline.sh deploy

      - name: Roll back
        if: github.event_name == 'workflow_dispatch'
        env:
          ZAE_TOKEN: ${{ secrets.ZAE_TOKEN }}
          REVISION: ${{ inputs.revision }}
        run: ./pipeline.sh rollback "$REVISION"
