apiVersion: apps/v1
kind: Deployment
metadata:
  name: missing-variable
spec:
  selector:
    matchLabels:
      app: missing-variable
  template:
    metadata:
      labels:
        app: missing-variable
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: primary
          image: ghcr.io/example/missing-variable:{{ .Chart.AppVersion }}
          ports:
            - name: http
              containerPort: 8080
          args:
            - -data=$(DATA_DIR)
          env:
            - name: DATABASE_URL
              value: postgres://example:$(DATABASE_PASSWORD)@$(POSTGRES_SERVICE_HOST)/example
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: missing-variable-env
                  key: password
            - name: PRICE
              value: $$(AMOUNT)
          volumeMounts:
            - name: data
              mountPath: /data
              subPathExpr: $(POD_NAME)
          readinessProbe:
            httpGet:
              path: /healthz
              port: http
          resources:
            requests:
              cpu: 10m
              memory: 16Mi
            limits:
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: ["ALL"]
      volumes:
        - name: data
          emptyDir: {}
---
apiVersion: v1
kind: Service
metadata:
  name: missing-variable
spec:
  selector:
    app: missing-variable
  ports:
    - name: http
      port: 80
      targetPort: http
