package template

import (
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"zaentrum.io/zae/internal/test/wait"
)

// awaitRecreated waits until an object has another UID than before.
func (f *fixture) awaitRecreated(kind schema.GroupVersionKind, name string, before any) {
	f.Helper()
	wait.For(f, func() error {
		uid := f.field(kind, name, "metadata", "uid")
		return wait.Equal("the recreation of "+name, uid != nil && uid != before, true)
	})
}

// deleteChild deletes a child as one deletes a stuck pod, and waits until its parent has recreated it.
func (f *fixture) deleteChild(name string) {
	f.Helper()
	uid := f.field(instanceKind, name, "metadata", "uid")
	f.must(f.delete(instanceKind, name))
	f.awaitRecreated(instanceKind, name, uid)
}

// awaitVolumeDeletion waits until the PVC of a tenant of the Template homes is terminating.
func (f *fixture) awaitVolumeDeletion(name string) {
	f.Helper()
	wait.For(f, func() error {
		since := f.field(pvcKind, f.ns+"-"+name+"/files", "metadata", "deletionTimestamp")
		return wait.Equal("the deletion of the PVC of "+name, since != nil, true)
	})
}

func TestDeletedChild_ReturnsWithItsDataAndKeys(t *testing.T) {
	t.Parallel()
	for name, deleted := range map[string]string{"a child with children": "group", "a grandchild": "a"} {
		t.Run(name, func(t *testing.T) {
			f, _ := newDataFixture(t)
			f.useCrews(homes)
			f.template("group", childPerName)
			f.template("x", `{apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, metadata: {name: group},
  spec: {templateRef: {name: group}, parameters: [{name: names, value: {{ toJson .parameters.names }} }]}}`)
			f.start()
			f.applyHomes("a", "b")
			uids := f.homeUIDs("a", "b")
			keys := f.homeKeys("a", "b")
			binding := f.field(bindingKind, f.ns+"-a/crew", "metadata", "uid")

			f.deleteChild(deleted)
			f.awaitRecreated(bindingKind, f.ns+"-a/crew", binding)
			f.applyHomes("a", "b")
			f.equal([]any{f.homeUIDs("a", "b"), f.homeKeys("a", "b")}, []any{uids, keys})
			f.equal(f.listOrphans(f.adminKubeconfig()), "[]")

			t.Log("the root still deletes data that has the policy Delete")
			f.must(f.delete(instanceKind, "x"))
			f.awaitVolumeDeletion("a")
		})
	}
}

// A child that an earlier release was deleting has no mark either.
func TestDeletedChild_KeepsItsDataWhileItIsRetired(t *testing.T) {
	f, _ := newDataFixture(t)
	f.startHomes("a", "b", "c")
	uids := f.homeUIDs("c")
	f.applyHomes("a", "b")
	f.await("c", "which will delete it")

	f.must(f.delete(instanceKind, "c"))
	f.awaitGone(instanceKind, "c")
	f.equal(f.homeUIDs("c"), uids)
	f.awaitAccess("c", "c", false)
	home := f.ns + "-c"
	f.equal(f.listOrphans(f.adminKubeconfig())[0].Objects, []string{"Namespace/" + home, "NetworkPolicy/" + home + "/deny", "PersistentVolumeClaim/" + home + "/files"})
}

func TestDeletedChild_LosesDataOnlyWhenItsParentDeletesIt(t *testing.T) {
	f, _ := newDataFixture(t)
	f.options.GracePeriod = 0
	var refuses atomic.Bool
	f.intercept(func(r *http.Request, next http.RoundTripper) (*http.Response, error) {
		if refuses.Load() && r.Method == http.MethodDelete && strings.Contains(r.URL.Path, "/templateinstances/") {
			return &http.Response{StatusCode: http.StatusInternalServerError, Body: http.NoBody, Request: r}, nil
		}
		return next.RoundTrip(r)
	})
	f.startHomes("a", "b", "c", "d")
	uids := f.homeUIDs("c")

	f.applyHomes("a", "b", "c")
	f.awaitVolumeDeletion("d")

	t.Log("a revert withdraws a deletion that has failed")
	refuses.Store(true)
	f.instance("x", literal("a", "b"))
	f.await("x", "Failed")
	f.awaitField(f.field(instanceKind, "c", "metadata", "uid"), instanceKind, "c", "metadata", "annotations", annotationDeletedByParent)
	f.applyHomes("a", "b", "c")
	f.deleteChild("c")
	f.await("c", "Ready")
	f.equal(f.homeUIDs("c"), uids)
}
