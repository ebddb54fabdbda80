apiVersion: v2
name: radicale
description: Calendars and contacts over CalDAV and CardDAV
version: 1.1.1
appVersion: "3.7.8"
home: https://radicale.org
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: radicale
  zaentrum.io/title: Radicale
  zaentrum.io/icon: calendar
  zaentrum.io/category: Productivity
  zaentrum.io/any-user: "true"
  zaentrum.io/manifest: "{}"
  zaentrum.io/mode: isolated
  zaentrum.io/user-header: X-Remote-User
  zaentrum.io/passwords: "true"
  zaentrum.io/client-help: Add a CalDAV or CardDAV account with these details in your calendar or contacts app, such as DAVx5 or Thunderbird.
