apiVersion: v1
kind: Secret
metadata:
  name: unkept-random
type: Opaque
stringData:
  password: {{ tpl "{{ randAlphaNum 24 }}" . | quote }}
