apiVersion: v1
kind: Secret
metadata: {name: ledger}
stringData: {DATABASE: {{ quote .Values.database }}, KEY: {{ quote .Values.key }}, TOKEN: {{ .Values.token | default "" | quote }}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: ledger}
spec: {accessModes: [ReadWriteOnce], storageClassName: {{ .Values.storageClass }}, resources: {requests: {storage: 2Gi}}}
---
apiVersion: v1
kind: Service
metadata: {name: ledger}
spec: {selector: {app: ledger}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: ledger-migrate}
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: migrate
          image: POSTGRES
          command: [sh, -c, 'until pg_isready -d "$DATABASE"; do sleep 1; done; echo "$MIGRATION" | psql -v ON_ERROR_STOP=1 "$DATABASE"']
          env: [{name: MIGRATION, value: {{ quote .Values.migration }}}]
          envFrom: [{secretRef: {name: ledger}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: ledger}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: ledger}}
  template:
    metadata: {labels: {app: ledger}}
    spec:
      securityContext: {runAsUser: 1234, runAsGroup: 1234, fsGroup: 1234, fsGroupChangePolicy: OnRootMismatch}
      volumes: [{name: data, persistentVolumeClaim: {claimName: ledger}}]
      containers:
        - name: ledger
          image: POSTGRES
          envFrom: [{secretRef: {name: ledger}}]
          volumeMounts: [{name: data, mountPath: /data}]
          command:
            - sh
            - -c
            # Each start logs the rows and the files that it finds. While /data/write exists, it adds to both.
            - |
              trap 'stop=1' TERM
              [ ! -e /data/corrupt ] || exit 1
              mkdir -p /data/entries
              until rows=$(psql -Atc 'SELECT count(*) FROM entries' "$DATABASE"); do [ -z "$stop" ] || exit; sleep 1; done
              echo "rows=$rows files=$(ls /data/entries | wc -l)"
              /bin/busybox httpd -p 8080 -h /data
              while [ -z "$stop" ]; do
                if [ -e /data/write ] && psql -qc "INSERT INTO entries (n) VALUES ($((rows + 1)))" "$DATABASE"; then
                  sleep 0.1
                  rows=$((rows + 1))
                  echo $rows >/data/entries/$rows
                else
                  sleep 0.5
                fi
              done
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}
