package apply_test

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/kube/apply"
)

func TestForeignObjects(t *testing.T) {
	var cached []string
	b := newFixture(t)
	b.mustApply(example)
	b.create("{apiVersion: v1, kind: Service, metadata: {name: theirs}, spec: {selector: {app: theirs}, ports: [{port: 80}]}}")
	b.create("{apiVersion: v1, kind: Service, metadata: {name: another-addons, labels: {zaentrum.io/addon: another}}, spec: {selector: {app: another}, ports: [{port: 80}]}}")
	b.create("{apiVersion: v1, kind: ConfigMap, metadata: {name: theirs}}")
	b.requests.reset()
	// Labeled objects come from the cache.
	c := b.cluster.Cache
	b.cluster.Cache = recordingReader{c, &cached}
	others, err := b.cluster.ForeignObjects(b.ctx, b.owner, time.Now(),
		schema.GroupVersionKind{Version: "v1", Kind: "Service"},
		schema.GroupVersionKind{Group: "apps", Version: "v1", Kind: "Deployment"},
		schema.GroupVersionKind{Group: "example.org", Version: "v1", Kind: "NotServed"})
	if err != nil {
		t.Fatal(err)
	}
	if d := cmp.Diff([]string{"Service/another-addons", "Service/theirs"}, foreignNames(others)); d != "" {
		t.Error(d)
	}
	if d := cmp.Diff([]string{"Service/another-addons", "Service/example", "Deployment/example"}, cached); d != "" {
		t.Errorf("in the cache: %s", d)
	}
}

func foreignNames(objects []*apply.ForeignObject) []string {
	var out []string
	for _, o := range objects {
		out = append(out, o.ID.String())
	}
	slices.Sort(out)
	return out
}

// A list is shared only if it was requested after the owner changed, and only for the owner's next check.
func TestForeignObjects_SharesLists(t *testing.T) {
	b := newFixture(t)
	other := b.owner
	other.UID = "other"
	count := func(o apply.Owner) int {
		found, err := b.cluster.ForeignObjects(b.ctx, o, b.cluster.ListsSince(o.UID), schema.GroupVersionKind{Version: "v1", Kind: "Service"})
		if err != nil {
			t.Fatal(err)
		}
		return len(found)
	}
	count(other)
	b.create("{apiVersion: v1, kind: Service, metadata: {name: a}, spec: {ports: [{port: 80}]}}")
	b.cluster.MarkQueued(b.owner.UID)
	if count(b.owner) != 1 {
		t.Error("reused a list from before the change")
	}
	b.create("{apiVersion: v1, kind: Service, metadata: {name: b}, spec: {ports: [{port: 80}]}}")
	if count(b.owner) != 2 {
		t.Error("reused a list for a second check")
	}
	b.requests.reset()
	since := time.Now()
	for _, o := range []apply.Owner{b.owner, other} {
		if _, err := b.cluster.ForeignPods(b.ctx, o, since); err != nil {
			t.Fatal(err)
		}
	}
	if sent := b.requests.all(); len(sent) != 1 {
		t.Errorf("requests for two owners: %q", sent)
	}
}

// recordingReader records the objects it lists. Like the operator's cache, it has only objects with the addon label.
type recordingReader struct {
	apply.Lister
	names *[]string
}

func (s recordingReader) List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error {
	if err := s.Lister.List(ctx, list, append(opts, client.HasLabels{"zaentrum.io/addon"})...); err != nil {
		return err
	}
	for _, u := range list.(*unstructured.UnstructuredList).Items {
		*s.names = append(*s.names, u.GetKind()+"/"+u.GetName())
	}
	return nil
}

// Addon pods and finished or terminating pods are skipped.
func TestForeignPods(t *testing.T) {
	b := newFixture(t)
	owned := func(name, labels, kind, owner string) *unstructured.Unstructured {
		return b.create(fmt.Sprintf("{apiVersion: v1, kind: Pod, metadata: {name: %s, labels: %s, ownerReferences: [{apiVersion: apps/v1, kind: %s, name: %s, uid: u, controller: true}]}, spec: {containers: [{name: c, image: x}]}}",
			name, labels, kind, owner))
	}
	owned("a", "{app: a, pod-template-hash: h1}", "ReplicaSet", "web-h1")
	owned("b", "{app: b}", "ReplicaSet", "web-h1")
	owned("an-addons", "{app: x, zaentrum.io/addon: another, pod-template-hash: h1}", "ReplicaSet", "another-h1")
	owned("c", "{app: c, pod-template-hash: h1}", "StatefulSet", "db-h1")
	b.create("{apiVersion: v1, kind: Pod, metadata: {name: d}, spec: {containers: [{name: c, image: x}]}}")
	for i, phase := range []string{"Succeeded", "Failed"} {
		ended := owned(fmt.Sprintf("ended-%d", i), "{app: e}", "Job", "import")
		if err := b.other.Status().Patch(b.ctx, ended, client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"status":{"phase":%q}}`, phase))); err != nil {
			t.Fatal(err)
		}
	}
	terminating := owned("leaving", "{app: f}", "StatefulSet", "db")
	b.patch(terminating, `{"metadata":{"finalizers":["example.org/stay"]}}`)
	if err := b.other.Delete(b.ctx, terminating); err != nil {
		t.Fatal(err)
	}
	b.requests.reset()
	pods, err := b.cluster.ForeignPods(b.ctx, b.owner, time.Now())
	if err != nil {
		t.Fatal(err)
	}
	want := []apply.Pod{
		{Name: "a", Labels: map[string]string{"app": "a", "pod-template-hash": "h1"}, Owner: id("apps/v1", "Deployment", "web")},
		{Name: "b", Labels: map[string]string{"app": "b"}, Owner: id("apps/v1", "ReplicaSet", "web-h1")},
		{Name: "c", Labels: map[string]string{"app": "c", "pod-template-hash": "h1"}, Owner: id("apps/v1", "StatefulSet", "db-h1")},
		{Name: "d"},
	}
	if d := cmp.Diff(want, pods); d != "" {
		t.Error(d)
	}
	if got := b.requests.all(); len(got) != 1 {
		t.Errorf("asked %q", got)
	}
	b.patch(terminating, `{"metadata":{"finalizers":null}}`)
}

func TestMarkChecked(t *testing.T) {
	b := newFixture(t)
	uid := b.owner.UID
	if b.cluster.Checked(uid, []byte("a")) {
		t.Error("checked before MarkChecked")
	}
	b.cluster.MarkChecked(uid, []byte("a"))
	if !b.cluster.Checked(uid, []byte("a")) || b.cluster.Checked(uid, []byte("b")) || b.cluster.Checked("other", []byte("a")) {
		t.Error("wrong input or owner is checked")
	}
	b.cluster.MarkChecked(uid, []byte("b"))
	if b.cluster.Checked(uid, []byte("a")) {
		t.Error("the previous input is still checked")
	}
	b.cluster.Forget(uid)
	if b.cluster.Checked(uid, []byte("b")) {
		t.Error("not forgotten")
	}
}
