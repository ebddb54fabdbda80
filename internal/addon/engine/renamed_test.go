package engine_test

import (
	"fmt"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/runtime/schema"
)

// A commit that renames an addon prunes the old one, which keeps its PVC. The new one renders the same name.
func TestRenamedAddon_RefusalNamesTheKeptData(t *testing.T) {
	const claim = `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: %s, %s},
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`
	const marks = "labels: {zaentrum.io/addon: blog, app.kubernetes.io/managed-by: zaentrum-operator}, annotations: {zaentrum.io/owner: %s}"
	const refusal = "exists and is not controlled by this addon"
	s := newFixture(t)
	s.engine.Cluster.Kinds = append(s.engine.Cluster.Kinds, schema.GroupVersionKind{Version: "v1", Kind: "PersistentVolumeClaim"})

	for _, tc := range []struct{ name, owner, hint string }{
		{"kept", "kept", "; it is kept data of the removed addon blog: to use it, name this addon blog; " +
			"to delete it permanently, run kubectl delete -n " + s.owner.Namespace + " PersistentVolumeClaim/kept"},
		{"in-use", "uid/in-use", ""},
	} {
		s.create(fmt.Sprintf(claim, tc.name, fmt.Sprintf(marks, tc.owner)))
		p := s.preview(s.request(app("{own: app}", "{own: app}") + "---\n" + fmt.Sprintf(claim, tc.name, "labels: {}")))
		want := "PersistentVolumeClaim/" + tc.name + ": " + refusal + tc.hint
		if got := strings.Join(p.Plan.Violations, "\n"); got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}
