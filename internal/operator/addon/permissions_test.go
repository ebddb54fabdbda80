package addon

import (
	"flag"
	"fmt"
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
	"zaentrum.io/zae/internal/operator/addonbackup"
)

var update = flag.Bool("update", false, "regenerate the permissions table in docs/reference/permissions.md")

func TestPermissions_Documented(t *testing.T) {
	type row struct{ verb, purpose string }
	var order []row
	resources := map[row][]string{}
	for _, n := range operator.RequiredPermissions(addonController{Options{Certificates: CertificatesAddons, Backups: addonbackup.Options{Repository: "s3:example"}}}, true) {
		r := row{n.Verb, n.Purpose}
		if resources[r] == nil {
			order = append(order, r)
		}
		resources[r] = append(resources[r], "`"+apply.ResourceName(n.Group, n.Resource)+"`")
	}
	type line struct{ resources, purpose string }
	var lines []line
	verbs := map[line][]string{}
	for _, r := range order {
		l := line{strings.Join(resources[r], " "), r.purpose}
		if verbs[l] == nil {
			lines = append(lines, l)
		}
		verbs[l] = append(verbs[l], r.verb)
	}
	var b strings.Builder
	b.WriteString("| Resource | Verbs | Purpose |\n|---|---|---|\n")
	for _, l := range lines {
		fmt.Fprintf(&b, "| %s | %s | %s |\n", l.resources, strings.Join(verbs[l], ", "), l.purpose)
	}

	const file, begin, end = "../../../docs/reference/permissions.md", "<!-- permissions: begin -->\n", "<!-- permissions: end -->\n"
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	head, rest, ok := strings.Cut(string(text), begin)
	is, tail, ok2 := strings.Cut(rest, end)
	switch {
	case !ok || !ok2:
		t.Fatal("table markers not found")
	case is == b.String():
	case *update:
		if err := os.WriteFile(file, []byte(head+begin+b.String()+end+tail), 0o600); err != nil {
			t.Fatal(err)
		}
	default:
		t.Errorf("%s is out of date; run go test ./internal/operator/addon -run Permissions_Documented -update", file)
	}
}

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
