{{- if not (.Values.zaentrum).oidc }}
{{- fail "this chart signs in through zae: run zae install --set apps.domain=DOMAIN, and pass --mode isolated --oidc-callback /user/oauth2/zae/callback" }}
{{- end }}
{{- $oidc := .Values.zaentrum.oidc }}
apiVersion: v1
kind: Secret
metadata: {name: gitea}
stringData:
  ca.crt: {{ quote $oidc.ca }}
  start.sh: |
    cat /zae/app.ini > "$GITEA_APP_INI" # Gitea writes to it
    gitea migrate
    # Gitea makes its first user an admin, and never demotes its last one. This account is both, and cannot sign in.
    admins=$(gitea admin user list --admin)
    case $admins in *@*) ;; *)
      gitea admin user create --admin --username zae-setup --email zae@users.invalid --random-password > /dev/null
    esac
    id=$(gitea admin auth list | awk '$2 == "zae" { print $1 }')
    if [ -n "$id" ]; then set -- update-oauth --id "$id"; else set -- add-oauth; fi
    gitea admin auth "$@" --name zae --provider openidConnect --auto-discover-url {{ squote $oidc.discoveryUrl }} \
      --key {{ squote $oidc.clientID }} --secret {{ squote $oidc.clientSecret }} \
      --scopes zae_email_alias --group-claim-name zae_roles --admin-group admin
    exec gitea web
  app.ini: |
    [server]
    ROOT_URL = {{ .Values.zaentrum.url }}
    LANDING_PAGE = /user/oauth2/zae
    DISABLE_SSH = true
    OFFLINE_MODE = true
    LFS_START_SERVER = true
    [database]
    DB_TYPE = sqlite3
    [session]
    PROVIDER = db
    [security]
    INSTALL_LOCK = true
    SECRET_KEY = {{ .Values.secretKey }}
    ; zae's NetworkPolicy decides who can connect.
    REVERSE_PROXY_TRUSTED_PROXIES = *
    ; A lookup by name would also find an organization, or the jo that Gitea makes of jo@example.org.
    REVERSE_PROXY_AUTHENTICATION_EMAIL = Remote-Email-Alias
    [service]
    ; This also sends a link to a private page through the sign-in, instead of answering 404.
    REQUIRE_SIGNIN_VIEW = {{ not .Values.anonymousAccess }}
    ENABLE_REVERSE_PROXY_AUTHENTICATION = true
    ENABLE_REVERSE_PROXY_AUTHENTICATION_API = true
    ENABLE_REVERSE_PROXY_EMAIL = true
    DEFAULT_KEEP_EMAIL_PRIVATE = true
    DISABLE_REGISTRATION = false
    ALLOW_ONLY_EXTERNAL_REGISTRATION = true
    SHOW_REGISTRATION_BUTTON = false
    ENABLE_PASSWORD_SIGNIN_FORM = false
    ENABLE_BASIC_AUTHENTICATION = false
    ENABLE_PASSKEY_AUTHENTICATION = false
    [openid]
    ENABLE_OPENID_SIGNIN = false
    [oauth2_client]
    ENABLE_AUTO_REGISTRATION = true
    USERNAME = preferred_username
    ACCOUNT_LINKING = disabled
    [actions]
    ; Gitea 28 would delete runs after 400 days.
    RUN_RETENTION_DAYS = 0
    [repository]
    ENABLE_PUSH_CREATE_USER = true
