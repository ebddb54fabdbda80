apiVersion: v2
name: guestbook
version: 0.1.0
appVersion: "1.0.0"
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: guestbook
