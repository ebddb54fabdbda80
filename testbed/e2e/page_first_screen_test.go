package e2e

import (
	"fmt"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/oidc"
)

const applicationWithVolume = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: NAME}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: NAME}}
  template:
    metadata:
      labels: {app: NAME}
      annotations: {testbed.zaentrum.io/fault: "{{ .Values.fault }}"}
    spec:
      containers:
        - name: app
          image: registry.example.org/NAME:{{ .Chart.Version }}
          resources: {requests: {cpu: 1m, memory: 16Mi}}
          volumeMounts: [{name: data, mountPath: /data}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: "NAME-{{ .Values.volume }}"}}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: "NAME-{{ .Values.volume }}"}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Service
metadata: {name: NAME}
spec: {selector: {app: NAME}, ports: [{port: 80}]}
`

func TestPage_FirstScreen(t *testing.T) {
	slow(t)
	names := strings.Fields("blog board books budget calendar chat docs faq files forms forum git links mail music notes photos polls tasks wiki")
	var args []string
	for _, name := range names {
		manifest := fmt.Sprintf(`{"service":%q,"kind":"addon","version":"1.0.0","ui":{"console":true}}`, name)
		args = append(args, "--resolve", name+"="+serveDocs(t, map[string]string{"/.well-known/zaentrum-capability.json": manifest}))
	}
	h := newPageHarnessWith(t, oidc.Options{}, options{apps: true, apiArgs: args})
	h.omitChartPrefix()
	push := func(name, version, values string) {
		objects := strings.ReplaceAll(applicationWithVolume, "NAME", name)
		h.push(name, version, map[string]string{"values.yaml": values, "templates/objects.yaml": objects})
	}
	resource := func(name, version string) string {
		return fmt.Sprintf("---\napiVersion: zaentrum.io/v1alpha1\nkind: ZaentrumAddon\nmetadata: {name: %s}\n"+
			"spec: {chart: {ref: %q, version: %s}, route: {mode: Isolated}}\n", name, h.ref(name), version)
	}
	var all strings.Builder
	for _, name := range names {
		push(name, "1.0.0", `{volume: data, fault: ""}`)
		all.WriteString(resource(name, "1.0.0"))
	}
	// No rollback is offered for an addon that kubectl applies.
	_, err := h.Kubectl(h.ctx, all.String(), "create", "-f", "-")
	h.must(err)
	for _, name := range names {
		h.waitPhase(name, "Ready")
	}
	push("photos", "2.0.0", `{volume: library, fault: ""}`)
	push("wiki", "1.1.0", "{volume: data, fault: image-pull}")
	_, err = h.Kubectl(h.ctx, "", "patch", "zaddon", "wiki", "--type=merge", "-p", `{"spec":{"chart":{"version":"1.1.0"}}}`)
	h.must(err)
	h.waitPhase("wiki", "Degraded")
	h.browse("first-screen.test.ts")
}
