# Written by zae addon init. Commit this file, and do not edit it.
# --update derives these values of values.yaml again, unless you changed them.
version: 1.0.0
primary: sha256:9580f587251236898c9ceea6b725aec1a30958be6ea01ef3ad84de00fd04426d
values:
  - path: [notes, persistence, enabled]
    value: true
  - path: [notes, serviceType]
    value: ClusterIP
  - path: [notes, rbac, create]
    value: false
