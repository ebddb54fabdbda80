# Generated from deploy/chart by make generate.
# Exposes the zae API under the Service name that the platform uses. Do not apply this over the platform's own Service.
apiVersion: v1
kind: Service
metadata:
  name: portal-api
spec:
  selector:
    app.kubernetes.io/name: zae-api
  ports:
    - name: http
      port: 80
      targetPort: http
