apiVersion: v1
kind: ConfigMap
metadata:
  name: unkept-random
  annotations:
    instance: {{ uuidv4 | quote }}
