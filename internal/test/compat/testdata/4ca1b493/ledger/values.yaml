image:
  repository: registry.invalid/ledger
  tag: 28.4.0
host: ledger.example.org
accounts: admin editor
adminPassword: ""
tls: false
