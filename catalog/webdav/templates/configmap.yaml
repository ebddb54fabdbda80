apiVersion: v1
kind: ConfigMap
metadata:
  name: webdav
data:
  start.sh: |
    {{- if .Values.password }}
    printf '%s\n' "$PASSWORD" | htpasswd -ci /tmp/users webdav
    {{- end }}
    # A killed server leaves its unfinished uploads, which no client can see.
    touch /tmp/started
    find /data -type f -name '.davfs.tmp??????' ! -newer /tmp/started ! -path '/data/.zae-restore-*' -exec rm -f {} + &
    rm -f /tmp/httpd.pid
    exec /usr/local/apache2/bin/httpd -DFOREGROUND -f /zae/httpd.conf
  httpd.conf: |
    {{- range splitList " " "mpm_event unixd alias auth_basic authn_core authn_file authz_core authz_user autoindex dav dav_fs dir headers mime setenvif" }}
    <IfModule !{{ . }}_module>
      LoadModule {{ . }}_module modules/mod_{{ . }}.so
    </IfModule>
    {{- end }}
    Listen 8080
    # Redirects and the Destination header use the public address.
    ServerName {{ (.Values.zaentrum).url }}
    UseCanonicalName On
    ServerTokens Prod
    TraceEnable Off
    DefaultRuntimeDir /tmp
    PidFile /tmp/httpd.pid
    DavLockDB /tmp/locks
    ErrorLog /proc/self/fd/2
    TypesConfig conf/mime.types
    AddDefaultCharset UTF-8
    LimitRequestBody 0
    # zae's token can exceed the default of 8 KiB.
    LimitRequestFieldSize 65536
    Timeout 300
    Header set Cache-Control no-cache
    # WebDAV clients do not follow the redirect that adds a slash to a folder.
    SetEnvIf Request_Method . redirect-carefully
    DocumentRoot /data
    <Directory />
      AllowOverride None
      Require all denied
    </Directory>
    <Directory /data>
      Dav On
      Options Indexes
      DirectoryIndex disabled
      IndexOptions FancyIndexing FoldersFirst SuppressDescription SuppressIcon NameWidth=* Charset=UTF-8
      IndexIgnore .DAV .davfs.* .zae-restore-*
      {{- if .Values.password }}
      AuthType Basic
      AuthName webdav
      AuthUserFile /tmp/users
      Require valid-user
      {{- else }}
      Require expr -n req_novary('Remote-User')
      {{- end }}
    </Directory>
    # zae unpacks a backup there while the server runs.
    RedirectMatch 404 ^/+\.zae-restore-
    # A range would be written in place, and a resumed upload would be appended to the old file.
    <If "-n req_novary('Content-Range')">
      Redirect 400
    </If>
