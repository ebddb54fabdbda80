package service_test

import (
	"context"
	"os"
	"slices"
	"strings"
	"testing"

	authorizationv1 "k8s.io/api/authorization/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/internal/test/wait"
)

const exampleRole = "zae-postgres"

// bindController replaces the controller's ClusterRoleBinding.
func (f *fixture) bindController(role string) {
	ctx := context.Background()
	binding := &rbacv1.ClusterRoleBinding{}
	f.must(server.admin.Get(ctx, client.ObjectKey{Name: "zae-services"}, binding))
	f.must(server.admin.Delete(ctx, binding))

	binding.ResourceVersion = ""
	binding.RoleRef.Name = role
	f.must(server.admin.Create(ctx, binding))
	f.waitAllowed("delete", "nodes", role == "cluster-admin")
	f.waitAllowed("get", "nodes", true)
}

// waitAllowed waits for the API server's authorizer, which reads roles from a cache.
func (f *fixture) waitAllowed(verb, resource string, want bool) {
	attributes := &authorizationv1.ResourceAttributes{Namespace: f.namespace, Verb: verb, Resource: resource}
	wait.For(f, func() error {
		review := &authorizationv1.SubjectAccessReview{}
		review.Spec = authorizationv1.SubjectAccessReviewSpec{User: serviceAccount, ResourceAttributes: attributes}
		f.must(server.admin.Create(context.Background(), review))
		return wait.Equal(verb+" "+resource, review.Status.Allowed, want)
	})
}

// applyExampleRoles applies the example, with its RoleBinding in the fixture's namespace.
func (f *fixture) applyExampleRoles() {
	manifests, err := os.ReadFile(root + "examples/services/rbac.yaml")
	f.must(err)
	for document := range strings.SplitSeq(string(manifests), "\n---\n") {
		u := &unstructured.Unstructured{}
		f.must(yaml.Unmarshal([]byte(document), u))
		u.SetNamespace(f.namespace)
		object := client.ApplyConfigurationFromUnstructured(u)
		f.must(server.admin.Apply(context.Background(), object, client.FieldOwner("test"), client.ForceOwnership))
	}
	f.waitAllowed("create", "secrets", true)
}

// startWithExampleRoles runs the controller without cluster-admin, beside a stand-in for the user's CloudNativePG.
func startWithExampleRoles(t *testing.T) *fixture {
	const deployment = "Deployment/their-operator"
	var f *fixture
	t.Cleanup(func() { // runs after the services are deleted and the controller has stopped
		if f != nil {
			f.delete(deployment)
			f.bindController("cluster-admin")
		}
	})

	f = newCluster(t)
	f.create(deployment, "metadata: {labels: {app.kubernetes.io/name: cloudnative-pg}}, "+workloadSpec)
	f.applyExampleRoles()
	f.bindController(exampleRole)
	f.start(nil)
	return f
}

func TestExampleRoles(t *testing.T) {
	f := startWithExampleRoles(t)
	f.provision(db, "managed: {consumersOnly: true}")
	f.checkExists(true, "Cluster/main", "NetworkPolicy/zaentrum-postgres-main", "Secret/main-postgres-connection")

	t.Run("a service that needs more installs nothing", func(t *testing.T) {
		f := f.in(t)
		f.applyExampleRoles()
		audit := f.audit()
		f.create("redis/cache", "")
		f.create("meilisearch/search", "")
		f.waitMessage("redis/cache", "InstallFailed", "permission to create/update/patch/delete customresourcedefinitions")
		f.waitMessage("meilisearch/search", "Forbidden", "permission to create/update/patch/delete deployments.apps")
		f.remove("redis/cache")
		f.remove("meilisearch/search")

		requests, _ := audit()
		bookkeeping := []string{"events", "selfsubjectaccessreviews", "capabilities"}
		for _, r := range requests {
			if r.Verb == "create" && !slices.Contains(bookkeeping, r.ObjectRef.Resource) {
				t.Errorf("the controller tried to create %+v", r.ObjectRef)
			}
		}
	})

	t.Run("another namespace waits for its RoleBinding", func(t *testing.T) {
		f := f.in(t)
		f.create(db, "")
		f.create("postgres/unwanted", "")
		f.waitMessage(db, "Forbidden", "clusters.postgresql.cnpg.io, list pods, list persistentvolumeclaims in namespace "+f.namespace)
		f.checkExists(false, "Cluster/main")
		f.wait("postgres/unwanted", "Forbidden")
		f.remove("postgres/unwanted")

		f.applyExampleRoles()
		f.update(db, "managed: {storage: 2Gi}", "Ready")
	})

	// Without a permission that the cache needs, the controller can only report it.
	role := &rbacv1.ClusterRole{}
	f.must(server.admin.Get(t.Context(), client.ObjectKey{Name: exampleRole}, role))
	role.Rules = slices.DeleteFunc(role.Rules, func(r rbacv1.PolicyRule) bool { return slices.Contains(r.Resources, "secrets") })
	f.must(server.admin.Update(t.Context(), role))
	f.waitAllowed("watch", "secrets", false)
	f.start(nil)
	f.waitMessage(db, "Forbidden", "secrets in all namespaces")

	f.applyExampleRoles()
	f.update(db, "managed: {storage: 2Gi}", "Ready")
}
