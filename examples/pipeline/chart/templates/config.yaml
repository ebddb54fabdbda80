apiVersion: v1
kind: ConfigMap
metadata:
  name: shop
data:
  BANNER: {{ quote .Values.banner }}
---
apiVersion: v1
kind: Secret
metadata:
  name: shop
stringData:
  DATABASE_URL: {{ quote .Values.databaseUrl }}
