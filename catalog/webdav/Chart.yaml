apiVersion: v2
name: webdav
description: A shared folder over WebDAV
type: application
version: 1.0.0
appVersion: "1.73.3"
home: https://rclone.org/commands/rclone_serve_webdav/
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: webdav
  zaentrum.io/title: Files
  zaentrum.io/description: A shared folder over WebDAV
  zaentrum.io/icon: folder
  zaentrum.io/category: Productivity
  zaentrum.io/any-user: "true"
  zaentrum.io/manifest: "{}"
  zaentrum.io/mode: isolated
  zaentrum.io/passwords: "true"
  zaentrum.io/client-help: Connect to a WebDAV server with these details in your file manager, or add a remote of the type webdav in rclone.
