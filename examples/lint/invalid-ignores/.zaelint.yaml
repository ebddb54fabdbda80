ignore:
  - rule: input-unused
    file: values.schema.json
    reason: read by the console, through the API
  - rule: no-host-network
    reason: it is needed
  - rule: hook
    reason: there used to be one
  - rule: lookup
  - rule: no-such-rule
    reason: a typo
