package extensions_test

import (
	"fmt"
	"strings"
	"testing"
)

func argoChart(tb testing.TB, values string) string {
	tb.Helper()
	rendered, err := helmTemplate(tb, "argocd", values)
	check(tb, err)
	return rendered
}

const argoAlways = "scaffolding: {mode: Always}"

func argoConfig(accessControl string) string {
	return fmt.Sprintf(`{apiVersion: tenantoperator.stakater.com/v1beta1, kind: IntegrationConfig,
 metadata: {name: tenant-operator-config, namespace: multi-tenant-operator}, spec: {accessControl: %s}}`+"\n---\n", accessControl)
}

// argoTenant returns a Tenant with one owner group and one annotation.
func argoTenant(name, owner, key, value string) string {
	return fmt.Sprintf(`{apiVersion: tenantoperator.stakater.com/v1beta3, kind: Tenant,
 metadata: {name: %q, annotations: {argocd.zaentrum.io/%s: %q}}, spec: {accessControl: {owners: {groups: [%q]}}}}`+"\n---\n", name, key, value, owner)
}

func argoNamespace(name, tenant string) string {
	return fmt.Sprintf("apiVersion: v1\nkind: Namespace\nmetadata:\n  name: %q\n  labels:\n    stakater.com/tenant: %q\n---\n", name, tenant)
}

func TestArgoCD_Fixtures(t *testing.T) {
	t.Parallel()
	checkFixtures(t, "argocd", `project: {sourceRepos: ["https://git.example.org/shared"]}`, "testdata/argocd")
}

func TestArgoCD_ValidatesValues(t *testing.T) {
	t.Parallel()
	for values, want := range map[string]string{
		"sync: {ignoreFields: [metadata.finalizers]}":       "requires spec.roles[*].jwtTokens",
		"sync: {ignoreFields: ['spec.roles[*].jwtTokens']}": "requires metadata.finalizers",
		"sync: {mode: revert, ignoreFields: []}":            "<nil>",
		"scaffolding: {mode: always}":                       "OnAnnotation",
		"project: {sourceRepo: []}":                         "sourceRepo",
	} {
		_, err := helmTemplate(t, "argocd", values)
		expect(t, err, want)
	}
}

func TestArgoCD_RBACOutlivesTheExtension(t *testing.T) {
	t.Parallel()
	rendered := argoChart(t, "scaffolding: {mode: Never}")
	expect(t, rendered, `["get","update","patch","delete"]`)
	for object := range strings.Lines(rendered) {
		if !strings.Contains(object, "rbac.authorization") {
			continue
		}
		expect(t, object, `"helm.sh/resource-policy":"keep"`, "Prune=false,Delete=false")
		if strings.Contains(object, `"create"`) || (strings.Contains(object, "ClusterRole") && strings.Contains(object, `"patch"`)) {
			t.Errorf("too many permissions: %s", object)
		}
	}
}

func TestArgoCD_PrivilegedConfigFailsClosed(t *testing.T) {
	t.Parallel()
	r, input := newRenderer(t), argoChart(t, "")+argoTenant("a", "g", "enabled", "true")
	expect(t, renderTree(t, r, input)[0].Err, "tenant-operator-config")
	for config, want := range map[string]string{
		"null":                               "must set spec.accessControl.privileged",
		"{}":                                 "must set spec.accessControl.privileged",
		"{privileged: null}":                 "must set spec.accessControl.privileged",
		"{privileged: {namespaces: null}}":   "namespaces must be a list",
		"{privileged: {groups: admins}}":     "groups must be a list",
		"{privileged: {namespaces: [null]}}": "only non-empty strings",
		"{privileged: {namespaces: ['(']}}":  "mustRegexMatch",
	} {
		expect(t, renderTree(t, r, input+argoConfig(config))[0].Err, want)
	}
}

func TestArgoCD_InvalidTenantFailsAlone(t *testing.T) {
	t.Parallel()
	r, input := newRenderer(t), argoChart(t, argoAlways)+argoConfig("{privileged: {}}")+argoTenant("a", "g", "enabled", "true")
	named := func(name string) string { return argoTenant(name, "g", "enabled", "true") }
	set := func(key, value string) string { return argoTenant("b", "g", key, value) }
	resource := func(item string) string { return set("cluster-resource-whitelist", "["+item+"]") }
	window := func(field string) string {
		return set("sync-windows", `[{"kind": "deny", "schedule": "* * * * *", "duration": "1h", "clusters": ["*"], `+field+"}]")
	}
	for tenant, want := range map[string]string{
		named("default"):                           "reserved",
		named("b.c"):                               "not a DNS label",
		named(strings.Repeat("b", 253)):            "not a DNS label",
		set("on-delete-purge", "True"):             `exactly "true" or "false", got "True"`,
		set("source-repos", ""):                    "must be a JSON list",
		set("source-repos", "null"):                "must be a JSON list",
		set("source-repos", "[]\n---\n\u0085\x7f"): "must be a JSON list",
		set("source-repos", "[null]"):              "source-repos[0] must be",
		set("source-repos", `["!*"]`):              "use an empty list",
		resource(`"Secret"`):                       "must be an object",
		resource(`{"kind": "Secret"}`):             ".group must be",
		resource(`{"group": "", "kind": "pods"}`):  ".kind must be",
		resource(`{"group": "", "Kind": "Pod"}`):   `unknown field "Kind"`,
		window(`"kind": "Deny"`):                   "allow or deny",
		window(`"schedule": "daily"`):              "five cron fields",
		window(`"duration": "1d"`):                 "a duration",
		window(`"timeZone": 1`):                    "a time zone",
		window(`"manualSync": "true"`):             "a boolean",
		window(`"clusters": "*"`):                  "must be a list",
		window(`"clusters": [1]`):                  "names or patterns",
		window(`"clusters": []`):                   "must select",
		window(`"cluster": []`):                    "unknown field",
		set("sync-window", "[]"):                   "unknown annotation argocd.zaentrum.io/sync-window; use cluster-resource-blacklist,",
		set("unknown", ""):                         "unknown annotation argocd.zaentrum.io/unknown",
	} {
		results := renderTree(t, r, input+tenant)
		check(t, results[0].Err)
		if len(results[1].Objects)+len(results[2].Objects) != 1 {
			t.Errorf("want only the valid tenant's project with %s", tenant)
		}
		expect(t, []error{results[1].Err, results[2].Err}, want)
	}
}

func TestArgoCD_UnknownAnnotation(t *testing.T) {
	t.Parallel()
	const shared = "annotationPrefix: example.org\n"
	r := newRenderer(t)
	for name, tc := range map[string]struct{ values, annotations, want string }{
		"misspelled":         {"", `argocd.zaentrum.io/enabled: "true", argocd.zaentrum.io/sync-window: "[]"`, "fails"},
		"not opted in":       {"", `argocd.zaentrum.io/sync-window: "[]"`, "has no child"},
		"another prefix":     {"", `argocd.zaentrum.io/enabled: "true", argocd.zaentrum.io.example.org/owner: a`, "renders"},
		"shared prefix":      {shared, `example.org/enabled: "true", example.org/owner: a`, "warns"},
		"listed as foreign":  {shared + "foreignAnnotations: [owner]", `example.org/enabled: "true", example.org/owner: a`, "renders"},
		"nothing is foreign": {shared + "foreignAnnotations: []", `example.org/enabled: "true", example.org/owner: a`, "fails"},
	} {
		tenant := fmt.Sprintf(`{apiVersion: tenantoperator.stakater.com/v1beta3, kind: Tenant,
 metadata: {name: a, annotations: {%s}}, spec: {accessControl: {owners: {groups: [g]}}}}`, tc.annotations)
		results := renderTree(t, r, argoChart(t, tc.values)+argoConfig("{privileged: {}}")+tenant)
		check(t, results[0].Err)

		got := "renders"
		switch {
		case len(results) == 1:
			got = "has no child"
		case results[1].Err != nil:
			expect(t, results[1].Err, "unknown annotation")
			got = "fails"
		case strings.Contains(toJSON(t, results[0].Objects[0].Tree), "unknown annotation example.org/owner is ignored"):
			got = "warns"
		}
		if got != tc.want {
			t.Errorf("%s: the tenant %s, want that it %s", name, got, tc.want)
		}
	}
}

func BenchmarkArgoCD_Render(b *testing.B) {
	for _, tenants := range []int{100, 1000} {
		b.Run(fmt.Sprintf("%dx%d", tenants, 8*tenants), func(b *testing.B) {
			var input strings.Builder
			input.WriteString(argoChart(b, "") + argoConfig("{privileged: {namespaces: [^kube-, ^openshift-, ^default$], groups: [admins]}}"))
			for i := range tenants {
				name := fmt.Sprint("t", i)
				input.WriteString(argoTenant(name, "g", "enabled", "true"))
				for j := range 8 {
					input.WriteString(argoNamespace(fmt.Sprint(name, "-", j), name))
				}
			}
			r := newRenderer(b)
			for b.Loop() {
				check(b, renderTree(b, r, input.String())[tenants].Err)
			}
		})
	}
}
