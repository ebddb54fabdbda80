# The primary Service, to which zae's proxy sends requests.
apiVersion: v1
kind: Service
metadata:
  name: "@NAME@"
spec:
  type: ClusterIP
  selector:
    app: "@NAME@"
  ports:
    - name: http
      port: 80
      targetPort: http
