package template

import (
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"net"
	"net/url"
	"testing"
	"time"

	registrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
	"zaentrum.io/zae/internal/test/tier"
	"zaentrum.io/zae/internal/test/wait"
)

func (f *fixture) startWithWebhook() (stop func()) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	f.must(err)
	f.options.Webhook, f.options.WebhookURL = listener, &url.URL{Scheme: "https", Host: listener.Addr().String()}
	return f.start()
}

func (f *fixture) denied(err error, parts ...string) {
	f.Helper()
	if len(matching([]string{fmt.Sprint(err)}, parts...)) == 0 {
		f.Fatalf("got %v, want an error with %q", err, parts)
	}
}

func TestStrict(t *testing.T) {
	f := newFixture(t)
	f.useProjects()
	f.addNamespace("$NS-doomed", "")
	f.options.LeaderElection = tier.All() // an overloaded machine can lose the Lease
	stop := f.startWithWebhook()
	f.template("x", `{apiVersion: v1, kind: ConfigMap, metadata: {name: c, namespace: $NS-doomed}}
---
{apiVersion: argoproj.io/v1alpha1, kind: AppProject, metadata: {name: p}, spec: {sourceRepos: [], roles: [{{ range .parameters.names }}{name: {{ . }} },{{ end }}]}}`,
		"sync: strict", `ignoreFields: ["spec.roles[*].jwtTokens", metadata.finalizers, metadata.labels]`)
	f.instance("x", literal("owner"))
	f.await("x", "Ready")
	wait.For(f, func() error { // the API server loads the configuration asynchronously
		return wait.Equal("the deletion is denied", apierrors.IsForbidden(f.admin.Delete(t.Context(), f.ref(projectKind, "p"), client.DryRunAll)), true)
	})
	f.denied(f.delete(projectKind, "p"), "cannot delete", f.ns+"/x")
	f.denied(f.patch(projectKind, "p", "spec: {description: edited}"), "spec.description", f.ns+"/x")
	f.denied(f.patch(projectKind, "p", "metadata: {labels: null}"), template.LabelStrict)
	f.must(f.patch(projectKind, "p", "{metadata: {labels: {a: b}, finalizers: [example.com/f]}, status: {jwtTokensByRole: {}}}"))

	t.Log("an empty list can be dropped, as Argo CD does on every write, but not filled")
	f.denied(f.patch(projectKind, "p", "spec: {sourceRepos: ['*']}"), "spec.sourceRepos")
	f.must(f.patch(projectKind, "p", "spec: {sourceRepos: null}"))
	f.awaitField("[]", projectKind, "p", "spec", "sourceRepos")

	t.Log("ignored fields survive an apply that reorders their list")
	f.must(f.patch(projectKind, "p", "spec: {roles: [{name: owner, jwtTokens: [{iat: 1}]}]}"))
	f.instance("x", literal("viewer", "owner"))
	f.await("x", "Ready")
	f.equal(f.field(projectKind, "p", "spec", "roles"), "[map[name:viewer] map[jwtTokens:[map[iat:1]] name:owner]]")
	f.equal(f.field(projectKind, "p", "metadata", "finalizers"), "[example.com/f]")
	f.equal(f.field(projectKind, "p", "metadata", "labels", "a"), "b")

	t.Log("a binding whose role changes is replaced")
	f.grant("", allVerbs+" bind", "rolebindings.rbac.authorization.k8s.io", "clusterroles.rbac.authorization.k8s.io")
	binding := schema.FromAPIVersionAndKind("rbac.authorization.k8s.io/v1", "RoleBinding")
	f.template("role", `{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: team},
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ .parameters.names }} }}`, "sync: strict")
	f.instance("role", "value: edit")
	f.await("role", "Ready")
	f.instance("role", "value: view", "suspend: true")
	f.equal(f.await("role", "Planned", "0 to update", "1 to replace").Plan.Changes[0].Action, templatesv1.ActionReplace)
	f.equal(f.field(binding, "team", "roleRef", "name"), "edit")
	f.instance("role", "value: view")
	f.await("role", "Ready")
	f.equal(f.field(binding, "team", "roleRef", "name"), "view")

	t.Log("an immutable object that is not replaced can be deleted, and a failed instance stops protecting once it is not strict")
	const frozen = `{apiVersion: v1, kind: ConfigMap, metadata: {name: frozen, annotations: {templates.zaentrum.io/deletion-policy: Orphan}},
  immutable: true, data: {k: {{ .parameters.names }} }}`
	f.template("frozen", frozen, "sync: strict")
	f.instance("frozen", "value: old")
	f.await("frozen", "Ready")
	f.denied(f.delete(configMapKind, "frozen"), "cannot delete")
	f.instance("frozen", "value: new")
	f.await("frozen", "Failed", "delete the object")
	f.must(f.delete(configMapKind, "frozen"))
	f.awaitField("new", configMapKind, "frozen", "data", "k")
	f.template("frozen", `{{ fail "broken" }}`, "sync: strict")
	f.await("frozen", "Failed", "broken")
	f.denied(f.delete(configMapKind, "frozen"), "cannot delete")
	f.template("frozen", `{{ fail "broken" }}`, "sync: revert")
	f.must(f.delete(configMapKind, "frozen"))

	t.Log("a namespace can terminate; the test stands in for the namespace controller")
	f.denied(f.delete(configMapKind, f.ns+"-doomed/c"), "cannot delete")
	f.must(f.delete(namespaceKind, f.ns+"-doomed"))
	f.must(f.admin.DeleteAllOf(t.Context(), &corev1.ConfigMap{}, client.InNamespace(f.ns+"-doomed")))
	f.instance("x", literal("owner"))
	f.await("x", "Ready")
	f.idle()

	if f.options.LeaderElection {
		t.Log("a standby replica serves the same certificate")
		stopStandby := f.startWithWebhook()
		var config registrationv1.ValidatingWebhookConfiguration
		f.must(f.admin.Get(t.Context(), client.ObjectKey{Name: Name}, &config))
		wait.For(f, func() error {
			conn, err := tls.Dial("tcp", f.options.WebhookURL.Host, &tls.Config{RootCAs: certPool(config.Webhooks[0].ClientConfig.CABundle)})
			if err != nil {
				return err
			}
			return conn.Close()
		})
		stopStandby()
	}

	t.Log("an outage blocks only strict objects, and not the controller")
	stop()
	f.denied(f.delete(projectKind, "p"), "failed calling webhook")
	f.apply(`{apiVersion: argoproj.io/v1alpha1, kind: AppProject, metadata: {name: other}, spec: {}}`)
	f.must(f.patch(projectKind, "other", "spec: {description: edited}"))
	f.must(f.delete(projectKind, "other"))
	f.options.Webhook = nil
	f.start()
	f.must(f.delete(instanceKind, "x"))
	f.await("x", "waiting for the finalizers of AppProject")
}

func TestViolation(t *testing.T) {
	terminate := func(u *unstructured.Unstructured) { u.SetDeletionTimestamp(new(metav1.Now())) }
	finalize := func(u *unstructured.Unstructured) { u.SetFinalizers(nil) }
	annotate := func(key string) func(*unstructured.Unstructured) {
		return func(u *unstructured.Unstructured) { object.Child(u.Object, "metadata", "annotations")[key] = "x" }
	}
	for name, tt := range map[string]struct {
		setup, edit func(*unstructured.Unstructured)
		allowed     bool
	}{
		"finalizer of a live object":    {nil, finalize, false},
		"finalizer of a deleted object": {terminate, finalize, true},
		"copy of a strict object":       {func(u *unstructured.Unstructured) { u.SetName("copy") }, finalize, true},
		"ignored annotation":            {nil, annotate("note"), true},
		"approval":                      {nil, annotate(templatesv1.AnnotationApprovePrune), true},
		"ignore list":                   {nil, annotate(annotationIgnore), false},
		"digest":                        {nil, annotate(v1alpha1.AnnotationApplied), false},
		"deletion policy":               {nil, annotate(templatesv1.AnnotationDeletionPolicyCompat), false},
	} {
		before := (&fixture{ns: "ns"}).ref(instanceKind, "child")
		spec := templatesv1.TemplateSpec{Sync: templatesv1.SyncStrict, IgnoreFields: []string{"metadata.annotations"}}
		mark(manifest.Object{Tree: before.Object}, &templatesv1.TemplateInstance{}, spec, nil)
		if tt.setup != nil {
			tt.setup(before)
		}
		after := before.DeepCopy()
		tt.edit(after)
		if got := violation(before, after); (got == "") != tt.allowed {
			t.Errorf("%s: got %q, want allowed=%t", name, got, tt.allowed)
		}
	}
}

func certPool(bundle []byte) *x509.CertPool {
	pool := x509.NewCertPool()
	pool.AppendCertsFromPEM(bundle)
	return pool
}

func TestCertificate_IsTrustedBeforeItIsServed(t *testing.T) {
	const host = "zae-templates.zaentrum.svc"
	f, now := &fixture{TB: t}, time.Now()
	pairs, err := keyPairs{currentPair: []byte("corrupt")}.rotate(host, now)
	f.must(err)
	rotations := 0
	for range 150 {
		lastWeek := certPool(pairs.bundle(host, now))
		now = now.Add(7 * day)
		rotated, err := pairs.rotate(host, now)
		f.must(err)
		if rotated != nil {
			pairs, rotations = rotated, rotations+1
		}
		_, err = pairs.serving(host, now).Leaf.Verify(x509.VerifyOptions{Roots: lastWeek, DNSName: host, CurrentTime: now})
		f.must(err)
	}
	f.equal(rotations, 3)
}
