package install

import (
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/kube/manifest"
)

// checkConsequences needs an installation with services, the service postgres/main, and an addon.
func (c *testCluster) checkConsequences(install string, addon manifest.Object) {
	c.Log("plans name what controllers do in consequence, and what stays")
	c.must(c.kube.Status().Patch(c.Context(), addon.Unstructured(),
		client.RawPatch(types.MergePatchType, []byte(`{"status": {"route": {"mode": "Isolated", "publicPaths": ["/api"], "signInPaths": ["/api/admin"], "url": "https://notes.apps.invalid"}}}`))))
	c.create("apiVersion: v1, kind: Secret, metadata: {name: zae-people}")
	c.run(NewInstall, install+"--set addonBackups.repository=s3:https://s3.invalid/b,signIn.adminRole=ops",
		"ZaentrumAddon/zaentrum/notes: public paths: /api -> none", "first set spec.route", "!sign-in paths",
		"Access signIn.adminRole: default -> ops", "you lose access", "install cloudnative-pg", "used by zaentrum/postgres/main", "zae upgraded")
	c.run(NewInstall, install+"--dry-run --set addonBackups.repository=s3:https://s3.invalid/c",
		"set addonBackups.repository: s3:https://s3.invalid/b → s3:https://s3.invalid/c", "stay in the previous repository")
	c.run(NewInstall, install+"--set addonBackups.repository=s3:https://b.s3.invalid/", "must name the bucket in its path")
	c.run(NewUninstall, "--dry-run --details", "notes: https://notes.apps.invalid -> none", "scheduled backups of addons stop",
		"Secret/zaentrum/zae-people", "Kept 2 addons service zaentrum/postgres/main", "!sh.helm.release", "!no longer rendered")
	c.run(NewUninstall, "--dry-run -o json", `"subject": "Secret/zaentrum/zae-people"`, `"from": "https://notes.apps.invalid"`, `"kind": "backups"`)
	c.run(NewUninstall, "--dry-run --delete-services", "which may use the services")
	c.run(NewUninstall, "--dry-run --delete-services --delete-addons", "Data at risk deletes Cluster: main", "!1 PostgresCluster")
	protected := c.create("apiVersion: services.zaentrum.io/v1alpha1, kind: PostgresCluster, metadata: {name: safe}, spec: {deletionProtection: true}")
	c.run(NewUninstall, "--yes --delete-services --delete-addons", "error: service postgres/safe has deletion protection")
	c.must(c.kube.Delete(c.Context(), protected.Unstructured()))
}

func (c *testCluster) checkSecondInstallation(install string) {
	c.Log("a second installation keeps newer CRDs, and uses the first one's services controller")
	const spec = "/spec/versions/0/schema/openAPIV3Schema/properties/spec"
	id, second := takeovers["crd"], install+"-n other "
	crd, err := get(c.Context(), c.kube, id)
	c.must(err)
	patch := func(operations string) {
		c.must(c.kube.Patch(c.Context(), crd, client.RawPatch(types.JSONPatchType, []byte("["+operations+"]"))))
	}
	const version = `"path": "/metadata/annotations/zaentrum.io~1installed-version"`
	patch(`{"op": "test", "value": "1.2.3", ` + version + `}, {"op": "replace", "value": "1.3.0", ` + version + `},
		{"op": "add", "path": "` + spec + `/description", "value": "reworded"}`)
	c.run(NewInstall, second+"--dry-run --details", "is from zae 1.3.0 and is kept", "!update CustomResourceDefinition")

	patch(`{"op": "remove", ` + version + `}, {"op": "add", "path": "` + spec + `/properties/later", "value": {"type": "string"}}`)
	c.run(NewInstall, second+"--set services.enabled=true", "services.useExisting=true", "nothing was changed")
	c.run(NewInstall, second+"--details --set services.useExisting=true",
		"ignores v1alpha1.spec.later; it is also used by zae in namespace zaentrum", "add Role/other/zae-api-services", "zae installed")
	patch(`{"op": "test", "path": "` + spec + `/properties/later/type", "value": "string"}, {"op": "remove", "path": "` + spec + `/properties/suspend"}`)
	c.run(NewInstall, second, "lacks v1alpha1.spec.suspend, but updating it would drop v1alpha1.spec.later", "nothing was changed")
	patch(`{"op": "remove", "path": "` + spec + `/properties/later"}`)

	c.Log("a field that becomes schemaless loses nothing, as in an upgrade from the first release")
	patch(`{"op": "add", "path": "` + spec + `/properties/values", "value": {"type": "object", "properties": {"typed": {"type": "string"}}}}`)
	c.run(NewInstall, second, "update CustomResourceDefinition/"+id.Name, "zae upgraded")
}
