apiVersion: v1
kind: Service
metadata:
  name: webdav
spec:
  selector:
    app: webdav
  ports:
    - name: http
      port: 80
      targetPort: http
