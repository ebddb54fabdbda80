package addon

import (
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/operator"
)

// deployed returns the documents of a file in deploy/ by kind.
func deployed(t *testing.T, file string) map[string][]byte {
	t.Helper()
	text, err := os.ReadFile("../../../deploy/" + file)
	if err != nil {
		t.Fatal(err)
	}
	out := map[string][]byte{}
	for doc := range strings.SplitSeq(string(text), "\n---\n") {
		var head metav1.TypeMeta
		if err := yaml.Unmarshal([]byte(doc), &head); err != nil {
			t.Fatal(err)
		}
		if out[head.Kind] != nil {
			t.Fatalf("%s has two of kind %s", file, head.Kind)
		}
		out[head.Kind] = []byte(doc)
	}
	return out
}

func decode[T any](t *testing.T, doc []byte) T {
	t.Helper()
	var out T
	if err := yaml.UnmarshalStrict(doc, &out); err != nil {
		t.Fatal(err)
	}
	return out
}

// rules expands RBAC rules into a set of single permissions.
func rules(list []rbacv1.PolicyRule) map[string]bool {
	out := map[string]bool{}
	for _, r := range list {
		for _, group := range r.APIGroups {
			for _, resource := range r.Resources {
				for _, verb := range r.Verbs {
					out[strings.TrimSpace(verb+" "+apply.ResourceName(group, resource)+" "+strings.Join(r.ResourceNames, " "))] = true
				}
			}
		}
	}
	return out
}

func TestPermissions_MatchShippedRoles(t *testing.T) {
	home, inside, all := map[string]bool{}, map[string]bool{}, map[string]bool{}
	for _, n := range operator.RequiredPermissions(addonController{}, true) {
		text := strings.TrimSpace(n.String() + " " + n.Name)
		all[text] = true
		if n.LeaseNamespace {
			home[text] = true
		}
		if n.NamespacedOnly {
			inside[text] = true
		}
	}
	here := deployed(t, "operator.yaml")
	if diff := cmp.Diff(all, rules(decode[rbacv1.Role](t, here["Role"]).Rules)); diff != "" {
		t.Errorf("operator.yaml: %s", diff)
	}
	everywhere := deployed(t, "operator-all-namespaces.yaml")
	if diff := cmp.Diff(home, rules(decode[rbacv1.Role](t, everywhere["Role"]).Rules)); diff != "" {
		t.Errorf("operator-all-namespaces.yaml, Role: %s", diff)
	}
	maps.DeleteFunc(all, func(text string, _ bool) bool { return home[text] || inside[text] })
	if diff := cmp.Diff(all, rules(decode[rbacv1.ClusterRole](t, everywhere["ClusterRole"]).Rules)); diff != "" {
		t.Errorf("operator-all-namespaces.yaml, ClusterRole: %s", diff)
	}

	// The Deployments differ only in the namespaces that they watch.
	one, many := decode[appsv1.Deployment](t, here["Deployment"]), decode[appsv1.Deployment](t, everywhere["Deployment"])
	args := many.Spec.Template.Spec.Containers[0].Args
	if i := slices.Index(args, "--leader-elect-namespace=$(POD_NAMESPACE)"); i < 0 {
		t.Errorf("the operator of all namespaces is started with %q", args)
	} else {
		args[i] = "--watch-namespace=$(POD_NAMESPACE)"
	}
	if diff := cmp.Diff(one, many); diff != "" {
		t.Errorf("the Deployments differ: %s", diff)
	}
}
