package template

import (
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/test/wait"
)

// tenantProject renders a project that is named after its instance, with a destination for each name.
const tenantProject = `{apiVersion: argoproj.io/v1alpha1, kind: AppProject,
  metadata: {name: {{ .instance.name }}, annotations: {templates.zaentrum.io/grant: "true", templates.zaentrum.io/deletion-policy: Orphan}},
  spec: {destinations: [{{ range .parameters.names }}{namespace: {{ . }} }, {{ end }}], roles: [{name: owner, groups: [crew]}]}}`

func (f *fixture) awaitProjectNamespaces(project, want string) {
	f.Helper()
	wait.For(f, func() error {
		var namespaces []any
		for _, destination := range object.Items(f.field(projectKind, project, "spec", "destinations")) {
			namespaces = append(namespaces, destination["namespace"])
		}
		return wait.Equal("the destinations of "+project, namespaces, want)
	})
}

func TestOrphanedProject_LosesWhatAnotherTenantGets(t *testing.T) {
	f, _ := newDataFixture(t)
	f.useProjects()
	var refuses atomic.Bool
	f.intercept(func(r *http.Request, next http.RoundTripper) (*http.Response, error) {
		if refuses.Load() && r.Method == http.MethodPatch && strings.HasSuffix(r.URL.Path, "/appprojects/ann") {
			return &http.Response{StatusCode: http.StatusInternalServerError, Body: http.NoBody, Request: r}, nil
		}
		return next.RoundTrip(r)
	})
	f.apply("{apiVersion: argoproj.io/v1alpha1, kind: AppProject, metadata: {name: foreign}, spec: {destinations: [{namespace: shop}]}}")
	f.template("child", tenantProject, `ignoreFields: ["spec.roles[*].jwtTokens"]`)
	f.template("x", childPerEntry)
	f.instance("x", literal("ann.blog.mail.shop", "bob.mail"))
	f.start()
	f.await("ann", "Ready")
	f.await("bob", "Ready")
	f.must(f.patch(projectKind, "ann", "spec: {roles: [{name: owner, groups: [crew], jwtTokens: [{iat: 1}]}]}"))
	uid := f.field(projectKind, "ann", "metadata", "uid")

	t.Log("it is orphaned after the other tenant has got a namespace")
	f.instance("x", literal("bob.mail"))
	f.awaitGone(instanceKind, "ann")
	f.awaitProjectNamespaces("ann", "[blog shop]")

	t.Log("it is orphaned before, and the first update fails")
	f.contains(f.plan(instanceManifest("x", "bob.mail.shop")), "update AppProject/"+f.ns+"/ann destinations")
	refuses.Store(true)
	f.instance("x", literal("bob.mail.shop"))
	f.equal(f.await("bob", "access remains in AppProject/"+f.ns+"/ann").AccessRemains, true)
	refuses.Store(false)
	f.awaitProjectNamespaces("ann", "[blog]")
	f.awaitProjectNamespaces("bob", "[mail shop]")
	f.awaitProjectNamespaces("foreign", "[shop]")
	f.awaitField(nil, instanceKind, "bob", "status", "accessRemains")

	f.instance("x", literal("ann.blog.shop", "bob.mail"))
	f.awaitProjectNamespaces("ann", "[blog shop]")
	f.awaitField("[map[groups:[crew] jwtTokens:[map[iat:1]] name:owner]]", projectKind, "ann", "spec", "roles")
	f.equal(f.field(projectKind, "ann", "metadata", "uid"), uid)
}
