replicas: 1
banner: Staging
