package nodetest

import (
	"errors"
	"net/http"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

// atomicTemplate serves a manifest and the files of a PVC. Its values break the container, the migration or the
// manifest, and can replace the PVC.
const atomicTemplate = `{{- $name := .Chart.Name }}
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: {{ $name }}-{{ .Values.claim }} }
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ $name }} }
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: {{ $name }} }}
  template:
    metadata: {labels: {app: {{ $name }} }}
    spec:
      securityContext: {runAsUser: 65532, fsGroup: 65532}
      terminationGracePeriodSeconds: 1
      volumes: [{name: data, persistentVolumeClaim: {claimName: {{ $name }}-{{ .Values.claim }} }}]
      containers:
        - name: web
          image: REGISTRY/busybox:1
          volumeMounts: [{name: data, mountPath: /data}]
          command: [sh, -ec]
          args:
            - |
              {{- if hasPrefix "crash" .Values.fault }}
              echo cannot open the database; exit 1
              {{- end }}
              mkdir -p /data/.well-known
              echo '{{ if eq .Values.fault "manifest" }}not JSON{{ else }}{"service": "{{ $name }}", "kind": "addon", "version": "1"}{{ end }}' > /data/.well-known/zaentrum-capability.json
              exec httpd -f -p 8080 -h /data
---
apiVersion: v1
kind: Service
metadata: {name: {{ $name }} }
spec:
  selector: {app: {{ $name }} }
  ports: [{port: 80, targetPort: 8080}]
{{- if eq .Values.fault "migration" }}
---
apiVersion: batch/v1
kind: Job
metadata: {name: {{ $name }}-migrate}
spec:
  backoffLimit: 0
  template:
    spec:
      securityContext: {runAsUser: 65532}
      restartPolicy: Never
      containers: [{name: migrate, image: REGISTRY/busybox:1, command: [sh, -c, "echo column already exists; exit 1"]}]
{{- end }}
`

// Each broken version also replaces the PVC, so the data survives only if nothing is pruned before the verdict.
func TestAtomic_RollsBackWithDataIntact(t *testing.T) {
	keepShared(t)
	t.Parallel()
	for _, test := range []struct{ fault, timeout, reason string }{
		{"crash", "1m", "cannot open the database"},
		{"crash-loop", "10m", "cannot open the database"}, // rolled back long before its timeout
		{"migration", "2m", "column already exists"},
		{"manifest", "2m", "its manifest no longer works"},
	} {
		t.Run(test.fault, func(t *testing.T) {
			h, name := newHarness(t), "atomic-"+test.fault
			h.own("zaddon/" + name)
			h.run(0, "addon add "+h.pushChart(name, "{fault: none, claim: first}", atomicTemplate)+" --version 1.0.0 --mode shared --yes --wait")
			h.exec("deploy/"+name, "echo written before the upgrade > /data/note")

			r := h.run(1, "addon upgrade "+name+" --set claim=second --set fault="+test.fault+" --atomic --yes --delete-data --timeout "+test.timeout,
				test.reason, "it was rolled back because --atomic is set")
			t.Log(r.Stderr)

			if got := h.get("zaddon/"+name, ".status.phase} {.status.history[?(@.ready)].revision"); got != "Ready 3 1" {
				t.Errorf("the phase and healthy revisions are %q, want Ready 3 1", got)
			}
			wait.For(h, "the proxy serves the note", func() error {
				status, body, _ := h.request(http.MethodGet, "/portal/app/"+name+"/note", "")
				return errors.Join(wait.Equal(status, http.StatusOK), wait.Equal(strings.TrimSpace(body), "written before the upgrade"))
			})
		})
	}
}
