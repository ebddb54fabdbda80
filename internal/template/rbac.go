package template

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

const labelAggregate = "templates.zaentrum.io/aggregate-to-controller"

var (
	readVerbs  = []string{"list", "watch"}
	patchVerbs = []string{"list", "watch", "patch"}
	ownVerbs   = []string{"get", "list", "watch", "create", "patch", "delete"}
)

// grant is the target of a rule. An empty namespace or name means all.
type grant struct{ namespace, group, resource, name string }

// permissions collects what the controller needs for a tree of instances.
type permissions struct {
	verbs    map[grant]sets.Set[string]
	plurals  map[schema.GroupKind]string // from CRDs
	roles    sets.Set[manifest.ID]       // that are rendered
	roleRefs map[manifest.ID]any         // of the bindings in the input, by unversioned ID
	warnings sets.Set[string]
}

// RBAC returns the roles and bindings that the controller needs for the results, which must not be empty or have failed.
// Rules are cluster-wide, so that they also cover future tenants, except for Secrets whose namespace is fixed. The
// controller is assumed to run in the namespace of the first instance.
func RBAC(input manifest.Set, results []Result) (_ manifest.Set, warnings []string) {
	p := permissions{map[grant]sets.Set[string]{}, map[schema.GroupKind]string{}, sets.New[manifest.ID](), map[manifest.ID]any{}, sets.New[string]()}
	p.learn(input)
	for _, r := range results {
		p.learn(r.Objects)
		for _, o := range r.Objects {
			if isRole(o.ID()) && !IsPartial(o) {
				p.roles.Insert(o.QualifiedID())
			}
		}
	}

	rendering := map[string]bool{} // by Template
	for _, r := range results {
		name := r.Instance.TemplateKey().String()
		rendering[name] = rendering[name] || len(r.Objects) > 0
		for _, param := range r.Instance.Spec.Parameters {
			p.addParameter(param.ValueFrom, r.Instance.Namespace)
		}
		for _, o := range r.Objects {
			p.addObject(o, r.Instance.Namespace)
		}
	}

	for name, renders := range rendering {
		if !renders {
			p.warnings.Insert("Template " + name + " renders nothing with this input, so the role does not cover its objects")
		}
	}

	root := results[0].Instance
	return p.objects(FieldManager+"-for-"+root.Name, root.Namespace), sets.List(p.warnings)
}

func isRole(id manifest.ID) bool {
	return id.GVK().Group == rbacv1.GroupName && strings.HasSuffix(id.Kind, "Role")
}

func (p permissions) learn(objects manifest.Set) {
	for _, o := range objects {
		if ref := o.Tree["roleRef"]; ref != nil {
			p.roleRefs[o.QualifiedID().Unversioned()] = ref
		}
		for kind := range definedKinds(o) {
			p.plurals[kind.GroupKind()], _, _ = unstructured.NestedString(o.Tree, "spec", "names", "plural")
		}
	}
}

// resource returns the plural name of a kind. Without its CRD, that is a guess.
func (p permissions) resource(kind schema.GroupVersionKind) string {
	if plural := p.plurals[kind.GroupKind()]; plural != "" {
		return plural
	}
	guess, _ := meta.UnsafeGuessKindToResource(kind)
	if _, builtIn := clusterScoped[kind.Group]; builtIn {
		return guess.Resource
	}
	if strings.HasSuffix(kind.Kind, "ay") || strings.HasSuffix(kind.Kind, "ey") { // as in Gateway and Key
		guess.Resource = strings.ToLower(kind.Kind) + "s"
	}
	p.warnings.Insert(fmt.Sprintf("the input has no CRD of %s; assuming that its resource is %s", kind.GroupKind(), guess.Resource))
	return guess.Resource
}

func (p permissions) add(kind schema.GroupVersionKind, namespace, name string, verbs ...string) {
	if kind.Group == templatesv1.GroupVersion.Group { // granted by the installation
		return
	}
	target := grant{namespace, kind.Group, p.resource(kind), name}
	p.verbs[target] = p.verbs[target].Union(sets.New(verbs...))
}

func (p permissions) addParameter(from *templatesv1.ValueSource, namespace string) {
	switch {
	case from == nil:
	case from.SecretKeyRef != nil:
		p.add(secretKind, cmp.Or(from.SecretKeyRef.Namespace, namespace), from.SecretKeyRef.Name, readVerbs...)
	case from.ConfigMapKeyRef != nil:
		p.add(configMapKind, "", "", readVerbs...)
	default:
		ref := from.ObjectFieldRef
		if kind := schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind); kind == secretKind {
			p.add(kind, cmp.Or(ref.Namespace, namespace), ref.Name, readVerbs...)
		} else {
			p.add(kind, "", "", readVerbs...)
		}
		if ref.NamespaceSelector != nil {
			p.add(namespaceKind, "", "", readVerbs...)
		}
	}
}

func (p permissions) addObject(o manifest.Object, namespace string) {
	id := o.QualifiedID()
	switch kind := id.GVK(); {
	case IsPartial(o):
		p.add(kind, "", "", patchVerbs...)
	case kind == secretKind && id.Namespace == namespace:
		p.add(kind, namespace, "", ownVerbs...)
	case kind == secretKind:
		p.add(kind, "", "", ownVerbs...)
		p.warnings.Insert("the role grants access to all Secrets; to limit that, bind its rule for secrets in each target namespace instead")
	default:
		p.add(kind, "", "", ownVerbs...)
	}

	if isRole(id) { // the names of rendered roles can vary by tenant
		p.add(id.GVK(), "", "", "escalate")
		p.warnings.Insert("the role allows writing a " + id.Kind + " with any permissions; to limit that, replace escalate and bind with those permissions")
	}
	if !IsBinding(id) {
		return
	}

	if ref := object.Map(p.roleRefs[id.Unversioned()]); ref == nil {
		p.warnings.Insert("changing " + id.String() + " also needs permission to bind its role; add the binding to the input, or render its roleRef")
	} else {
		role := manifest.ID{APIVersion: id.APIVersion, Kind: toText(ref["kind"]), Name: toText(ref["name"])}
		if role.Kind == "Role" {
			role.Namespace = id.Namespace
		}
		if p.roles.Has(role) {
			role.Name = ""
		}
		p.add(role.GVK(), "", role.Name, "bind")
	}
}

// objects returns a ClusterRole that is aggregated to the controller, and a Role and RoleBinding for each namespace.
func (p permissions) objects(name, controllerNamespace string) (out manifest.Set) {
	rules := map[string][]any{}
	for _, g := range slices.SortedFunc(maps.Keys(p.verbs), func(a, b grant) int {
		return cmp.Or(cmp.Compare(a.group, b.group), cmp.Compare(a.resource, b.resource), cmp.Compare(a.name, b.name))
	}) {
		if all := (grant{group: g.group, resource: g.resource}); g != all && p.verbs[all].IsSuperset(p.verbs[g]) {
			continue
		}

		rule := map[string]any{"apiGroups": []any{g.group}, "resources": []any{g.resource}}
		var verbs []any
		for _, verb := range sets.List(p.verbs[g]) {
			verbs = append(verbs, verb)
		}

		if rule["verbs"] = verbs; g.name != "" {
			rule["resourceNames"] = []any{g.name}
		}

		rules[g.namespace] = append(rules[g.namespace], rule)
	}

	add := func(kind string, metadata, fields map[string]any) {
		fields["apiVersion"], fields["kind"], fields["metadata"] = rbacv1.SchemeGroupVersion.String(), kind, metadata
		out = append(out, manifest.Object{Tree: fields})
	}
	for _, namespace := range slices.Sorted(maps.Keys(rules)) {
		if namespace == "" {
			add("ClusterRole", map[string]any{"name": name, "labels": map[string]any{labelAggregate: "true"}}, map[string]any{"rules": rules[""]})
			continue
		}
		add("Role", map[string]any{"name": name, "namespace": namespace}, map[string]any{"rules": rules[namespace]})
		add("RoleBinding", map[string]any{"name": name, "namespace": namespace}, map[string]any{
			"roleRef":  map[string]any{"apiGroup": rbacv1.GroupName, "kind": "Role", "name": name},
			"subjects": []any{map[string]any{"kind": "ServiceAccount", "name": FieldManager, "namespace": controllerNamespace}},
		})
	}

	return out
}
