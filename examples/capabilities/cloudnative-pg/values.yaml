standIn:
  version: v1
  crds:
    backups.postgresql.cnpg.io: Backup
    clusters.postgresql.cnpg.io: Cluster
    scheduledbackups.postgresql.cnpg.io: ScheduledBackup
