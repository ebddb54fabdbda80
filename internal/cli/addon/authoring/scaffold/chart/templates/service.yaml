# The primary Service, to which zae's proxy sends requests.
apiVersion: v1
kind: Service
metadata:
  name: "{{ .Release.Name }}"
spec:
  type: ClusterIP
  selector:
    app: "{{ .Release.Name }}"
  ports:
    - name: http
      port: 80
      targetPort: http
