package extensions_test

import (
	"testing"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
)

func TestVault_UninstallAfterAPruneReportsTheKeptSecrets(t *testing.T) {
	c := vaultCluster{newCluster(t), false}
	c.install(`{dataDeletionPolicy: Delete, eso: {enabled: false}}`)
	root := vaultRef(templatesv1.GroupVersion.String(), "TemplateInstance", home, vaultRelease)
	mark := client.RawPatch(types.MergePatchType, []byte(`{"metadata": {"labels": {"helm.toolkit.fluxcd.io/name": "vault"}}}`))
	check(t, c.admin.Patch(t.Context(), root, mark))
	check(t, c.admin.Delete(t.Context(), root))
	c.await(vaultRelease, "not found")

	expect(t, c.zaeExtension("uninstall vault --dry-run"), "secrets are kept, because instance zae-vault was pruned", "zae template list -n "+home)
	c.uninstall()
	if mounts := c.objects("SecretEngineMount"); len(mounts) != 3 {
		t.Errorf("%d mounts remain after the uninstall, want those of both tenants and the shared one", len(mounts))
	}
	c.deleteData()
}
