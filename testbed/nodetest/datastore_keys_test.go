package nodetest

import (
	"testing"
	"testing/fstest"

	"zaentrum.io/zae/testbed/internal/wait"
)

// sealedTemplate runs PostgreSQL's client with a database and a generated key, and a web server as the primary.
const sealedTemplate = `apiVersion: v1
kind: Secret
metadata: {name: sealed}
stringData: {URI: {{ quote .Values.uri }}, KEY: {{ quote .Values.key }}}
---
apiVersion: v1
kind: Service
metadata: {name: sealed}
spec: {selector: {app: sealed}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: sealed}
spec:
  selector: {matchLabels: {app: sealed}}
  template:
    metadata: {labels: {app: sealed}}
    spec:
      securityContext: {runAsUser: 26}
      terminationGracePeriodSeconds: 1
      containers:
        - {name: app, image: {{ quote .Values.image }}, command: [sh, -c, sleep 3600], envFrom: [{secretRef: {name: sealed}}]}
        - {name: web, image: "{{ .Values.registry }}/busybox:1", command: [httpd, -f, -p, "8080", -h, /etc]}
`

// pushSealedChart pushes a chart whose client has the image of a Cluster, and returns its reference.
func (h *harness) pushSealedChart(cluster string) string {
	chart, err := h.PushFS(h.ctx, "sealed", fstest.MapFS{
		"Chart.yaml": {Data: []byte(`apiVersion: v2
name: sealed
version: 1.0.0
annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: sealed, zaentrum.io/manifest: "{}"}
`)},
		"values.yaml": {Data: []byte("image: " + h.get("clusters.postgresql.cnpg.io/"+cluster, ".status.image") + "\nregistry: " + h.Registry)},
		"values.schema.json": {Data: []byte(`{"properties": {"uri": {"type": "string", "writeOnly": true},
  "key": {"type": "string", "writeOnly": true, "x-zaentrum-generate": "random-hex-32"}}}`)},
		"templates/all.yaml": {Data: []byte(sealedTemplate)},
	})
	h.must(err)
	return chart
}

// querySealed runs a statement in the addon of pushSealedChart, with the connection that zae gave it.
func (h *harness) querySealed(statement string) string {
	h.Helper()
	wait.For(h, "the application reaches its database", func() error {
		_, err := h.Kubectl(h.ctx, "", "exec", "deploy/sealed", "--", "sh", "-c", `pg_isready -t 2 -d "$URI"`)
		return err
	})
	return h.exec("deploy/sealed", `psql -qAt -c "`+statement+`" "$URI"`)
}

func TestDatastoreKeys_OpenTheRowsAfterAReinstall(t *testing.T) {
	const cluster = "clusters.postgresql.cnpg.io/sealed"
	h := newHarness(t)
	h.own("zaddon/sealed", "postgresclusters/sealed")
	h.run(0, "service create postgres/sealed --yes --wait")
	h.psql("sealed", "CREATE EXTENSION pgcrypto; SET ROLE app; CREATE TABLE notes (body bytea)")
	chart := h.pushSealedChart("sealed")

	add := "addon add " + chart + " --version 1.0.0 --yes --wait"
	remove := func(want ...string) {
		t.Helper()
		h.run(0, "addon remove sealed --yes", want...)
		wait.For(h, "the pods are deleted", func() error { return wait.Len(h.list("pod", "app=sealed"), 0) })
		h.waitGone("secret/sealed", "deploy/sealed", "service/sealed")
	}

	h.run(0, add+" --bind uri=postgres/sealed")
	h.querySealed("INSERT INTO notes VALUES (pgp_sym_encrypt('precious', '$KEY'))")
	remove()
	h.run(0, add+" --no-delete-data")
	if got := h.querySealed("SELECT pgp_sym_decrypt(body, '$KEY') FROM notes"); got != "precious" {
		t.Fatalf("after a reinstall, the application reads %q, want %q", got, "precious")
	}

	t.Log("nothing is left once the service is deleted too")
	remove("for as long as the data of postgres/sealed exists")
	wait.For(h, "the service is unused", func() error { return wait.Equal(h.get("postgresclusters/sealed", ".status.usedBy"), "") })
	h.run(0, "service delete postgres/sealed --yes --wait")
	h.waitGone(cluster, "pvc/sealed-1")
	wait.For(h, "the keys and the record are deleted", func() error {
		return wait.Len(h.list("secret,configmap", "zaentrum.io/addon=sealed"), 0)
	})
}
