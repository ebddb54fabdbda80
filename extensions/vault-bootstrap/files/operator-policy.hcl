# The policy of vault-config-operator, for Vault's root namespace. A leading + matches any child namespace.

# Namespaces and secrets engines hold data, so they have no delete capability. Attach no other policy that adds it.
# sys/namespaces/* would also allow locking and sealing a namespace.
path "sys/namespaces/+" { capabilities = ["create", "read", "update"] }
path "+/sys/mounts" { capabilities = ["read"] }
path "+/sys/mounts/kv" { capabilities = ["create", "read", "update"] }
path "+/sys/mounts/kv/tune" { capabilities = ["read", "update"] }

# Auth mounts, roles and policies are deleted to revoke access.
path "+/sys/auth" { capabilities = ["read"] }
path "+/sys/auth/*" { capabilities = ["create", "read", "update", "delete", "sudo"] }
path "+/auth/kubernetes/*" { capabilities = ["create", "read", "update", "delete"] }
path "+/auth/sso/oidc/*" { capabilities = ["create", "read", "update", "delete"] }
path "+/sys/policy/*" { capabilities = ["create", "read", "update", "delete"] }
