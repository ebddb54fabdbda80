package portal_test

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"os"
	"path"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/discovery"
	coordinationv1client "k8s.io/client-go/kubernetes/typed/coordination/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/test/clustertest"
	"zaentrum.io/zae/internal/test/tier"
)

// permissionsOf flattens rules into strings of the form "verb resource.group [name]".
func permissionsOf(rules []rbacv1.PolicyRule) map[string]bool {
	out := map[string]bool{}
	for _, a := range clustertest.Permissions(rules) {
		out[permission(a.Verb, a.Group, path.Join(a.Resource, a.Subresource), a.Name)] = true
	}
	return out
}

func permission(verb, group, resource, name string) string {
	return strings.TrimSpace(verb + " " + strings.Trim(resource+"."+group, ".") + " " + name)
}

// This runs an access review for every verb on every resource that the API server serves.
func TestRole_EffectivePermissions(t *testing.T) {
	tier.Slow(t) // not parallel, because the services tests grant the same user a ClusterRole
	b := newFixture(t)
	shipped := permissionsOf(shippedRole(t))
	want := maps.Clone(shipped)
	// Every authenticated user can review their own access.
	for _, resource := range []string{"selfsubjectaccessreviews", "selfsubjectrulesreviews"} {
		want[permission("create", "authorization.k8s.io", resource, "")] = true
	}
	want[permission("create", "authentication.k8s.io", "selfsubjectreviews", "")] = true
	names := map[string]bool{"": true}
	for _, r := range shippedRole(t) {
		for _, name := range r.ResourceNames {
			names[name] = true
		}
	}
	scheme, err := portal.Scheme()
	b.must(err)
	config := rest.CopyConfig(server.limited)
	config.QPS = -1
	limited, err := client.New(config, client.Options{Scheme: scheme, Mapper: server.mapper})
	b.must(err)
	found, err := discovery.NewDiscoveryClientForConfig(config)
	b.must(err)
	_, lists, err := found.ServerGroupsAndResources()
	b.must(err)
	// The test cluster has no metrics-server.
	lists = append(lists, &metav1.APIResourceList{GroupVersion: "metrics.k8s.io/v1beta1", APIResources: []metav1.APIResource{{Name: "pods"}, {Name: "nodes"}}})
	asked, got := 0, map[string]bool{}
	for _, list := range lists {
		group, _, _ := strings.Cut(list.GroupVersion, "/")
		if list.GroupVersion == "v1" {
			group = ""
		}
		for _, resource := range list.APIResources {
			kind, sub, _ := strings.Cut(resource.Name, "/")
			for _, verb := range []string{"get", "list", "watch", "create", "update", "patch", "delete", "deletecollection", "impersonate", "bind", "escalate"} {
				for name := range names {
					review := &authorizationv1.SelfSubjectAccessReview{Spec: authorizationv1.SelfSubjectAccessReviewSpec{
						ResourceAttributes: &authorizationv1.ResourceAttributes{Namespace: b.namespace, Verb: verb, Group: group, Resource: kind, Subresource: sub, Name: name},
					}}
					b.must(limited.Create(t.Context(), review))
					asked++
					// A permission without resourceNames covers every name.
					if review.Status.Allowed && (name == "" || (!got[permission(verb, group, resource.Name, "")] && !want[permission(verb, group, resource.Name, "")])) {
						got[permission(verb, group, resource.Name, name)] = true
					}
				}
			}
		}
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("effective permissions differ from the Role: %s", diff)
	}
	t.Logf("reviewed %d permissions", asked)
}

func TestRole_NoAccessToSecretData(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	name := "zaentrum-addon-example-values-abc"
	labels := map[string]string{v1alpha1.LabelAddon: "example"}
	b.must(b.cluster.Create(t.Context(), &corev1.Secret{
		Namespace: b.namespace, Name: name, Labels: labels, Data: map[string][]byte{"database.url": []byte(canary)},
	}))
	b.must(b.cluster.Create(t.Context(), &corev1.ConfigMap{
		Namespace: b.namespace, Name: name, Labels: labels, Data: map[string]string{"database.url": canary},
	}))
	transport, err := rest.TransportFor(server.limited)
	b.must(err)
	object := func(kind string) string {
		return `{"apiVersion":"v1","kind":"` + kind + `","metadata":{"name":"` + name + `"}}`
	}
	for _, tc := range []struct {
		method, path, body, media, accept string
	}{
		{"GET", "/NAME", "", "", ""},
		{"GET", "/NAME", "", "", "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1"},
		{"GET", "/NAME", "", "", "application/json;as=Table;g=meta.k8s.io;v=v1;includeObject=Object"},
		{"GET", "", "", "", ""},
		{"GET", "?limit=1", "", "", "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1"},
		{"GET", "?labelSelector=zaentrum.io/addon%3Dexample", "", "", ""},
		{"GET", "?fieldSelector=metadata.name%3DNAME", "", "", ""},
		{"GET", "?watch=true&timeoutSeconds=1", "", "", ""},
		{"GET", "?watch=true&timeoutSeconds=1&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true", "", "", ""},
		{"HEAD", "/NAME", "", "", ""},
		{"PUT", "/NAME", "OBJECT", "application/json", ""},
		{"PUT", "/NAME?dryRun=All", "OBJECT", "application/json", ""},
		{"PUT", "/another", `{"apiVersion":"v1","kind":"KIND","metadata":{"name":"another"}}`, "application/json", ""},
		{"PATCH", "/NAME", `{"metadata":{"labels":{"a":"b"}}}`, "application/merge-patch+json", ""},
		{"PATCH", "/NAME?dryRun=All", `[{"op":"test","path":"/data/x","value":"y"}]`, "application/json-patch+json", ""},
		{"PATCH", "/NAME", `{}`, "application/strategic-merge-patch+json", ""},
		{"PATCH", "/NAME?fieldManager=x&force=true", "OBJECT", "application/apply-patch+yaml", ""},
		{"PATCH", "/another?fieldManager=x", `{"apiVersion":"v1","kind":"KIND","metadata":{"name":"another"}}`, "application/apply-patch+yaml", ""},
		{"DELETE", "/NAME", "", "", ""},
		{"DELETE", "/NAME?dryRun=All", "", "", ""},
		{"DELETE", "", "", "", ""},
		{"POST", "", "OBJECT", "application/json", ""},
	} {
		for resource, kind := range map[string]string{"secrets": "Secret", "configmaps": "ConfigMap"} {
			for _, base := range []string{"/api/v1/namespaces/" + b.namespace + "/", "/api/v1/namespaces/kube-system/", "/api/v1/"} {
				if base == "/api/v1/" && (tc.method != "GET" || strings.HasPrefix(tc.path, "/")) {
					continue
				}
				fill := strings.NewReplacer("NAME", name, "KIND", kind, "OBJECT", object(kind))
				r, err := http.NewRequestWithContext(t.Context(), tc.method, strings.TrimSuffix(server.limited.Host, "/")+base+resource+fill.Replace(tc.path), strings.NewReader(fill.Replace(tc.body)))
				b.must(err)
				if tc.media != "" {
					r.Header.Set("Content-Type", tc.media)
				}
				if tc.accept != "" {
					r.Header.Set("Accept", tc.accept)
				}
				response, err := transport.RoundTrip(r)
				b.must(err)
				raw, err := io.ReadAll(response.Body)
				b.must(errors.Join(err, response.Body.Close()))
				want := http.StatusForbidden
				if tc.method == "POST" && strings.Contains(base, b.namespace) {
					want = http.StatusConflict // reveals only that the object exists
				}
				if (tc.method == "GET" || tc.method == "HEAD") && tc.path == "/NAME" && resource == "configmaps" && strings.Contains(base, b.namespace) {
					continue // allowed, for the values of earlier revisions
				}
				if response.StatusCode != want || bytes.Contains(raw, []byte(canary)) || bytes.Contains(raw, []byte("YzRuYXJ5")) {
					t.Errorf("%s %s: %d %s", tc.method, r.URL.Path, response.StatusCode, raw)
				}
			}
		}
	}
}

// An addon's full lifecycle on an elected replica must use every permission in the Role, and no others.
func TestRole_EveryPermissionIsUsed(t *testing.T) {
	t.Parallel()
	app := newPrimary(t, `{"service":"example"}`)
	var withLogs *portal.Options
	b, _ := newLogsFixture(t, func(o *portal.Options) { withLogs = o })
	b = b.replica(resolving(map[string]*primary{"example": app}), b.withMetricsAPI, func(o *portal.Options) {
		o.Pods = withLogs.Pods
		o.DirectProxy = true
		o.Apps.Scheme, o.Apps.Domain, o.Apps.Issuer = "https", appsDomain, appsIssuer
		o.Election = &portal.Election{
			Leases:   coordinationv1client.NewForConfigOrDie(configOver(b.transport)),
			Identity: "one", Lease: time.Minute, Renew: 40 * time.Second, Retry: 100 * time.Millisecond,
		}
	})
	var mu sync.Mutex
	used := map[string]bool{}
	b.transport.intercept(func(r *http.Request) *http.Response {
		mu.Lock()
		defer mu.Unlock()
		used[permissionFor(r)] = true
		if strings.HasPrefix(permissionFor(r), "watch zaentrumaddonpreviews") {
			return failure(http.StatusInternalServerError, "InternalError") // no operator would answer
		}
		if !strings.HasPrefix(permissionFor(r), "watch zaentrumaddons") && r.URL.Query().Has("sendInitialEvents") {
			return failure(http.StatusUnprocessableEntity, "Invalid") // as on a cluster without streaming lists
		}
		return nil
	})
	b.do("GET", apitype.PathAddons, nil) // before the watch starts
	b.do("GET", apitype.PathCheck, nil)
	stop := b.run()
	var out apitype.WriteAnswer
	create := `{"chart":"` + exampleRef + `:1.2.0","secretValues":{"database.url":"` + canary + `"}}`
	b.expect("POST", apitype.PathAddonCharts, create, 202, &out)
	b.setStatus("example", planned)
	b.expect("POST", chartPath("example")+"/install", nil, 202, &out)
	b.setStatus("example", running)
	b.eventually("the addon is registered", func() error {
		if r := b.do("GET", apiBase+"/x", nil); r.status == 404 {
			return fmt.Errorf("%s", r)
		}
		return nil
	})
	b.do("GET", apitype.PathAddons, nil)
	b.do("GET", apitype.PathCheck, nil)
	b.do("GET", chartPath("example")+"/event-log", nil)
	b.createPod("example-1", b.createReplicaSet(b.addon("example"), "example"), runningContainer("app"))
	b.do("GET", chartPath("example")+"/logs", nil)
	b.runPods()
	b.do("GET", chartPath("example")+"?usage=true", nil)
	for _, name := range []string{"one", "two"} { // the first creates the ConfigMap
		b.createDegraded(name)
		b.eventually(name+" is a problem", func() error { return b.bodyContains(apitype.PathProblems, "addon-degraded/"+name) })
		b.silence("addon-degraded/" + name)
	}
	b.readStoredValues("example")
	b.uploadChart("example")
	interrupted := `{"metadata":{"annotations":{"` + v1alpha1.AnnotationAutoUpdateStatus + `":"{\"last\":{\"outcome\":\"Started\"}}"}}}`
	b.must(b.cluster.Patch(t.Context(), b.addon("example"), client.RawPatch(types.MergePatchType, []byte(interrupted))))
	b.eventually("the interrupted update is an event", func() error {
		if r := b.do("GET", chartPath("example")+"/event-log", nil); !bytes.Contains(r.body, []byte("AutoUpdateInterrupted")) {
			return fmt.Errorf("%s", r)
		}
		return nil
	})
	b.expect("PATCH", chartPath("example"), `{"suspend":true}`, 202, &out)
	b.do("POST", apitype.PathPreviews, `{"name":"example","patch":{}}`)
	b.useBackupTasks()
	b.expect("PATCH", apitype.PathUsers+"/admin", `{"name":"admin"}`, 200, &apitype.User{})
	var deleted apitype.DeleteAnswer
	b.expect("DELETE", chartPath("example")+"?keepValues=true", nil, 200, &deleted)
	b.eventually("all permissions are used", func() error {
		mu.Lock()
		defer mu.Unlock()
		for _, perm := range slices.Sorted(maps.Keys(permissionsOf(shippedRole(t)))) {
			if !used[perm] {
				return fmt.Errorf("%s is not used", perm)
			}
		}
		return nil
	})
	stop()
	shipped := permissionsOf(slices.Concat(shippedRole(t), b.rulesIn("api-services.yaml"), b.rulesIn("api-templates.yaml")))
	mu.Lock()
	defer mu.Unlock()
	for perm := range used {
		if !shipped[perm] && !strings.Contains(perm, "selfsubjectaccessreviews") {
			t.Errorf("%s is used, and in no Role", perm)
		}
	}
}

// rulesIn returns the rules of every Role and ClusterRole in a shipped manifest.
func (b *fixture) rulesIn(file string) (rules []rbacv1.PolicyRule) {
	raw, err := os.ReadFile("../../deploy/" + file)
	b.must(err)
	for document := range strings.SplitSeq(string(raw), "\n---\n") {
		var role rbacv1.Role
		b.must(yaml.Unmarshal([]byte(document), &role))
		rules = append(rules, role.Rules...)
	}
	return rules
}

// permissionFor returns the permission that a request needs.
func permissionFor(r *http.Request) string {
	parts := strings.Split(strings.Trim(r.URL.Path, "/"), "/")
	group := ""
	if parts[0] == "apis" {
		group, parts = parts[1], parts[1:]
	}
	parts = parts[2:] // api or the group, and the version
	if parts[0] == "namespaces" && len(parts) > 2 {
		parts = parts[2:]
	}
	verb := map[string]string{"POST": "create", "PUT": "update", "PATCH": "patch", "DELETE": "delete"}[r.Method]
	switch {
	case r.URL.Query().Get("watch") != "" && r.URL.Query().Get("watch") != "false":
		verb = "watch"
	case r.Method == "GET" && len(parts) > 1:
		verb = "get"
	case r.Method == "GET":
		verb = "list"
	case r.Method == "DELETE" && len(parts) == 1:
		verb = "deletecollection"
	}
	resource := parts[0]
	if len(parts) > 2 {
		resource += "/" + parts[2]
	}
	name := ""
	scopedByName := group == "coordination.k8s.io" || (resource == "configmaps" && verb != "get")
	if scopedByName && len(parts) > 1 {
		name = parts[1]
	} else if scopedByName {
		name = strings.TrimPrefix(r.URL.Query().Get("fieldSelector"), "metadata.name=")
	}
	return permission(verb, group, resource, name)
}

func TestRole_MissingPermissionIsReported(t *testing.T) {
	t.Parallel()
	var ahead time.Duration
	var mu sync.Mutex
	b := newFixture(t, func(o *portal.Options) {
		o.Now = func() time.Time {
			mu.Lock()
			defer mu.Unlock()
			return time.Now().Add(ahead)
		}
	})
	// The clock may advance past the default token's expiry.
	b.token = b.issuer.token(map[string]any{"exp": time.Now().Add(1000 * time.Hour).Unix()})
	for without := range permissionsOf(shippedRole(t)) {
		if !strings.Contains(without, "zaentrumaddons") && !strings.Contains(without, "secrets") { // not needed to manage chart addons
			continue
		}
		var rules []rbacv1.PolicyRule
		for _, r := range shippedRole(t) {
			for _, verb := range r.Verbs {
				one := r
				one.Verbs = []string{verb}
				if !permissionsOf([]rbacv1.PolicyRule{one})[without] {
					rules = append(rules, one)
				}
			}
		}
		b.setRole(rules)
		verb, resource, _ := strings.Cut(without, " ")
		resource, _, _ = strings.Cut(resource, ".")
		b.eventually("the loss of "+without+" is reported", func() error {
			mu.Lock()
			ahead += time.Minute // expire the cached result
			mu.Unlock()
			var out apitype.Availability
			b.expect("GET", apitype.PathAddonCharts, nil, 200, &out)
			if want := "portal-api's Role does not allow it to " + verb + " " + resource + " in namespace " + b.namespace; out.Available || out.Note != want {
				return fmt.Errorf("%+v, want %s", out, want)
			}
			return nil
		})
	}
}
