replicas: 1
banner: Preview
