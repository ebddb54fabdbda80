# The built-in catalog. docs/services/operators.md shows how to override it.
#
# The fields of an entry:
#
#   - release.name, .namespace: The Helm release. If you change it later, the old release becomes adopted.
#   - chart.ref or chart.repo: An oci:// chart or https:// archive; or an index.yaml repository or oci:// prefix.
#   - chart.name, .version, .digest: The name in Chart.yaml (default: id), an exact version, and an optional SHA-256.
#   - chart.formerRefs: By version, the oci:// charts that existing releases run, if the chart has moved. Changing the
#     location drops them.
#   - upgradeFrom: The earliest installed version that zae upgrades.
#   - initialValues: Helm values that only a new release gets, and then keeps. values take precedence. If you move
#     cert-manager to another namespace, also set global.leaderElection.namespace.
#   - values, prerequisites, timeout: Helm values, other IDs, and the time limit per hook (5m).
#   - crds, crdsRequired: The operator's CRDs, and those that must be established.
#   - identity.labels, .images, .excludeImages, workloadKinds: How to recognize the controller.
#   - readiness.crdVersion, .crdFields, .webhooks, .allowNoWorkloads: What readiness requires besides established CRDs and
#     rolled-out workloads.
#   - scopeHints.env, .flags: The settings that limit the controller to certain namespaces.
#   - cleanup.crds: keep (default), or purge to delete the CRDs after an uninstall if no custom resource is left.
capabilities:
  - id: cert-manager
    release: {name: cert-manager, namespace: cert-manager}
    chart:
      ref: oci://quay.io/jetstack/charts/cert-manager
      version: v1.21.4
    values:
      crds: {enabled: true}
    initialValues: # GKE Autopilot forbids writes to the default, kube-system
      global: {leaderElection: {namespace: cert-manager}} # must equal release.namespace
    identity:
      labels: [{app.kubernetes.io/name: cert-manager}]
      images: [quay.io/jetstack/cert-manager-controller]
    readiness: {crdVersion: v1, webhooks: [webhook.cert-manager.io]}
    crdsRequired: [certificates.cert-manager.io, issuers.cert-manager.io]
    crds:
      - certificaterequests.cert-manager.io
      - certificates.cert-manager.io
      - challenges.acme.cert-manager.io
      - clusterissuers.cert-manager.io
      - issuers.cert-manager.io
      - orders.acme.cert-manager.io

  - id: cloudnative-pg
    release: {name: cnpg, namespace: cnpg-system}
    chart:
      repo: https://cloudnative-pg.github.io/charts
      version: 0.30.0
      digest: sha256:993da831f6ef8dd38b8d22da88a4c21fc4d5a520c02a1ceee4cde4f593e77c3c
    values:
      # The image of new databases. Without it, a patch release of the operator could change their major version.
      config: {data: {POSTGRES_IMAGE_NAME: "ghcr.io/cloudnative-pg/postgresql:18.7-system-trixie"}}
      # Only the operator promotes a replica. It is replaced once its node has not responded for a minute, instead of six.
      tolerations: &leaveLostNode
        - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 10}
        - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 10}
    initialValues: # OpenShift assigns the user; elsewhere, the image's applies
      containerSecurityContext: {runAsUser: null, runAsGroup: null}
    identity:
      labels: [{app.kubernetes.io/name: cloudnative-pg}]
      images: [ghcr.io/cloudnative-pg/cloudnative-pg]
    scopeHints: {env: [WATCH_NAMESPACE]}
    readiness: {crdVersion: v1}
    crdsRequired: [clusters.postgresql.cnpg.io]
    crds:
      - backups.postgresql.cnpg.io
      - clusterimagecatalogs.postgresql.cnpg.io
      - clusters.postgresql.cnpg.io
      - databaseroles.postgresql.cnpg.io
      - databases.postgresql.cnpg.io
      - failoverquorums.postgresql.cnpg.io
      - imagecatalogs.postgresql.cnpg.io
      - poolers.postgresql.cnpg.io
      - publications.postgresql.cnpg.io
      - scheduledbackups.postgresql.cnpg.io
      - subscriptions.postgresql.cnpg.io

  - id: plugin-barman-cloud
    release: {name: plugin-barman-cloud, namespace: cnpg-system} # CloudNativePG only finds plugins in its own namespace
    chart:
      repo: https://cloudnative-pg.github.io/charts
      version: 0.8.1 # CloudNativePG 1.31 needs 0.8.0 or later to restore
      digest: sha256:9ad0b9e56da2777a1a0269feaf7215e18297e9c8b5730e04acb27b5d462e9456
    values:
      tolerations: *leaveLostNode # CloudNativePG does not reconcile a Cluster whose plugin is down
    prerequisites: [cloudnative-pg]
    identity:
      labels: [{app.kubernetes.io/name: plugin-barman-cloud}]
      images: [ghcr.io/cloudnative-pg/plugin-barman-cloud]
    readiness: {crdVersion: v1}
    crdsRequired: [objectstores.barmancloud.cnpg.io]
    crds: [objectstores.barmancloud.cnpg.io]

  - id: clickhouse-operator
    release: {name: clickhouse-operator, namespace: clickhouse-operator-system}
    chart:
      ref: oci://ghcr.io/clickhouse/clickhouse-operator-helm
      name: clickhouse-operator-helm
      version: 0.0.10
    upgradeFrom: 0.0.10 # an upgrade from 0.0.7 restarts every server, and one with the tag latest would change its version
    values:
      manager:
        args: [--leader-elect, --disable-version-update-checks]
        # The filtered cache hides the StatefulSets and Services that operators before 0.0.9 created without its label.
        envOverrides: {ENABLE_FILTERED_CACHE: "false"}
    identity:
      labels: [{app.kubernetes.io/name: clickhouse-operator, control-plane: controller-manager}]
      images: [ghcr.io/clickhouse/clickhouse-operator]
      excludeImages: [docker.io/altinity/clickhouse-operator]
    scopeHints: {env: [WATCH_NAMESPACE]}
    readiness: {crdVersion: v1alpha1}
    crdsRequired: [clickhouseclusters.clickhouse.com, keeperclusters.clickhouse.com]
    crds:
      - clickhouseclusters.clickhouse.com
      - keeperclusters.clickhouse.com

  - id: redis-operator
    release: {name: redis-operator, namespace: redis-operator}
    chart:
      repo: https://ot-container-kit.github.io/helm-charts
      version: 0.24.0
      digest: sha256:7d56503fcf2e37ecb945034d83b7425fd93bf9b6249d9c1110c732711efe93ec
    values:
      redisOperator: {webhook: true}
      certmanager: {enabled: true}
      service: {namespace: redis-operator} # must equal release.namespace; it is part of the webhook certificate
    identity:
      labels: [{app.kubernetes.io/name: redis-operator}, {name: redis-operator}]
      images: [quay.io/opstree/redis-operator]
      excludeImages: [quay.io/spotahome/redis-operator]
    scopeHints: {env: [WATCH_NAMESPACE]}
    readiness: {crdVersion: v1beta2}
    crdsRequired: [redis.redis.redis.opstreelabs.in, redisreplications.redis.redis.opstreelabs.in]
    crds:
      - redis.redis.redis.opstreelabs.in
      - redisclusters.redis.redis.opstreelabs.in
      - redisreplications.redis.redis.opstreelabs.in
      - redissentinels.redis.redis.opstreelabs.in

  - id: litellm-operator
    release: {name: litellm-operator, namespace: litellm-operator-system}
    chart:
      ref: oci://ghcr.io/palenaai/charts/litellm-operator
      version: 0.21.0 # not raised, because the source of no later release could be read
    identity:
      labels: [{app.kubernetes.io/name: litellm-operator, control-plane: controller-manager}]
      images: [ghcr.io/palenaai/litellm-operator]
      excludeImages: [ghcr.io/bbdsoftware/litellm-operator]
    scopeHints: {flags: [--watch-namespaces]}
    readiness: {crdVersion: v1alpha1}
    crdsRequired: [litellminstances.litellm.palena.ai]
    crds:
      - litellmbudgets.litellm.palena.ai
      - litellmcredentials.litellm.palena.ai
      - litellmcustomers.litellm.palena.ai
      - litellmguardrails.litellm.palena.ai
      - litellminstances.litellm.palena.ai
      - litellmmodels.litellm.palena.ai
      - litellmorganizations.litellm.palena.ai
      - litellmteams.litellm.palena.ai
      - litellmusers.litellm.palena.ai
      - litellmvirtualkeys.litellm.palena.ai

  - id: external-secrets
    release: {name: external-secrets, namespace: external-secrets}
    chart:
      repo: https://charts.external-secrets.io
      version: 3.0.0
      digest: sha256:94fd12937d82a2c26b809b1bf4b1d1425f89ee10d9e9ff420d45891f3cbed56a
    values:
      leaderElect: true
    identity:
      labels: [{app.kubernetes.io/name: external-secrets}]
      images: [ghcr.io/external-secrets/external-secrets]
    readiness: {crdVersion: v1}
    crdsRequired: [externalsecrets.external-secrets.io, secretstores.external-secrets.io]
    crds:
      - externalsecrets.external-secrets.io
      - secretstores.external-secrets.io
      - clusterexternalsecrets.external-secrets.io
      - clusterpushsecrets.external-secrets.io
      - clustersecretstores.external-secrets.io
      - pushsecrets.external-secrets.io
      - acraccesstokens.generators.external-secrets.io
      - beyondtrustworkloadcredentialsdynamicsecrets.generators.external-secrets.io
      - cloudsmithaccesstokens.generators.external-secrets.io
      - clustergenerators.generators.external-secrets.io
      - ecrauthorizationtokens.generators.external-secrets.io
      - fakes.generators.external-secrets.io
      - gcraccesstokens.generators.external-secrets.io
      - generatorstates.generators.external-secrets.io
      - githubaccesstokens.generators.external-secrets.io
      - gitlabdeploytokens.generators.external-secrets.io
      - grafanas.generators.external-secrets.io
      - mfas.generators.external-secrets.io
      - passwords.generators.external-secrets.io
      - quayaccesstokens.generators.external-secrets.io
      - sshkeys.generators.external-secrets.io
      - stssessiontokens.generators.external-secrets.io
      - uuids.generators.external-secrets.io
      - vaultdynamicsecrets.generators.external-secrets.io
      - webhooks.generators.external-secrets.io

  - id: vault-config-operator
    release: {name: vault-config-operator, namespace: vault-config-operator}
    chart:
      repo: https://redhat-cop.github.io/vault-config-operator
      version: v1.0.3
    values:
      env: # rewrites a recreated auth mount's roles and renews the reviewer's token; an override of this list must repeat both
        - {name: ENABLE_DRIFT_DETECTION, value: "true"}
        - {name: SYNC_PERIOD_SECONDS, value: "600"}
      enableCertManager: true
      enableMonitoring: false
    identity:
      labels: [{app.kubernetes.io/name: vault-config-operator}]
      images: [quay.io/redhat-cop/vault-config-operator]
    readiness: {crdVersion: v1alpha1, crdFields: [spec.authentication.targetNamespace]}
    crdsRequired: [policies.redhatcop.redhat.io, secretenginemounts.redhatcop.redhat.io]
    crds:
      - authenginemounts.redhatcop.redhat.io
      - jwtoidcauthengineconfigs.redhatcop.redhat.io
      - jwtoidcauthengineroles.redhatcop.redhat.io
      - kubernetesauthengineconfigs.redhatcop.redhat.io
      - kubernetesauthengineroles.redhatcop.redhat.io
      - namespaces.redhatcop.redhat.io
      - policies.redhatcop.redhat.io
      - secretenginemounts.redhatcop.redhat.io

workloads:
  - id: meilisearch
    chart:
      repo: https://meilisearch.github.io/meilisearch-kubernetes
      version: 0.34.0
      digest: sha256:bba8483c0c3e7184bba05f8d73819165424f9d8af9e2ccf41f71789764ef585c
    values:
      environment: {MEILI_ENV: production}
      persistence: {enabled: true}

  - id: librechat
    chart:
      ref: oci://ghcr.io/librechat-ai/librechat-chart/librechat
      version: 2.0.17
      formerRefs: {2.0.7: "oci://ghcr.io/danny-avila/librechat-chart/librechat"}
    values:
      ingress: {enabled: false}
      meilisearch: {enabled: false}
