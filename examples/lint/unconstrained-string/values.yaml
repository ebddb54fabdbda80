extra: "a: b"
workers: "1"
release: 1.2.3
region: eu-west
since: "2026-01-01"
tag: v1
