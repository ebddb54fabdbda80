# The primary Service. portal-api registers the addon from http://@NAME@.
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
