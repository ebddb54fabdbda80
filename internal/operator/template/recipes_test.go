package template

import (
	"encoding/base64"
	"fmt"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/util/json"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/template"
	"zaentrum.io/zae/internal/test/tier"
	"zaentrum.io/zae/internal/test/wait"
)

var (
	accountKind = corev1.SchemeGroupVersion.WithKind("ServiceAccount")
	quotaKind   = corev1.SchemeGroupVersion.WithKind("ResourceQuota")
	serviceKind = corev1.SchemeGroupVersion.WithKind("Service")
	policyKind  = networkingv1.SchemeGroupVersion.WithKind("NetworkPolicy")
)

// applyRecipe applies a file of examples/recipes, with the role that zae template render --rbac prints for
// it and the objects in cluster. It returns the recipe. The controller must have been started.
func (f *fixture) applyRecipe(name, cluster string) string {
	recipe := f.file("../../../examples/recipes/" + name + ".yaml")
	f.applyWithRole(strings.NewReplacer("namespace: zaentrum", "namespace: $NS", "example.com/", "$NS.example.com/").Replace(recipe), cluster)
	return recipe
}

// applyWithRole runs the documented steps for a new or edited recipe.
func (f *fixture) applyWithRole(text, cluster string) {
	input, err := template.DecodeFile("recipe", []byte(strings.ReplaceAll(text+"---\n"+cluster, "$NS", f.ns)))
	f.must(err)
	snapshot, err := template.NewSnapshot(input, f.ns)
	f.must(err)
	resources, err := template.FindResources(input)
	f.must(err)
	results, err := f.options.Renderer.RenderTree(f.Context(), snapshot, resources, true)
	f.must(err)
	f.must(results[0].Err)
	roles, _ := template.RBAC(input, results)
	f.equal(len(roles), 1)
	roles[0].Unstructured().SetName(f.ns + "-recipe")
	role, err := json.Marshal(roles[0].Tree)
	f.must(err)
	f.kubectl(string(role), "auth", "reconcile")
	// Stands in for role aggregation, which needs the controller manager.
	f.apply(`{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: $NS-recipe},
  roleRef: {kind: ClusterRole, name: $NS-recipe}, subjects: [{kind: ServiceAccount, name: zae-templates, namespace: $NS}]}`)
	f.apply(cluster)
	f.apply(text)
}

func TestRecipe_RegeneratedRoleStillPrunes(t *testing.T) {
	f := newFixture(t)
	f.start()
	const recipe = `{apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, metadata: {name: x, namespace: $NS}, spec: {templateRef: {name: x}}}
---
{apiVersion: templates.zaentrum.io/v1alpha1, kind: Template, metadata: {name: x, namespace: $NS}, spec: {gotemplate: "{%s, metadata: {name: a}}"}}
`
	f.applyWithRole(fmt.Sprintf(recipe, "apiVersion: networking.k8s.io/v1, kind: NetworkPolicy"), "")
	wait.For(f, func() error { return wait.Equal("owned objects", f.owned(policyKind), "[a]") })
	f.applyWithRole(fmt.Sprintf(recipe, "apiVersion: v1, kind: ResourceQuota"), "")
	f.awaitGone(policyKind, "a")
	f.await("x", "Ready")
}

func TestRecipe_PullSecret(t *testing.T) {
	f := newFixture(t)
	f.start()
	const selected = `{apiVersion: v1, kind: Namespace, metadata: {name: %s, labels: {$NS.example.com/pull-secret: "true"}}}` + "\n---\n"
	const account = `{apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: %s}, imagePullSecrets: [{name: theirs}]}` + "\n---\n"
	config := func(password string) string {
		return `{"auths": {"registry.example.org": {"password": "` + password + `"}}}`
	}
	source := func(password string) string {
		return `{apiVersion: v1, kind: Secret, metadata: {name: regcred}, stringData: {.dockerconfigjson: '` + config(password) + `'}}`
	}
	namespaces := numbered(f.ns+"-", tier.Pick(4, 1000))
	conflict, deselected, others := namespaces[0], namespaces[1], namespaces[2:]
	awaitCopies := func(password string) {
		for _, namespace := range others {
			f.awaitField(base64.StdEncoding.EncodeToString([]byte(config(password))), secretKind, namespace+"/regcred", "data", ".dockerconfigjson")
			f.awaitField("[map[name:theirs] map[name:regcred]]", accountKind, namespace+"/default", "imagePullSecrets")
		}
	}
	var cluster strings.Builder
	for _, namespace := range namespaces {
		fmt.Fprintf(&cluster, selected+account, namespace, namespace)
	}
	fmt.Fprintf(&cluster, "{apiVersion: v1, kind: Secret, metadata: {name: regcred, namespace: %s}, data: {k: dg==}}\n---\n", conflict)
	recipe := f.applyRecipe("pull-secret", cluster.String()+source("first-password"))
	if lines := strings.Count(recipe, "\n"); lines > 25 {
		t.Errorf("the recipe has %d lines, want at most 25", lines)
	}
	awaitCopies("first-password") // before the status, so that each namespace has its own timeout
	status := f.await("pull-secret", "Failed", fmt.Sprintf("applied %d of %d objects", 2*len(namespaces)-1, 2*len(namespaces)), conflict+"/regcred: already exists")
	f.equal([]any{status.FailedObjects, status.Failures[0].Object, status.Conditions[0].Reason}, []any{1, "Secret/" + conflict + "/regcred", templatesv1.ReasonOwnershipConflict})

	t.Log("the conflict delays neither a rotation nor a revocation")
	f.apply(source("second-password"))
	awaitCopies("second-password")
	f.must(f.patch(namespaceKind, deselected, "metadata: {labels: {"+f.ns+".example.com/pull-secret: null}}"))
	f.awaitGone(secretKind, deselected+"/regcred")
	f.awaitField("[map[name:theirs]]", accountKind, deselected+"/default", "imagePullSecrets")
	f.equal(f.field(secretKind, conflict+"/regcred", "data"), "map[k:dg==]")

	t.Log("a retry requests only the object that failed")
	wait.For(f, func() error {
		f.requests.take()
		var requests []string
		wait.For(f, func() error {
			requests = append(requests, f.requests.take()...)
			return wait.Equal("four requests were sent", len(requests) >= 4, true)
		})
		return wait.Equal("only the conflict is retried", slices.Equal(requests, matching(requests, conflict+"/secrets/regcred")), true)
	})

	t.Log("it recovers, and waits for the ServiceAccount of a new namespace")
	f.must(f.delete(secretKind, conflict+"/regcred"))
	f.apply(fmt.Sprintf(selected, "$NS-new"))
	f.equal(f.await("pull-secret", "Pending", "waiting for ServiceAccount/"+f.ns+"-new/default").Failures, "[]")
	f.apply(fmt.Sprintf(account, "$NS-new"))
	f.await("pull-secret", "Ready")
	others = append(others, conflict, f.ns+"-new")
	awaitCopies("second-password")
	f.idle()

	f.must(f.delete(instanceKind, "pull-secret"))
	f.awaitGone(instanceKind, "pull-secret")
	for _, namespace := range others {
		f.equal(f.field(secretKind, namespace+"/regcred", "data"), nil)
		f.equal(f.field(accountKind, namespace+"/default", "imagePullSecrets"), "[map[name:theirs]]")
	}
	f.equal([]any{f.field(accountKind, conflict+"/default", "metadata", "labels"), f.field(accountKind, conflict+"/default", "metadata", "annotations")}, []any{nil, nil})
}

func TestRecipe_Tiers(t *testing.T) {
	f := newFixture(t)
	f.start()
	const namespace = "{apiVersion: v1, kind: Namespace, metadata: {name: $NS-a, labels: {$NS.example.com/tier: %s}}}"
	awaitTier := func(pods string, peers int) {
		f.awaitField(pods, quotaKind, f.ns+"-a/tier", "spec", "hard", "pods")
		wait.For(f, func() error {
			var counts []int
			for _, rule := range object.Items(f.field(policyKind, f.ns+"-a/tier", "spec", "ingress")) {
				counts = append(counts, len(object.Items(rule["from"])))
			}
			return wait.Equal("peers of each rule", counts, []int{peers})
		})
	}
	f.applyRecipe("tiers", fmt.Sprintf(namespace, "paid"))
	awaitTier("100", 2)
	f.apply(fmt.Sprintf(namespace, "unknown"))
	awaitTier("10", 1)
	f.await("tiers", "Ready", "2 objects")
	f.apply("{apiVersion: v1, kind: Namespace, metadata: {name: $NS-a}}")
	f.awaitGone(quotaKind, f.ns+"-a/tier")
	f.awaitGone(policyKind, f.ns+"-a/tier")
}

func TestRecipe_Aggregate(t *testing.T) {
	f := newFixture(t)
	f.start()
	service := func(name, listed string) string {
		return fmt.Sprintf(`{apiVersion: v1, kind: Service, metadata: {name: %s, labels: {$NS.example.com/directory: %q}}, spec: {clusterIP: None}}`+"\n---\n", name, listed)
	}
	f.applyRecipe("directory", service("b", "true")+service("hidden", "false"))
	f.apply(service("a", "true"))
	f.awaitField(fmt.Sprintf(`["a.%s.svc","b.%[1]s.svc"]`, f.ns), configMapKind, "directory", "data", "hosts.json")
	f.apply(service("a", "false"))
	f.must(f.delete(serviceKind, "b"))
	f.awaitField("[]", configMapKind, "directory", "data", "hosts.json")
}
