standIn:
  kind: StatefulSet
  port: 7700
