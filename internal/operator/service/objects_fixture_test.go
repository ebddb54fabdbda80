package service_test

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/test/wait"
	"zaentrum.io/zae/internal/values"
)

var apiVersions = map[string]string{
	"Cluster":                  "postgresql.cnpg.io/v1",
	"Database":                 "postgresql.cnpg.io/v1",
	"NetworkPolicy":            "networking.k8s.io/v1",
	"KeeperCluster":            "clickhouse.com/v1alpha1",
	"ClickHouseCluster":        "clickhouse.com/v1alpha1",
	"Redis":                    "redis.redis.opstreelabs.in/v1beta2",
	"RedisReplication":         "redis.redis.opstreelabs.in/v1beta2",
	"LiteLLMInstance":          "litellm.palena.ai/v1alpha1",
	"Deployment":               "apps/v1",
	"StorageClass":             "storage.k8s.io/v1",
	"EndpointSlice":            "discovery.k8s.io/v1",
	"StatefulSet":              "apps/v1",
	"CustomResourceDefinition": "apiextensions.k8s.io/v1",
	"Capability":               servicesv1.GroupVersion.String(),
	"CapabilityRequest":        servicesv1.GroupVersion.String(),
	"Template":                 "templates.zaentrum.io/v1alpha1",
	"TemplateInstance":         "templates.zaentrum.io/v1alpha1",
	"Zaentrum":                 v1alpha1.GroupVersion.String(),
	"ZaentrumAddon":            v1alpha1.GroupVersion.String(),
}

// object builds KIND/NAME from the fields of a YAML flow mapping. Services go by their alias.
func (f *fixture) object(ref, fields string) *unstructured.Unstructured {
	f.Helper()
	u := &unstructured.Unstructured{}
	f.must(yaml.Unmarshal([]byte("{"+fields+"}"), &u.Object))
	kind, name, _ := strings.Cut(ref, "/")
	u.SetGroupVersionKind(schema.FromAPIVersionAndKind(cmp.Or(apiVersions[kind], "v1"), kind))
	if k, err := servicesv1.ParseKind(kind); err == nil && kind == k.Alias() {
		u.SetGroupVersionKind(k.GVK())
	}
	u.SetNamespace(f.namespace)
	u.SetName(name)
	return u
}

func (f *fixture) create(ref, fields string) {
	f.Helper()
	f.must(server.admin.Create(context.Background(), f.object(ref, fields)))
}

func (f *fixture) mergePatch(fields string) client.Patch {
	patch, err := yaml.YAMLToJSON([]byte("{" + fields + "}"))
	f.must(err)
	return client.RawPatch(types.MergePatchType, patch)
}

func (f *fixture) patch(ref, fields string) {
	f.Helper()
	f.must(server.admin.Patch(context.Background(), f.object(ref, ""), f.mergePatch(fields)))
}

func (f *fixture) delete(ref string) {
	f.Helper()
	f.must(server.admin.Delete(context.Background(), f.object(ref, "")))
}

// get returns an object without a UID if it does not exist.
func (f *fixture) get(ref string) *unstructured.Unstructured {
	f.Helper()
	u := f.object(ref, "")
	f.must(client.IgnoreNotFound(server.admin.Get(context.Background(), client.ObjectKeyFromObject(u), u)))
	return u
}

func (f *fixture) list(kind string, opts ...client.ListOption) []unstructured.Unstructured {
	f.Helper()
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(f.object(kind, "").GroupVersionKind())
	f.must(server.admin.List(context.Background(), list, opts...))
	return list.Items
}

func (f *fixture) field(ref, path string) any {
	v, _ := values.Get(f.get(ref).Object, strings.Split(path, "."))
	return v
}

func (f *fixture) waitField(ref, path string, want any) {
	f.Helper()
	wait.For(f, func() error { return wait.Equal(ref+" "+path, f.field(ref, path), want) })
}

func (f *fixture) exists(ref string) bool { return f.get(ref).GetUID() != "" }

func (f *fixture) checkExists(want bool, refs ...string) {
	f.Helper()
	for _, ref := range refs {
		f.equal(ref+" exists", want, f.exists(ref))
	}
}

func (f *fixture) checkHandedOver(refs ...string) {
	f.Helper()
	for _, ref := range refs {
		u := f.get(ref)
		if u.GetUID() == "" || len(u.GetOwnerReferences()) > 0 || u.GetLabels()[v1alpha1.LabelManagedBy] != "" || u.GetAnnotations()["zaentrum.io/provenance"] != "" {
			f.Errorf("%s was not handed over: %v", ref, u.Object["metadata"])
		}
	}
}

func (f *fixture) service(ref string) *servicesv1.Service {
	s, err := servicesv1.FromUnstructured(f.get(ref))
	f.must(err)
	return s
}

// gone is the state of an object that does not exist.
const gone = "gone"

// state returns the reason and message of a service's Ready condition, if it is current.
func (f *fixture) state(ref string) (reason, message string) {
	s := f.service(ref)
	switch c := meta.FindStatusCondition(s.Status.Conditions, servicesv1.ConditionReady); {
	case s.UID == "":
		return gone, ""
	case c == nil || c.ObservedGeneration != s.Generation:
		return "not reconciled", ""
	default:
		return c.Reason, c.Message
	}
}

func (f *fixture) wait(ref, want string) {
	f.Helper()
	wait.For(f, func() error {
		if reason, message := f.state(ref); reason != want {
			return fmt.Errorf("%s is %s, want %s: %s", ref, reason, want, message)
		}
		return nil
	})
}

// provision creates a service and waits until it is ready.
func (f *fixture) provision(ref, spec string) {
	f.Helper()
	f.create(ref, "spec: {"+spec+"}")
	f.wait(ref, "Ready")
}

// update changes the spec of a service and waits for a reason.
func (f *fixture) update(ref, spec, reason string) {
	f.Helper()
	f.patch(ref, "spec: {"+spec+"}")
	f.wait(ref, reason)
}

func (f *fixture) remove(ref string) {
	f.Helper()
	f.delete(ref)
	f.wait(ref, gone)
}

// secret returns a key of a Secret, with NS in place of the namespace.
func (f *fixture) secret(name, key string) string {
	var s corev1.Secret
	f.must(client.IgnoreNotFound(server.admin.Get(context.Background(), client.ObjectKey{Namespace: f.namespace, Name: name}, &s)))
	if password := string(s.Data["password"]); password != "" {
		f.secrets.Store(password, true)
	}
	return strings.ReplaceAll(string(s.Data[key]), f.namespace, "NS")
}

func (f *fixture) connection(ref, key string) string {
	return f.secret(f.service(ref).Status.Binding.Name, key)
}

func (f *fixture) waitEvents(reasons ...string) {
	f.Helper()
	for _, reason := range reasons {
		wait.For(f, func() error {
			return wait.Equal("event "+reason+" recorded", len(f.list("Event", client.InNamespace(f.namespace), client.MatchingFields{"reason": reason})) > 0, true)
		})
	}
}

// Specs and objects that many tests use.
const (
	db           = "postgres/main"
	managed      = "mode: managed"
	adopt        = "mode: adopt, adopt: {name: their-db}"
	verified     = "mode: external, external: {secretName: their-secret}"
	skipVerify   = ", skipVerify: true" // the fake operators run no server
	external     = verified + skipVerify
	externalURI  = "postgres://user:" + canary + "@db.example.org/notes?sslmode=require"
	fluxLabel    = "metadata: {labels: {kustomize.toolkit.fluxcd.io/name: apps}}"
	clusterSpec  = "spec: {instances: 1, storage: {size: 1Gi}}"
	workloadSpec = "spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a}]}}}"
)

func (f *fixture) createExternalSecret() {
	f.create("Secret/their-secret", fmt.Sprintf("stringData: {uri: %q}", externalURI))
}
