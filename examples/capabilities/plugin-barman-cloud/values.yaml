standIn:
  version: v1
  crds:
    objectstores.barmancloud.cnpg.io: ObjectStore
