apiVersion: apps/v1
kind: Deployment
metadata:
  name: daybook
spec:
  selector:
    matchLabels: {app: daybook}
  template:
    metadata:
      labels: {app: daybook}
    spec:
      terminationGracePeriodSeconds: 1
      securityContext: {runAsUser: 1000}
      containers:
        - name: web
          image: REGISTRY/busybox:1
          command: [httpd, -f, -p, "8080", -h, /etc]
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}
