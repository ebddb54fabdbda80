notes:
  persistence:
    enabled: true # keeps /data
  rbac:
    create: false # otherwise refused: Role (allowed-kind)
  serviceType: ClusterIP # otherwise refused: Service (service-type)
  title: Minutes
