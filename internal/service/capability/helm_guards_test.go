package capability

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"helm.sh/helm/v3/pkg/release"
	"helm.sh/helm/v3/pkg/storage/driver"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/kube/helmrelease"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/test/charttest"
	"zaentrum.io/zae/internal/test/clustertest"
	"zaentrum.io/zae/internal/test/wait"
)

// Package helmrelease guards Helm by overriding methods of Helm's clients. If a new Helm version calls other methods, the
// code still compiles, so these tests check each guard's effect in the cluster.
var helmGuards = map[string]func(*guardedRelease){
	"upgrade does not change a foreign object": func(r *guardedRelease) {
		r.check(r.apply(configMapYAML("a")))
		r.replace("a")
		r.expectError(r.apply(configMapYAML("a")+"data: {key: value}\n"), "no longer belongs to the release")
	},
	"upgrade does not prune a foreign object": func(r *guardedRelease) {
		r.check(r.apply(configMapYAML("a"), configMapYAML("b"), configMapYAML("c")))
		r.replace("a")
		r.check(r.apply(configMapYAML("c")))
		r.expectConfigMaps("a c")
	},
	"uninstall does not delete a foreign or spared object": func(r *guardedRelease) {
		r.check(r.apply(configMapYAML("a"), configMapYAML("b"), configMapYAML("c")))
		r.replace("a")
		spared := manifest.ID{APIVersion: "v1", Kind: "ConfigMap", Namespace: r.key.Namespace, Name: "b"}
		r.check(r.helm.Sparing(spared).Uninstall(r.Context(), r.key, waitTimeout))
		r.expectConfigMaps("a b")
	},
	"CRDs are annotated for helm uninstall": func(r *guardedRelease) {
		for _, action := range []string{"install", "upgrade"} {
			r.check(r.apply(r.crdYAML()))
			if got := r.crd().Annotations["helm.sh/resource-policy"]; got != "keep" {
				r.Errorf("resource policy after the %s: got %q, want keep", action, got)
			}
		}
	},
	"upgrade does not prune a CRD": func(r *guardedRelease) {
		r.check(r.apply(r.crdYAML()))
		crd := r.crd()
		before := crd.DeepCopy()
		delete(crd.Annotations, "helm.sh/resource-policy")
		r.check(r.admin.kube.Patch(r.Context(), crd, client.MergeFrom(before)))
		r.check(r.apply(configMapYAML("a")))
		if r.crd().DeletionTimestamp != nil {
			r.Error("the CRD is being deleted")
		}
	},
	"upgrade reverts a changed custom resource": func(r *guardedRelease) {
		r.check(r.apply(r.crdYAML()))
		thing := &unstructured.Unstructured{}
		thing.SetGroupVersionKind(schema.GroupVersionKind{Group: r.key.Namespace + ".example", Version: "v1", Kind: "Thing"})
		text := fmt.Sprintf("{apiVersion: %s, kind: Thing, metadata: {name: a, labels: {from: chart}}}", thing.GetAPIVersion())
		wait.For(r, func() error {
			if err := r.apply(r.crdYAML(), text); err != nil {
				return err
			}
			return r.admin.kube.Get(r.Context(), client.ObjectKey{Namespace: r.key.Namespace, Name: "a"}, thing)
		})
		r.check(r.admin.kube.Patch(r.Context(), thing, client.RawPatch(types.MergePatchType, []byte(`{"metadata": {"labels": {"from": "user"}}}`))))
		r.check(r.apply(r.crdYAML(), text))
		r.check(r.admin.kube.Get(r.Context(), client.ObjectKeyFromObject(thing), thing))
		if got := thing.GetLabels()["from"]; got != "chart" {
			r.Errorf("label: got %q, want the chart's", got)
		}
	},
	"every write of a record is marked": func(r *guardedRelease) {
		r.intercept = func(req *http.Request) error {
			if req.Method == http.MethodPut {
				return errors.New("interrupted before the record was updated")
			}
			return nil
		}
		_ = r.apply(configMapYAML("a")) // Helm only logs the failure
		r.expectOwned()
		r.intercept = nil
		r.check(r.apply(configMapYAML("a")))
		r.expectOwned()
	},
	"a user's uninstalled record is not changed": func(r *guardedRelease) {
		r.check(r.apply(configMapYAML("a")))
		before := r.leaveUninstalledRecord()
		r.check(r.apply(configMapYAML("a")))
		after := &corev1.Secret{}
		r.check(r.admin.kube.Get(r.Context(), client.ObjectKeyFromObject(before), after))
		if after.ResourceVersion != before.ResourceVersion {
			r.Errorf("the record was changed to %v", after.Labels)
		}
	},
	"a confined release stays in its namespace": func(r *guardedRelease) {
		r.helm = r.helm.Confined()
		r.expectError(r.apply(fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: %s}}", r.namespace())), "may not access")
	},
	"a confined release runs no hooks": func(r *guardedRelease) {
		r.helm = r.helm.Confined()
		hook := "{apiVersion: v1, kind: ConfigMap, metadata: {name: hook, annotations: {helm.sh/hook: 'pre-install,pre-upgrade,pre-delete'}}}"
		r.check(r.apply(hook, configMapYAML("a")))
		r.check(r.apply(hook, configMapYAML("a")))
		r.check(r.helm.Uninstall(r.Context(), r.key, waitTimeout))
		r.expectConfigMaps("")
	},
	"a hook that does not complete is named": func(r *guardedRelease) {
		r.timeout = time.Second
		r.expectError(r.apply(`{apiVersion: batch/v1, kind: Job, metadata: {name: check, annotations: {helm.sh/hook: pre-install}},
  spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}}`), "hook Job/check has not completed")
	},
	"a canceled action sends no requests": func(r *guardedRelease) {
		ctx, cancel := context.WithCancel(r.Context())
		defer cancel()
		sent := make(chan context.Context, 1)
		r.intercept = func(req *http.Request) error {
			if req.Method == http.MethodPost && strings.HasSuffix(req.URL.Path, "/configmaps") {
				sent <- req.Context()
				cancel()
			}
			return nil
		}
		_ = r.helm.Apply(ctx, r.spec(configMapYAML("a")))
		select {
		case request := <-sent:
			if request.Err() == nil {
				r.Error("Helm's request was not canceled with the action")
			}
		default:
			r.Error("Helm's request did not use the configured transport")
		}
	},
	"the OpenAPI schema is not downloaded": func(r *guardedRelease) {
		r.intercept = func(req *http.Request) error {
			if strings.HasPrefix(req.URL.Path, "/openapi") {
				r.Errorf("requested %s", req.URL.Path)
			}
			return nil
		}
		r.check(r.apply(configMapYAML("a")))
	},
	"references in a values schema are not followed": func(r *guardedRelease) {
		var requests atomic.Int64
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			requests.Add(1)
			_, _ = w.Write([]byte("{}"))
		}))
		defer server.Close()
		r.files["values.schema.json"] = fmt.Sprintf(`{"$ref": %q}`, server.URL)
		r.check(r.apply(configMapYAML("a")))
		r.check(r.apply(configMapYAML("a")))
		if n := requests.Load(); n > 0 {
			r.Errorf("Helm sent %d requests to the schema's URL", n)
		}
	},
}

func TestHelmGuards(t *testing.T) {
	t.Parallel()
	for name, test := range helmGuards {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test(newGuardedRelease(t))
		})
	}
}

// guardedRelease is a Helm release in a namespace of its own.
type guardedRelease struct {
	*fixture

	helm    *helmrelease.Client
	key     types.NamespacedName
	files   map[string]string
	timeout time.Duration
}

func newGuardedRelease(t *testing.T) *guardedRelease {
	r := &guardedRelease{
		fixture: connect(t, clustertest.Config(t)), timeout: waitTimeout,
		files: map[string]string{"Chart.yaml": "{apiVersion: v2, name: guarded, version: 1.0.0}"},
	}
	r.key = types.NamespacedName{Namespace: r.namespace(), Name: "guarded"}
	config := rest.CopyConfig(r.config)
	config.Wrap(func(next http.RoundTripper) http.RoundTripper { return guardedTransport{r, next} })
	r.helm = helmrelease.New(config, r.admin.kube, helmrelease.DefaultMarks())
	return r
}

type guardedTransport struct {
	release *guardedRelease
	next    http.RoundTripper
}

func (g guardedTransport) RoundTrip(req *http.Request) (*http.Response, error) {
	if intercept := g.release.intercept; intercept != nil {
		if err := intercept(req); err != nil {
			return nil, err
		}
	}
	return g.next.RoundTrip(req)
}

func (r *guardedRelease) spec(objects ...string) helmrelease.Spec {
	dir, files := r.TempDir(), maps.Clone(r.files)
	files["templates/objects.yaml"] = strings.Join(objects, "\n---\n")
	r.check(os.Mkdir(filepath.Join(dir, "templates"), 0o700))
	for name, text := range files {
		r.check(os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
	}
	return helmrelease.Spec{Release: r.key, Archive: &chart.Archive{Bytes: charttest.Package(r, dir, "guarded")}, Timeout: r.timeout}
}

func (r *guardedRelease) apply(objects ...string) error {
	return r.helm.Apply(r.Context(), r.spec(objects...))
}

func configMapYAML(name string) string {
	return "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: " + name + "}\n"
}

func (r *guardedRelease) crdYAML() string {
	return fmt.Sprintf(`apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: things.%[1]s.example}
spec:
  group: %[1]s.example
  scope: Namespaced
  names: {kind: Thing, plural: things}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
`, r.key.Namespace)
}

func (r *guardedRelease) crd() *apiextensionsv1.CustomResourceDefinition {
	r.Helper()
	crd := &apiextensionsv1.CustomResourceDefinition{}
	r.check(r.admin.kube.Get(r.Context(), client.ObjectKey{Name: "things." + r.key.Namespace + ".example"}, crd))
	return crd
}

// replace replaces one of the release's ConfigMaps with a user's.
func (r *guardedRelease) replace(name string) {
	own := &corev1.ConfigMap{Namespace: r.key.Namespace, Name: name}
	r.check(r.admin.kube.Delete(r.Context(), own))
	r.check(r.admin.kube.Create(r.Context(), own))
}

// leaveUninstalledRecord turns the release into what a user's helm uninstall --keep-history leaves.
func (r *guardedRelease) leaveUninstalledRecord() *corev1.Secret {
	r.check(r.helm.HandOver(r.Context(), r.key))
	records := driver.NewSecrets(corev1client.NewForConfigOrDie(r.config).Secrets(r.key.Namespace))
	name := "sh.helm.release.v1." + r.key.Name + ".v1"
	stored, err := records.Get(name)
	r.check(err)
	stored.SetStatus(release.StatusUninstalled, "")
	r.check(records.Update(name, stored))
	secret := &corev1.Secret{}
	r.check(r.admin.kube.Get(r.Context(), client.ObjectKey{Namespace: r.key.Namespace, Name: name}, secret))
	return secret
}

func (r *guardedRelease) expectOwned() {
	r.Helper()
	if record, err := r.helm.Get(r.Context(), r.key, nil); record == nil || !record.Owned() {
		r.Fatalf("the newest record is not marked as owned (error: %v)", err)
	}
}

func (r *guardedRelease) expectError(err error, want string) {
	r.Helper()
	if err == nil || !strings.Contains(err.Error(), want) {
		r.Errorf("got error %v, want one with %q", err, want)
	}
}

func (r *guardedRelease) expectConfigMaps(want string) {
	r.Helper()
	var list corev1.ConfigMapList
	r.check(r.admin.kube.List(r.Context(), &list, client.InNamespace(r.key.Namespace)))
	var names []string
	for _, item := range list.Items {
		names = append(names, item.Name)
	}
	if got := strings.Join(names, " "); got != want {
		r.Errorf("ConfigMaps: got %q, want %q", got, want)
	}
}
