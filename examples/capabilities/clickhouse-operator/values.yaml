standIn:
  version: v1alpha1
  crds:
    clickhouseclusters.clickhouse.com: ClickHouseCluster
    keeperclusters.clickhouse.com: KeeperCluster
