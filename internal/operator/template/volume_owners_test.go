package template

import (
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"
)

// ledgerKind stands for the kind of any database operator that zae does not list.
var ledgerKind = schema.GroupVersionKind{Group: "db.example.org", Version: "v1", Kind: "Ledger"}

// ledgers renders a Ledger for each entry of the parameter "names".
const ledgers = `{{ range .parameters.names }}
---
{apiVersion: db.example.org/v1, kind: Ledger, metadata: {name: books-{{ . }}, finalizers: [db.example.org/cleanup]}}
{{ end }}`

func (f *fixture) useLedgers() {
	f.apply(crd(ledgerKind, "Namespaced"))
	f.grant("", allVerbs, "ledgers.db.example.org")
	f.apply("{apiVersion: db.example.org/v1, kind: Ledger, metadata: {name: probe}}") // waits until the kind is served
	f.must(f.delete(ledgerKind, "probe"))
}

// addVolume creates the PVC of a Ledger, as its operator would.
func (f *fixture) addVolume(ledger string) {
	f.Helper()
	ref := f.ref(ledgerKind, ledger)
	f.apply(fmt.Sprintf(`{apiVersion: v1, kind: PersistentVolumeClaim, %s, metadata: {name: %s, namespace: %s,
  ownerReferences: [{apiVersion: db.example.org/v1, kind: Ledger, name: %[2]s, uid: %[4]q}]}}`,
		pvcSpec, ref.GetName(), ref.GetNamespace(), f.field(ledgerKind, ledger, "metadata", "uid")))
}

// plan returns the table of zae template diff, without its spacing.
func (f *fixture) plan(manifests string) string {
	return strings.Join(strings.Fields(f.diff(f.adminKubeconfig(), "table", manifests)), " ")
}

func (f *fixture) contains(text, part string) {
	f.Helper()
	if !strings.Contains(text, part) {
		f.Fatalf("%q lacks %q", text, part)
	}
}

func TestVolumeOwner_IsData(t *testing.T) {
	t.Parallel()
	for name, edited := range map[string]string{"one instance": "x", "a child for each": "child"} {
		t.Run(name, func(t *testing.T) {
			f, advance := newDataFixture(t)
			f.useLedgers()
			f.template("x", childPerName)
			f.template(edited, ledgers)
			f.instance("x", literal("a", "b", "c"))
			f.start()
			f.awaitAlive(ledgerKind, "[books-a books-b books-c]")
			for _, ledger := range f.alive(ledgerKind) {
				f.addVolume(ledger)
			}
			f.idle()

			typo := templateManifest(edited, strings.Replace(ledgers, "books-", "boks-", 1))
			f.contains(f.plan(typo), "deletes Ledger/"+f.ns+"/books-a")
			f.equal(f.predictHolds(f.adminKubeconfig(), typo), []string{f.ns + "/x"})
			f.apply(typo)
			f.await("x", "deleting 3 objects needs approval")
			advance(2 * f.options.GracePeriod)
			f.idle()
			f.equal(f.alive(ledgerKind), "[boks-a boks-b boks-c books-a books-b books-c]")

			t.Log("a resource without a PVC is pruned at once, despite its finalizer")
			f.template(edited, ledgers)
			f.awaitAlive(ledgerKind, "[books-a books-b books-c]")
			for _, tenant := range []string{"a", "b", "c"} {
				f.must(f.patch(ledgerKind, "boks-"+tenant, "metadata: {finalizers: null}"))
			}

			f.prune("x")
			f.equal(f.alive(ledgerKind), "[books-a books-b books-c]")
			f.equal(len(f.listOrphans(f.adminKubeconfig())[0].Objects), 3)
		})
	}
}

func TestVolumeOwner_WithoutThePermission(t *testing.T) {
	f := newFixture(t)
	f.options.GracePeriod = time.Hour
	f.useLedgers()
	f.grantBindings()

	// The fixtures share the ClusterRole that has the permission.
	f.must(f.delete(schema.FromAPIVersionAndKind("rbac.authorization.k8s.io/v1", "ClusterRoleBinding"), f.ns+"-"+Name))
	f.grant("", readVerbs, "templates.templates.zaentrum.io", "templateinstances.templates.zaentrum.io")
	f.template("x", ledgers+ownBinding)
	f.instance("x", literal("a", "b", "c"))
	f.start()
	f.await("x", "Ready")
	f.addVolume("books-b")
	f.addVolume("books-c")

	f.instance("x", literal("a", "b"))
	f.await("x", "Ready", "needs permission to list persistentvolumeclaims")
	f.equal([]any{f.alive(ledgerKind), f.owned(bindingKind)}, "[[books-a books-b] [a b]]")

	f.grant("", "list", "persistentvolumeclaims")
	f.awaitField("applied 4 objects", instanceKind, "x", "status", "message")
	f.instance("x", literal("a"))
	f.await("x", "needs approval", "Ledger/"+f.ns+"/books-b")
}

func TestVolumeOwner_FailedListDelaysNoRevocation(t *testing.T) {
	f, _ := newDataFixture(t)
	f.useLedgers()
	f.grantBindings()
	var fails atomic.Bool
	fails.Store(true)
	f.intercept(func(r *http.Request, next http.RoundTripper) (*http.Response, error) {
		if fails.Load() && strings.HasSuffix(r.URL.Path, "/persistentvolumeclaims") {
			return &http.Response{StatusCode: http.StatusInternalServerError, Body: http.NoBody, Request: r}, nil
		}
		return next.RoundTrip(r)
	})
	f.template("x", ledgers+strings.Replace(ownBinding, "name: crew}", "name: {{ . }} }", 1))
	f.instance("x", literal("a", "b"))
	f.start()
	f.await("x", "Ready")

	f.instance("x", literal("a"))
	f.await("x", "Failed", "PersistentVolumeClaims")
	f.equal([]any{f.alive(ledgerKind), f.owned(bindingKind)}, "[[books-a books-b] [a]]")
	fails.Store(false)
	f.awaitAlive(ledgerKind, "[books-a]")
}
