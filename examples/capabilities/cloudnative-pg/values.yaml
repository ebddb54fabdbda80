standIn:
  version: v1
  crds:
    clusters.postgresql.cnpg.io: Cluster
