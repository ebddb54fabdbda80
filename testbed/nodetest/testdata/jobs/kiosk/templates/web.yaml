apiVersion: v1
kind: ConfigMap
metadata:
  name: kiosk
data:
  MODE: {{ .Values.mode | quote }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: kiosk
spec:
  strategy: {type: {{ .Values.strategy }}}
  selector:
    matchLabels: {app: kiosk}
  template:
    metadata:
      labels: {app: kiosk}
    spec:
      terminationGracePeriodSeconds: 1
      securityContext: {runAsUser: 1000}
      volumes: [{name: tmp, emptyDir: {}}]
      containers:
        - name: web
          image: REGISTRY/busybox:1
          command: [sh, -c]
          args:
            - |
              echo x >> /tmp/starts
              case $MODE in
                good) ;;
                flaky) [ $(wc -l < /tmp/starts) -gt 3 ] || { echo "not yet"; exit 1; } ;;
                *) echo "unknown mode $MODE"; exit 1 ;;
              esac
              exec httpd -f -p 8080 -h /etc
          envFrom: [{configMapRef: {name: kiosk}}]
          volumeMounts: [{name: tmp, mountPath: /tmp}]
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}
