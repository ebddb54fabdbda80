export HOME=/tmp USER=nobody GITEA_WORK_DIR=/tmp
cat > app.ini <<END
[server]
HTTP_PORT = 8080
ROOT_URL = $BASE_URL
DISABLE_SSH = true
[database]
DB_TYPE = sqlite3
[cron.update_checker]
ENABLED = false
[security]
INSTALL_LOCK = true
[oauth2_client]
ENABLE_AUTO_REGISTRATION = true
END
gitea -c /tmp/app.ini migrate
gitea -c /tmp/app.ini admin auth add-oauth --name zae --provider openidConnect --key "$OAUTH2_CLIENT_ID" --secret "$OAUTH2_CLIENT_SECRET" \
  --auto-discover-url "$OAUTH2_OIDC_DISCOVERY_ENDPOINT/.well-known/openid-configuration" \
  --scopes zae_email_fallback --group-claim-name zae_roles --admin-group admin
exec gitea -c /tmp/app.ini web
