#!/bin/sh
# Lints, previews, deploys or rolls back the addon in ./chart, or runs a copy of it for a pull request. All but lint need
# ZAE_URL and ZAE_TOKEN.
set -eu
cd "$(dirname "$0")"

# For a copy such as staging, set ADDON and VALUES_FILE.
addon=${ADDON:-shop}
values=${VALUES_FILE:-production.yaml}

# The paths that need no sign-in, separated by commas. An omitted flag would keep the deployed ones, so it is always
# passed. If the installation has no domain for applications, replace it below with --mode shared, which lets anyone
# read the addon's pages.
public_paths=

# The comment and the deploy share these flags, so the comment describes the deploy.
add() {
  exec zae addon add ./chart --name "$addon" \
    --reset-values --values "$values" \
    --set-string "image.tag=${IMAGE_TAG:?}" \
    --set-secret databaseUrl=env:DATABASE_URL \
    --public-path "$public_paths" \
    --atomic --no-delete-data --no-resume --yes "$@"
}

command=${1:-}
[ $# -eq 0 ] || shift
case $command in
  lint) exec zae addon lint ./chart --strict --values "$values" "$@" ;;
  comment) add --dry-run -o markdown "$@" ;;
  deploy) add "$@" ;;
  rollback)
    revision=${1:?pass a revision from zae addon history}
    shift
    exec zae addon rollback "$addon" --revision "$revision" \
      --keep-secrets --atomic --no-delete-data --yes "$@"
    ;;
  branch)
    number=${1:?pass the number of the pull request}
    shift
    exec zae addon add ./chart --name "$addon-pr-$number" --temporary --create-services \
      --reset-values --values branch.yaml \
      --set-string "image.tag=${IMAGE_TAG:?}" \
      --public-path "" \
      --atomic --yes "$@"
    ;;
  remove-branch)
    number=${1:?pass the number of the pull request}
    shift
    # The exit status 3 means that there is nothing to remove.
    zae addon remove "$addon-pr-$number" --yes "$@" || [ $? -eq 3 ]
    ;;
  *)
    echo "usage: $0 lint | comment | deploy | rollback REVISION | branch NUMBER | remove-branch NUMBER, followed by any flags for zae" >&2
    exit 2
    ;;
esac
