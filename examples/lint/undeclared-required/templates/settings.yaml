apiVersion: v1
kind: ConfigMap
metadata:
  name: undeclared-required
data:
  ADDRESS: {{ required "an address is needed" .Values.address | quote }}
