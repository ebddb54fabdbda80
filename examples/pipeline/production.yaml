replicas: 2
banner: Winter sale
