package nodetest

import (
	"strings"
	"testing"
	"testing/fstest"

	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// branchTemplate runs PostgreSQL's client with a volume and a database, and a web server as the primary.
const branchTemplate = `{{- $name := .Release.Name }}
apiVersion: v1
kind: Secret
metadata: {name: {{ $name }}}
stringData: {URI: {{ quote .Values.uri }}, KEY: {{ quote .Values.key }}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: {{ $name }}}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Mi}}}
---
apiVersion: v1
kind: Service
metadata: {name: {{ $name }}}
spec: {selector: {app: {{ $name }}}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ $name }}}
spec:
  selector: {matchLabels: {app: {{ $name }}}}
  template:
    metadata: {labels: {app: {{ $name }}}}
    spec:
      securityContext: {runAsUser: 26}
      terminationGracePeriodSeconds: 1
      volumes: [{name: data, persistentVolumeClaim: {claimName: {{ $name }}}}]
      containers:
        - name: app
          image: {{ quote .Values.image }}
          command: [sh, -c, sleep 3600]
          envFrom: [{secretRef: {name: {{ $name }}}}]
          volumeMounts: [{name: data, mountPath: /data}]
        - {name: web, image: "{{ .Values.registry }}/busybox:1", command: [httpd, -f, -p, "8080", -h, /etc]}
`

// waitNothingNamed waits until no object's name contains a text.
func (h *harness) waitNothingNamed(text string) {
	h.Helper()
	const kinds = "zaddon,deploy,pod,service,pvc,secret,configmap,networkpolicy,postgresclusters,clusters.postgresql.cnpg.io"
	wait.For(h, "nothing of "+text+" is left", func() error { return wait.NotContains(h.kubectl("get", kinds, "-o", "name"), text) })
}

func TestTemporary_TokenCreatesAndRemovesABranch(t *testing.T) {
	const branch = "boutique-pr-1"
	h := newHarness(t)
	h.own("zaddon/"+branch, "postgresclusters/"+branch, "postgresclusters/boutique")
	h.run(0, "service create postgres/boutique --yes --wait") // production's database, which installs the operator
	chart, err := h.PushFS(h.ctx, "boutique", fstest.MapFS{
		"Chart.yaml": {Data: []byte(`apiVersion: v2
name: boutique
version: 1.0.0
annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: boutique, zaentrum.io/manifest: "{}"}
`)},
		"values.yaml": {Data: []byte("image: " + h.get("clusters.postgresql.cnpg.io/boutique", ".status.image") + "\nregistry: " + h.Registry)},
		"values.schema.json": {Data: []byte(`{"required": ["uri"], "properties": {
  "uri": {"type": "string", "writeOnly": true, "x-zaentrum-service": "postgres"},
  "key": {"type": "string", "writeOnly": true, "x-zaentrum-generate": "random-hex-32"}}}`)},
		"templates/all.yaml": {Data: []byte(branchTemplate)},
	})
	h.must(err)

	token := strings.TrimSpace(h.run(0, "token create branches --addon boutique-pr-*").Stdout)
	pipeline := func(exit int, args string) {
		t.Helper()
		r, err := h.Zae(h.ctx, stack.Call{Args: strings.Fields(args), Env: []string{"ZAE_TOKEN=" + token}})
		h.must(err)
		if r.Exit != exit {
			t.Fatalf("exit %d, want %d\n%s", r.Exit, exit, r)
		}
		t.Log(r)
	}

	pipeline(0, "addon add "+chart+" --name "+branch+" --temporary --create-services --yes --atomic")
	wait.For(h, "the branch reaches its database", func() error {
		_, err := h.Kubectl(h.ctx, "", "exec", "deploy/"+branch, "--", "sh", "-c", `psql -c 'CREATE TABLE orders (id int)' "$URI"`)
		return err
	})
	const countOrders = "SELECT count(*) FROM pg_tables WHERE tablename = 'orders'"
	h.must(wait.Equal(h.psql(branch, countOrders), "1"))
	h.must(wait.Equal(h.psql("boutique", countOrders), "0"))
	pipeline(5, "service delete postgres/boutique --yes")

	pipeline(0, "addon remove "+branch+" --yes")
	h.waitNothingNamed(branch)
	h.must(wait.Equal(h.get("postgresclusters/boutique", ".status.phase"), "Ready"))
}

func TestTemporary_RestoreTakesNoBackup(t *testing.T) {
	b := withBackups(newNode(t), seededStorage(t))
	b.addLedger()
	b.setEntries(3)
	backup := b.runTask("action: Backup, addon: ledger", "").Backup.ID
	b.run(0, "addon remove ledger --yes")
	b.run(0, "service delete postgres/ledger --yes --wait")
	b.waitGone("configmap/zaentrum-addon-record.ledger", "pvc/ledger")

	b.addLedger("--temporary")
	b.setEntries(5)
	b.runTask("action: Backup, addon: ledger", "Unavailable")
	b.run(0, "addon restore ledger --yes --backup "+backup, "deleted without a backup")
	if got := b.entries(); got != 3 {
		t.Errorf("the restored addon has %d entries, want 3", got)
	}
	b.must(wait.NotContains(b.psql("ledger", "SELECT datname FROM pg_database"), "zae_replaced"))
	b.must(wait.Equal(strings.TrimSpace(b.run(0, "addon backups ledger -o name").Stdout), backup))

	b.run(0, "addon remove ledger --yes", "service postgres/ledger")
	b.waitGone("postgresclusters/ledger", "pvc/ledger", "secret/zaentrum-addon-ledger-generated")
}
