pass:
- case: none
  pod: {hostAliases: []}
fail:
- case: one
  pod: {hostAliases: [{ip: 192.0.2.1, hostnames: [media.example.org]}]}
  want: ["overrides DNS with host aliases (@.hostAliases)"]
