# Points the built-in catalog at the stand-in charts. Replace REGISTRY with a host and port.
capabilities:
  - id: cert-manager
    chart: {repo: "oci://REGISTRY/charts", name: cert-manager, version: 0.1.0}
    readiness: {webhooks: []}
  - id: cloudnative-pg
    chart: {repo: "oci://REGISTRY/charts", name: cloudnative-pg, version: 0.1.0}
  - id: plugin-barman-cloud
    chart: {repo: "oci://REGISTRY/charts", name: plugin-barman-cloud, version: 0.1.0}
  - id: clickhouse-operator
    chart: {repo: "oci://REGISTRY/charts", name: clickhouse-operator, version: 0.1.0}
  - id: redis-operator
    chart: {repo: "oci://REGISTRY/charts", name: redis-operator, version: 0.1.0}
  - id: litellm-operator
    chart: {repo: "oci://REGISTRY/charts", name: litellm-operator, version: 0.1.0}
  - id: external-secrets
    chart: {repo: "oci://REGISTRY/charts", name: external-secrets, version: 0.1.0}
  - id: vault-config-operator
    chart: {repo: "oci://REGISTRY/charts", name: vault-config-operator, version: 0.1.0}
workloads:
  - id: meilisearch
    chart: {repo: "oci://REGISTRY/charts", name: meilisearch, version: 0.1.0}
  - id: librechat
    chart: {repo: "oci://REGISTRY/charts", name: librechat, version: 0.1.0}
