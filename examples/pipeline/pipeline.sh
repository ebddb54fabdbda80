#!/bin/sh
# Lints, previews, deploys or rolls back the addon in ./chart. All but lint need ZAE_URL and ZAE_TOKEN.
set -eu
cd "$(dirname "$0")"

addon=shop

# The comment and the deploy share these flags, so the comment describes the deploy.
add() {
  exec zae addon add ./chart --name "$addon" \
    --reset-values --values "${VALUES_FILE:-production.yaml}" \
    --set-string "image.tag=${IMAGE_TAG:?}" \
    --set-secret databaseUrl=env:DATABASE_URL \
    --atomic --no-delete-data --no-resume --yes "$@"
}

case "${1:-}" in
  lint) exec zae addon lint ./chart --strict ;;
  comment) add --dry-run -o markdown ;;
  deploy) add ;;
  rollback) exec zae addon rollback "$addon" --revision "${2:?pass a revision from zae addon history}" --no-delete-data --yes --wait ;;
  *)
    echo "usage: $0 lint | comment | deploy | rollback REVISION" >&2
    exit 2
    ;;
esac
