package install

import (
	"errors"
	"path/filepath"
	"strings"
	"testing"

	"helm.sh/helm/v3/pkg/action"
	"helm.sh/helm/v3/pkg/kube"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/helmrelease"
	"zaentrum.io/zae/internal/test/wait"
	"zaentrum.io/zae/internal/values"
)

// asOwner returns the cluster as a user who has only the roles of grantInTeam.
func (c *testCluster) asOwner() *testCluster {
	config, err := clientcmd.LoadFromFile(c.kubeconfig)
	c.must(err)
	config.AuthInfos["u"].Impersonate = "owner"
	owner := *c
	owner.kubeconfig = filepath.Join(c.TempDir(), "kubeconfig")
	c.must(clientcmd.WriteToFile(*config, owner.kubeconfig))
	return &owner
}

// grantInTeam binds a ClusterRole, and waits until the owner may list a resource.
func (c *testCluster) grantInTeam(role, resource string) {
	c.must(c.kube.Create(c.Context(), decode[rbacv1.RoleBinding](c.T, "metadata: {namespace: team, generateName: owner-}, "+
		"subjects: [{kind: User, name: owner}], roleRef: {kind: ClusterRole, name: '"+role+"'}")))
	c.awaitGrant("namespace: team, verb: list, resource: " + resource)
}

func (c *testCluster) awaitGrant(attributes string) {
	wait.For(c, func() error {
		review := decode[authorizationv1.SubjectAccessReview](c.T,
			"spec: {user: owner, resourceAttributes: {"+attributes+"}}")
		c.must(c.kube.Create(c.Context(), review))
		if !review.Status.Allowed {
			return errors.New("the binding is not in effect")
		}
		return nil
	})
}

// checkNamespaceOwner needs zae's CRDs.
func (c *testCluster) checkNamespaceOwner(install string) {
	install += "-n team "
	owner := c.asOwner()
	c.must(c.kube.Create(c.Context(), namespaceObject("team").Unstructured()))

	c.Log("one message lists the missing reads, writes and grants")
	c.grantInTeam("system:aggregate-to-edit", "secrets")
	owner.run(NewInstall, install+"--set templates.enabled=true",
		"create,get,list,patch,watch zaentrums.zaentrum.io in team", "list pods.metrics.k8s.io in team",
		"create,get,patch roles.rbac.authorization.k8s.io in default", "set operator.apiServerEndpoints=false",
		"set templates.enabled=false", fixCRDs, "1 preflight check failed", hintAskAdmin)

	c.Log("the owner installs without reading the CRDs")
	c.grantInTeam("cluster-admin", "pods")
	owner.run(NewInstall, install+"--set operator.apiServerEndpoints=false", "only their fields were checked", "zae installed")
	owner.run(NewInstall, install+"--set podLabels.a=b", "zae upgraded")

	c.Log("zae continues after helm rollback")
	var helm action.Configuration
	c.must(helm.Init(kube.GetConfig(c.kubeconfig, "", "team"), "team", "secret", func(string, ...any) {}))
	c.must(action.NewRollback(&helm).Run(releaseName))
	owner.run(NewInstall, install, "zae unchanged")

	c.Log("a policy that refuses the next pod stops the upgrade")
	limit := decode[corev1.LimitRange](c.T, "metadata: {namespace: team, name: small}, spec: {limits: [{type: Pod, max: {memory: 1Mi}}]}")
	c.must(c.kube.Create(c.Context(), limit))
	wait.For(c, func() error {
		pod := decode[corev1.Pod](c.T, "metadata: {namespace: team, name: a}, spec: {containers: [{name: a, image: a}]}")
		if !apierrors.IsForbidden(c.kube.Create(c.Context(), pod, client.DryRunAll)) {
			return errors.New("the LimitRange is not in effect")
		}
		return nil
	})
	owner.run(NewInstall, install+"--set podLabels.a=b", "rejects the pods of zae-api", "maximum memory usage", "nothing was changed")
	owner.run(NewInstall, install+"--set podLabels.a=b --skip-pod-check", "zae upgraded")

	c.checkUninstallPermissions(install + "--skip-pod-check --set operator.apiServerEndpoints=true")
}

// checkUninstallPermissions needs an install command that creates a Role and a RoleBinding in default.
func (c *testCluster) checkUninstallPermissions(install string) {
	const roles = " roles.rbac.authorization.k8s.io in default"
	const bindings = " rolebindings.rbac.authorization.k8s.io in default"
	owner := c.asOwner()
	c.run(NewInstall, install, "zae upgraded")

	c.Log("one message lists the reads and deletions that an uninstall lacks")
	owner.run(NewUninstall, "-n team --yes --delete-crds", "delete,get"+roles, "delete,get"+bindings,
		"delete,get customresourcedefinitions", "list deployments.apps (cluster-wide)", "!in team", "nothing was deleted")

	c.Log("a reader gets a plan, but deletes nothing")
	c.grantOnEndpointsRole("get")
	owner.run(NewUninstall, "-n team --dry-run", "warning you lack", "Plan for team/zae", "!error:")
	owner.run(NewUninstall, "-n team --yes", "delete"+roles, "delete"+bindings, "nothing was deleted")
	c.run(NewInstall, install, "zae unchanged")

	c.Log("a role that names its objects suffices")
	c.grantOnEndpointsRole("delete")
	owner.run(NewUninstall, "-n team --yes", "zae uninstalled")
}

// grantOnEndpointsRole lets the owner use a verb on only the release's objects in default.
func (c *testCluster) grantOnEndpointsRole(verb string) {
	const name = "zae-operator-apiserver.team"
	metadata := "metadata: {namespace: default, name: " + verb + "}, "
	role := decode[rbacv1.Role](c.T, metadata+"rules: [{apiGroups: [rbac.authorization.k8s.io], "+
		"resources: [roles, rolebindings], resourceNames: ['"+name+"'], verbs: ["+verb+"]}]")
	binding := decode[rbacv1.RoleBinding](c.T, metadata+
		"subjects: [{kind: User, name: owner}], roleRef: {kind: Role, name: "+verb+"}")

	c.must(c.kube.Create(c.Context(), role))
	c.must(c.kube.Create(c.Context(), binding))
	c.awaitGrant("namespace: default, group: " + rbacv1.GroupName +
		", resource: roles, name: " + name + ", verb: " + verb)
}

func TestPreflight_PublishedCRDs(t *testing.T) {
	t.Parallel()
	for want, change := range map[string]func(schema map[string]any){
		"lacks v1alpha1.spec.route": func(schema map[string]any) {
			delete(object.Map(values.Lookup(schema, "properties.spec.properties")), "route")
		},
		"is not zae's": func(schema map[string]any) { schema["description"] = "The platform's." },
	} {
		p, out := newPreflight(t, "url: 'https://zae.invalid'")
		p.Stored = &helmrelease.Rendered{}
		crd, _ := p.desired.CRDs.Find(takeovers["crd"])
		published := crd.Clone().Unstructured()
		version := object.Items(values.Lookup(published.Object, "spec.versions"))[0]
		change(object.Map(values.Lookup(version, "schema.openAPIV3Schema")))
		p.publishedCRDs = []target{{crd, published, classify(crd, published, client.ObjectKey{Name: releaseName})}}

		if err := p.checkPublishedCRDs(t.Context()); err != nil || p.failures != 1 || !strings.Contains(out.String(), want) {
			t.Errorf("got %v and %q, want %q", err, out, want)
		}
	}
}
