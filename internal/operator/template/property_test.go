package template

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/test/tier"
	"zaentrum.io/zae/internal/test/wait"
)

var bindingKind = rbacv1.SchemeGroupVersion.WithKind("RoleBinding")

// modelChild renders a tenant's objects, each with an immutable field, and its entry in a shared ServiceAccount.
const modelChild = `{{ $name := .instance.name }}{{ with .parameters.names }}
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: {{ $name }} },
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ .role }} }, subjects: [{kind: Group, name: {{ $name }} }]}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: {{ $name }} }, immutable: true, data: {k: {{ .value }} }}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: {{ $name }}, annotations: {templates.zaentrum.io/deletion-policy: Orphan}},
  spec: {accessModes: [{{ .mode }}], resources: {requests: {storage: 1Gi}}}}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: shared, annotations: {templates.zaentrum.io/ownership: Fields}}, imagePullSecrets: [{name: {{ $name }} }]}
{{ end }}`

const modelParent = `{{ range $name, $tenant := .parameters.names }}
---
{apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, metadata: {name: {{ $name }} },
  spec: {templateRef: {name: child}, isolateFailures: true, parameters: [{name: names, value: {{ toJson $tenant }} }]}}
{{ end }}`

const accessMode = "ReadWriteOnce"

type modelTenant struct{ role, value, mode string }

// Tenants are added, adopted, changed and removed at random. After each step:
//   - Every tenant has exactly its rendered access, whatever existed before.
//   - The objects of the other tenants are untouched.
//   - No PVC has been deleted or recreated.
func TestTenants_MatchModel(t *testing.T) {
	f := newFixture(t)
	f.grant("", allVerbs+" bind", "persistentvolumeclaims", "serviceaccounts", "rolebindings.rbac.authorization.k8s.io", "clusterroles.rbac.authorization.k8s.io")
	f.apply(`{apiVersion: v1, kind: ServiceAccount, metadata: {name: shared}, imagePullSecrets: [{name: admin}]}`)
	f.template("child", modelChild)
	f.template("parent", modelParent)
	stop := f.start()
	seed := envInt("SEED", 1)
	t.Logf("SEED=%d", seed)
	random := rand.New(rand.NewPCG(uint64(seed), 0))
	tenants, volumes := map[string]modelTenant{}, map[string]any{}
	for step := range envInt("STEPS", tier.Pick(12, 150)) {
		name := fmt.Sprint("t", random.IntN(3))
		before := f.versionsExcept(name)
		tenant, exists := tenants[name]
		switch operation := step % 4; { // so that a short run has every operation
		case !exists:
			if operation%2 == 0 {
				t.Logf("adopt %s", name)
				f.createAdoptable(name, volumes[name] == nil, []string{"view", "cluster-admin"}[random.IntN(2)])
			}
			tenants[name] = modelTenant{"view", "first", accessMode}
		case operation == 0:
			delete(tenants, name)
		case operation == 1:
			tenant.mode = map[bool]string{true: "ReadWriteMany", false: accessMode}[tenant.mode == accessMode]
			tenants[name] = tenant
		default:
			tenant.role, tenant.value = []string{"view", "edit", "admin"}[random.IntN(3)], fmt.Sprint("v", step)
			tenants[name] = tenant
		}
		t.Logf("step %d: %v", step, tenants)
		var entries []string
		for name, tenant := range tenants {
			entries = append(entries, fmt.Sprintf("%s: {role: %s, value: %s, mode: %s}", name, tenant.role, tenant.value, tenant.mode))
		}
		f.instance("parent", "value: {"+strings.Join(entries, ", ")+"}")
		if random.IntN(10) == 0 { // often in the middle of a replacement
			stop()
			stop = f.start()
		}
		f.awaitModel(tenants)
		f.equal(f.versionsExcept(name), before)
		if volumes[name] == nil {
			volumes[name] = f.field(pvcKind, name, "metadata", "uid")
		}
		for name, uid := range volumes {
			f.equal(f.field(pvcKind, name, "metadata", "uid"), uid)
		}
		f.equal(len(f.alive(pvcKind)), len(volumes))
	}
}

// createAdoptable creates a tenant's binding with more access than the template grants.
func (f *fixture) createAdoptable(name string, withVolume bool, role string) {
	metadata := fmt.Sprintf("metadata: {name: %s, annotations: {templates.zaentrum.io/adopt: $NS/%[1]s}}", name)
	f.apply(`{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, ` + metadata + `,
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: ` + role + `}, subjects: [{kind: Group, name: everyone}]}`)
	if withVolume {
		f.apply(`{apiVersion: v1, kind: PersistentVolumeClaim, ` + metadata + `, ` + pvcSpec + `}`)
	}
}

func (f *fixture) versionsExcept(name string) (versions []string) {
	for _, kind := range []schema.GroupVersionKind{bindingKind, configMapKind, pvcKind} {
		for _, u := range f.list(kind) {
			if u.GetName() != name {
				versions = append(versions, kind.Kind+"/"+u.GetName()+"@"+u.GetResourceVersion())
			}
		}
	}
	return versions
}

func (f *fixture) awaitModel(tenants map[string]modelTenant) {
	f.Helper()
	names := slices.Sorted(maps.Keys(tenants))
	f.await("parent", "Ready")
	wait.For(f, func() error { return wait.Equal("owned objects", f.owned(instanceKind), names) })
	for name, tenant := range tenants {
		if tenant.mode == accessMode {
			f.await(name, "Ready")
		} else {
			f.equal(f.await(name, "Failed", "applied 3 of 4").NeedsDeletion, []string{"PersistentVolumeClaim/" + f.ns + "/" + name})
		}
		f.awaitField(tenant.role, bindingKind, name, "roleRef", "name")
		f.awaitField("[map[apiGroup:rbac.authorization.k8s.io kind:Group name:"+name+"]]", bindingKind, name, "subjects")
		f.awaitField(tenant.value, configMapKind, name, "data", "k")
	}
	f.equal([]any{f.owned(bindingKind), f.owned(configMapKind), f.owned(pvcKind)}, []any{names, names, names})
	var secrets []string
	for _, secret := range object.Items(f.field(accountKind, "shared", "imagePullSecrets")) {
		secrets = append(secrets, fmt.Sprint(secret["name"]))
	}
	f.equal(slices.Sorted(slices.Values(secrets)), append([]string{"admin"}, names...))
}
