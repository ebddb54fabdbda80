apiVersion: v1
kind: ConfigMap
metadata:
  name: unkept-random
data:
  instance: {{ uuidv4 | quote }}
