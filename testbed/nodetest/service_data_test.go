package nodetest

import (
	"encoding/base64"
	"fmt"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

// TestServiceData uses two databases: the one that survives a foreground deletion becomes the target of the migrations.
func TestServiceData(t *testing.T) {
	needNode(t)
	keepShared(t)
	r, err := shared()
	h := wrap(t, r, err) // not parallel yet, because it stops the services controller
	h.own("postgresclusters/source", "postgresclusters/kept", "secret/target", "svc/no-server", "namespace/aliases")
	h.run(0, "service create postgres/source --yes")
	h.run(0, "service create postgres/kept --yes --wait")
	h.run(0, "service status postgres/source --wait")
	h.Cleanup(func() { h.kubectl("delete", "--ignore-not-found", "--wait=false", "clusters.postgresql.cnpg.io/kept") })
	for _, name := range []string{"source", "kept"} {
		wait.For(h, "kube-proxy routes to "+name, func() error {
			_, err := h.Kubectl(h.ctx, "", "exec", name+"-1", "-c", "postgres", "--", "pg_isready", "-h", name+"-rw")
			return err
		})
		h.queryService(name, name, fmt.Sprintf("CREATE TABLE notes AS SELECT '%s' AS origin FROM generate_series(1, 100)", name))
	}
	if h.get("clusters.postgresql.cnpg.io/source", ".spec.imageName") == "" {
		t.Error("CloudNativePG did not record its default image, so an operator upgrade could change the engine")
	}
	keptPassword := h.connectionKey("kept", "password")

	h.retainInForeground()
	t.Parallel() // without waiting for a slot, because its time limit is running
	h.migrateWithVerification(keptPassword)
}

// retainInForeground sets Retain and deletes postgres/kept as Argo CD would, both while the controller is down.
func (h *harness) retainInForeground() {
	scale := func(replicas string) {
		h.kubectl("scale", "-n", "zae-services", "deploy/zae-services", "--replicas", replicas)
	}
	uid := h.get("clusters.postgresql.cnpg.io/kept", ".metadata.uid")
	func() {
		scale("0")
		defer scale("1")
		wait.For(h, "the controller has stopped", func() error {
			return wait.Equal(h.kubectl("get", "pods", "-n", "zae-services", "-o", "name"), "")
		})
		h.kubectl("patch", "postgresclusters/kept", "--type=merge", "-p", `{"spec": {"deletionPolicy": "Retain"}}`)
		h.kubectl("delete", "postgresclusters/kept", "--cascade=foreground", "--wait=false")
		wait.For(h, "the garbage collector has finished", func() error {
			return wait.NotContains(h.get("postgresclusters/kept", ".metadata.finalizers"), "foregroundDeletion")
		})
	}()
	wait.For(h, "the service is deleted", func() error { return wait.Equal(h.get("postgresclusters/kept", ".metadata.uid"), "") })
	if got := h.get("clusters.postgresql.cnpg.io/kept", ".metadata.uid}{.metadata.deletionTimestamp"); got != uid {
		h.Fatalf("the Cluster's UID and deletion time are %q, want %s", got, uid)
	}
	if got := h.psql("kept", countNotes); got != "kept|100" {
		h.Fatalf("the retained database has %q", got)
	}
}

// migrateWithVerification migrates postgres/source to three unusable URIs, and then to the Cluster kept.
func (h *harness) migrateWithVerification(keptPassword string) {
	sourcePassword := h.connectionKey("source", "password")
	// zae compares host names only with the Services of its own namespace, so it has to ask the server about this alias.
	h.kubectl("create", "namespace", "aliases")
	h.kubectl("create", "service", "externalname", "-n", "aliases", "db", "--external-name", "source-rw."+h.Namespace+".svc.cluster.local")
	h.kubectl("expose", "pod", "kept-1", "--name", "no-server", "--port", "5432", "--target-port", "1") // a closed port
	setTarget := func(password, host string) {
		h.apply(fmt.Sprintf("{apiVersion: v1, kind: Secret, metadata: {name: target}, stringData: {uri: 'postgres://app:%s@%s/app'}}", password, host))
	}
	kept := "kept-rw." + h.Namespace + ".svc"
	setTarget("wrong", kept)
	h.run(1, "service update postgres/source --external target --accept-data-loss Cluster/source:Secret/target --yes --wait", "deletes the data in Cluster/source", "rejected the credentials")
	for _, attempt := range []struct{ password, host, want string }{
		{"wrong", kept, "rejected the credentials"},
		{keptPassword, "no-server." + h.Namespace + ".svc", "cannot connect to the new datastore: connection refused"},
		{sourcePassword, "db.aliases.svc", "leads to Cluster/source"},
	} {
		setTarget(attempt.password, attempt.host)
		wait.For(h, "the status has "+attempt.want, func() error {
			return wait.Contains(h.get("postgresclusters/source", ".status.message"), attempt.want)
		})
		if got := h.queryService("source", "kept", countNotes); got != "source|100" {
			h.Fatalf("with the host %s, the published URI leads to %q", attempt.host, got)
		}
	}

	setTarget(keptPassword, kept)
	wait.For(h, "the migration is complete", func() error {
		return wait.Equal(h.get("postgresclusters/source", ".status.phase"), "Ready")
	})
	if got := h.queryService("source", "kept", countNotes); got != "kept|100" || h.get("clusters.postgresql.cnpg.io/source", ".metadata.uid") != "" {
		h.Errorf("the published URI leads to %q, or the old Cluster still exists", got)
	}
	wait.For(h, "the service is Connected", func() error {
		return wait.Equal(h.get("postgresclusters/source", `.status.conditions[?(@.type=="Connected")].status`), "True")
	})
	output := h.kubectl("logs", "-n", "zae-services", "deploy/zae-services") + h.kubectl("get", "events,postgresclusters", "-o", "yaml")
	if strings.Contains(output, keptPassword) || strings.Contains(output, sourcePassword) {
		h.Error("the log, an event or a status contains a password")
	}
}

const countNotes = "SELECT origin, count(*) FROM notes GROUP BY origin"

func (h *harness) connectionKey(service, key string) string {
	h.Helper()
	value, err := base64.StdEncoding.DecodeString(h.get("secret/"+service+"-postgres-connection", ".data."+key))
	h.must(err)
	return string(value)
}

// queryService runs a statement through a service's published URI, with the psql in a pod of the Cluster from.
func (h *harness) queryService(service, from, statement string) string {
	h.Helper()
	return strings.TrimSpace(h.kubectl("exec", from+"-1", "-c", "postgres", "--", "psql", "-Atd", h.connectionKey(service, "uri"), "-c", statement))
}
