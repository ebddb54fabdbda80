package portal_test

import (
	"database/sql"
	"net/http"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	coordinationv1client "k8s.io/client-go/kubernetes/typed/coordination/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
)

// Each server has its own connections, as in a rolling upgrade. The store's tests cover separate processes.
func TestOverlap_TwoServersOnOneSQLiteFile(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	to := newReceiver(t)
	file := b.emptyDatabase()
	newServer := func(name string) *fixture {
		return b.replica(withDatabase(t, file), to.configure, func(o *portal.Options) {
			o.Election = &portal.Election{
				Leases:   coordinationv1client.NewForConfigOrDie(configOver(b.transport)),
				Identity: name,
				Lease:    time.Minute,
				Renew:    40 * time.Second,
				Retry:    200 * time.Millisecond,
			}
		})
	}
	old := newServer("old")
	stopOld := old.run()
	b.awaitIncrease("the old server leads", &to.beats, 1)
	next := newServer("next")
	next.run()

	db, err := sql.Open("sqlite", file+"?_pragma=busy_timeout(60000)")
	b.must(err)
	defer db.Close()
	_, err = db.ExecContext(t.Context(), "ALTER TABLE credentials ADD COLUMN fake_migration TEXT NOT NULL DEFAULT ''")
	b.must(err)

	for revoking, other := range map[*fixture]*fixture{old: next, next: old} {
		token := other.newAPIToken(`{"name": "ci", "role": "admin"}`)
		other.expectAdminAPI(token.Token, http.StatusOK)
		b.must(revoking.do(http.MethodDelete, apitype.PathTokens+"/"+token.ID, nil).wantStatus(http.StatusOK))
		b.skew.Add(int64(4 * time.Second)) // past the other's cache
		other.expectAdminAPI(token.Token, http.StatusUnauthorized)
	}

	const id = "addon-degraded/notes"
	b.createDegraded("notes")
	to.await(b, "+"+id)
	stopOld()
	b.awaitIncrease("the next server takes over", &to.beats, 2)
	b.setStatus("notes", planned)
	to.await(b, "+"+id, "-"+id)
}

func TestCheck_ReportsStuckRollout(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	deployment := &unstructured.Unstructured{}
	b.must(yaml.Unmarshal([]byte(`
apiVersion: apps/v1
kind: Deployment
metadata: {name: zae-api, labels: &labels {app.kubernetes.io/name: zae-api}}
spec:
  selector: {matchLabels: *labels}
  template: {metadata: {labels: *labels}, spec: {containers: [{name: api, image: zae}]}}`), deployment))
	deployment.SetNamespace(b.namespace)
	b.must(b.cluster.Create(t.Context(), deployment))
	setStatus := func(fields string) {
		patch := client.RawPatch(types.MergePatchType, []byte(`{"status": {`+fields+`}}`))
		b.must(b.cluster.Status().Patch(t.Context(), deployment, patch))
	}

	setStatus(`"observedGeneration": 1, "replicas": 1`)
	if line, found := b.checks()["rollout zae-api"]; found {
		t.Errorf("a rollout in progress is reported: %+v", line)
	}

	setStatus(`"conditions": [{"type": "ReplicaFailure", "status": "True", "message": "failed quota: team: must specify cpu"}]`)
	b.wantCheck("rollout zae-api", apitype.CheckWarning, "quota team requires")
}
