standIn:
  version: v1
  crds:
    backups.postgresql.cnpg.io: Backup
    clusters.postgresql.cnpg.io: Cluster
    databases.postgresql.cnpg.io: Database
    scheduledbackups.postgresql.cnpg.io: ScheduledBackup
