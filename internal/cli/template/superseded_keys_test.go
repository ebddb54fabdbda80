package template

import (
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
	"zaentrum.io/zae/internal/test/wait"
)

// createSavedKey stores a key as the controller does, and returns the name of its Secret.
func createSavedKey(t *testing.T, c client.Client, key template.SavedKey) string {
	t.Helper()
	secret := key.Encode("zaentrum/crews")
	if key.Superseded {
		secret.Annotations[template.AnnotationSuperseded] = "true"
	}

	tree, err := runtime.DefaultUnstructuredConverter.ToUnstructured(secret)
	check(t, err)
	u := &unstructured.Unstructured{Object: tree}
	u.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Secret"))
	check(t, c.Create(t.Context(), u))
	return u.GetName()
}

// allowOnlySecretMetadata returns a --kubeconfig argument for a proxy that fails the test on a request for whole Secrets.
func allowOnlySecretMetadata(t *testing.T, config *rest.Config) string {
	target, err := url.Parse(config.Host)
	check(t, err)
	proxy := httputil.NewSingleHostReverseProxy(target)
	proxy.Transport, err = rest.TransportFor(config)
	check(t, err)

	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		preferred, _, _ := strings.Cut(r.Header.Get("Accept"), ",")
		if strings.Contains(r.URL.Path, "/secrets") && !strings.Contains(preferred, "as=PartialObjectMetadataList") {
			t.Errorf("the status requested %s as %s", r.URL, preferred)
		}
		proxy.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	return kubeconfig(t, &rest.Config{Host: server.URL})
}

// checkSupersededKeys is a part of TestClusterCommands.
func checkSupersededKeys(t *testing.T, c client.Client, config *rest.Config) {
	const title = "Saved keys that another value has replaced"
	const canary = "c4n4ry"
	k := allowOnlySecretMetadata(t, config)
	updateStatus(t, c, "crew-9", func(i *templatesv1.TemplateInstance) {
		i.Status.Random = []templatesv1.RandomFields{{Kind: "Secret", Namespace: "ns-9", Name: "crew", Kept: []string{"key"}}}
	})
	before := run(t, "", "status crew-9 --wait -o json"+k).expect(t, 0)

	save := func(field string, superseded bool) string {
		return createSavedKey(t, c, template.SavedKey{
			Secret:     manifest.ID{Namespace: "ns-9", Name: "crew"},
			Field:      field,
			Value:      canary,
			Instance:   "zaentrum/crew-9",
			Time:       time.Now().Add(-2 * template.KeyReturnPeriod),
			Superseded: superseded,
		})
	}
	line := "Secret/ns-9/" + save("key", true) + ": key of Secret/ns-9/crew"
	redacted := "Secret/ns-9/" + save(canary, true) + ": a key of Secret/ns-9/crew"
	retired := save("retired", false)

	status := run(t, "", "status crew-9 --wait"+k).expect(t, 0, "is Ready", title, line, "only if the data still uses it; otherwise delete")
	status.expect(t, 0, redacted)
	_, section, _ := strings.Cut(status.stdout+status.stderr, title)
	for _, absent := range []string{canary, retired, "kubectl"} {
		if strings.Contains(section, absent) {
			t.Errorf("found %q in:%s", absent, section)
		}
	}

	run(t, "", "status crews"+k).expect(t, 0, title, line)
	if other := run(t, "", "status crew-8"+k).expect(t, 0); strings.Contains(other.stdout, title) {
		t.Errorf("the status lists the key of another instance:\n%s", other.stdout)
	}
	if after := run(t, "", "status crew-9 --wait -o json"+k); after != before {
		t.Errorf("the saved keys changed the result from %+v to %+v", before, after)
	}

	t.Log("the status needs no permission to list Secrets")
	fakeController(t, c, `{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: observer},
 rules: [{apiGroups: [templates.zaentrum.io], resources: ["*"], verbs: [get, list]}]}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: observer},
 roleRef: {kind: ClusterRole, name: observer}, subjects: [{kind: User, name: observer}]}`)
	observer := rest.CopyConfig(config)
	observer.Impersonate.UserName = "observer"
	k = kubeconfig(t, observer)
	wait.For(t, func() error { return wait.Equal("exit code of list", run(t, "", "list"+k).exit, 0) })
	if got := run(t, "", "status crew-9"+k).expect(t, 0, "is Ready"); got.stderr != "" || strings.Contains(got.stdout, title) {
		t.Errorf("without the permission, got:\n%s%s", got.stdout, got.stderr)
	}

	t.Log("the permission in the key's namespace suffices")
	fakeController(t, c, `{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: observer, namespace: ns-9},
 roleRef: {kind: ClusterRole, name: cluster-admin}, subjects: [{kind: User, name: observer}]}`)
	wait.For(t, func() error {
		return wait.Equal("the key is listed", strings.Contains(run(t, "", "status crew-9"+k).stdout, line), true)
	})

	// Later checks limit the height of the status.
	secrets := &unstructured.Unstructured{}
	secrets.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Secret"))
	check(t, c.DeleteAllOf(t.Context(), secrets, client.InNamespace("ns-9"), client.HasLabels{templatesv1.LabelSavedKey}))
	updateStatus(t, c, "crew-9", func(i *templatesv1.TemplateInstance) { i.Status.Random = nil })
}
