apiVersion: v2
name: webdav
description: A shared folder over WebDAV
type: application
version: 2.0.1
appVersion: "2.4.72"
home: https://httpd.apache.org/docs/2.4/mod/mod_dav.html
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
  artifacthub.io/changes: |
    - {kind: fixed, description: "An interrupted upload keeps the old file. Since chart 2.0.0, Apache replaces rclone, with the same files and passwords"}
