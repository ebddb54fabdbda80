package nodetest

import (
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"zaentrum.io/zae/testbed/internal/tier"
)

const pantrySchema = `{"type": "object", "properties": {
	"mode": {"type": "string", "title": "Mode"},
	"volume": {"type": "string", "title": "Volume"}}}`

// pantryTemplate has a server that crashes or never listens in the modes crash and unready. In any other mode, it listens
// once /data/hold does not exist, so that a test can hold a rollout.
const pantryTemplate = `apiVersion: v1
kind: Service
metadata: {name: pantry}
spec: {selector: {app: pantry}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: pantry-{{ .Values.volume }}}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: pantry}
spec:
  strategy: {type: RollingUpdate}
  selector: {matchLabels: {app: pantry}}
  template:
    metadata: {labels: {app: pantry}}
    spec:
      securityContext: {runAsUser: 1234, fsGroup: 1234}
      terminationGracePeriodSeconds: 1
      containers:
        - name: app
          image: REGISTRY/busybox:1
          command: [sh, -c]
          args:
            - |
              echo "$HOSTNAME starts in mode $MODE"
              if [ "$MODE" = crash ]; then echo "cannot open the <b>database</b>"; exit 3; fi
              while [ "$MODE" = unready ] || [ -e /data/hold ]; do sleep 1; done
              mkdir -p /www/.well-known
              echo '{"service": "pantry", "kind": "addon", "version": "1"}' >/www/.well-known/zaentrum-capability.json
              exec httpd -f -p 8080 -h /www
          env: [{name: MODE, value: {{ .Values.mode | quote }}}]
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}
          volumeMounts: [{name: www, mountPath: /www}, {name: data, mountPath: /data}]
      volumes:
        - {name: www, emptyDir: {}}
        - {name: data, persistentVolumeClaim: {claimName: pantry-{{ .Values.volume }}}}
`

// TestPage_RolloutsAndData changes an addon through the settings page, and checks its real pods, logs and files.
func TestPage_RolloutsAndData(t *testing.T) {
	tier.Slow(t)
	h := newNode(t)
	h.install()
	ref, err := h.PushFS(h.ctx, "pantry", fstest.MapFS{
		"Chart.yaml":         {Data: []byte(`{apiVersion: v2, name: pantry, version: 1.0.0, annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: pantry}}`)},
		"values.yaml":        {Data: []byte("{mode: first, volume: a}")},
		"values.schema.json": {Data: []byte(pantrySchema)},
		"templates/all.yaml": {Data: []byte(strings.ReplaceAll(pantryTemplate, "REGISTRY", h.Registry))},
	})
	h.must(err)
	h.run(0, "addon add "+ref+" --version 1.0.0 --yes --wait")

	h.browse("rollouts-and-data.test.ts",
		"ZAE_E2E_CHART="+ref,
		"ZAE_E2E_NAMESPACE="+h.Namespace,
		"ZAE_E2E_ZAE="+filepath.Join(h.Home, "zae"),
		"ZAE_E2E_KUBECTL="+h.Bed.Binaries.Kubectl,
		"KUBECONFIG="+h.Bed.Kubeconfig,
	)
}
