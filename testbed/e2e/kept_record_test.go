package e2e

import (
	"net/http"
	"path/filepath"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

const recordPrefix = "zaentrum-addon-record."

// waitExcluded waits until an addon refuses the admin, whose only role is zaentrum-admin.
func (h *harness) waitExcluded(addon string) {
	h.Helper()
	token := h.token("admin", "zae")
	wait.For(h, addon+" refuses a user without its role", func() error {
		r, err := h.tryRequest(http.DefaultClient, token, http.MethodGet, "/api/portal/apps/"+addon+"/healthz", "")
		if err != nil {
			return err
		}
		return wait.Equal(r.status, http.StatusForbidden)
	})
}

func (h *harness) removeAndWait(addon string, flags ...string) {
	h.Helper()
	h.zae(0, append([]string{"addon", "remove", addon, "--yes"}, flags...)...)
	wait.For(h, "the objects of "+addon+" are deleted", func() error {
		return wait.Len(h.list("deploy,service,secret,sa", "app.kubernetes.io/managed-by=zaentrum-operator,app.kubernetes.io/instance="+addon), 0)
	})
}

func TestReinstall_StartsFromTheLastDeployedState(t *testing.T) {
	h := dayTwo{newHarnessWith(t, options{apps: true, services: true})}
	h.startServices()
	h.must(h.StartFakePostgresOperator(t.Context()))
	h.login()

	t.Log("a Secret that was kept once does not revive its access")
	blog := filepath.Join(t.TempDir(), "blog")
	h.run(0, "init blog --dir "+blog)
	add := "add " + blog + " --yes --wait"
	h.run(0, add+" --access public")
	h.removeAndWait("blog", "--keep-values")
	h.run(0, add, "inherits the removed addon's access")
	h.run(0, "upgrade blog --role staff --yes --wait")
	h.removeAndWait("blog")
	h.run(0, add)
	h.waitExcluded("blog")

	t.Log("a database alone keeps the version, the values and the access")
	crm := filepath.Join(t.TempDir(), "crm")
	h.run(0, "init crm --image registry.invalid/crm:1.0.0 --postgres --dir "+crm)
	add = "add " + crm + " --create-services --yes --wait"
	h.run(0, add+" --role zaentrum-admin")
	databaseUID := func() string { return h.kubectl("get", clusterResource+"/crm", "-o", "jsonpath={.metadata.uid}") }
	original := databaseUID()
	h.run(0, "upgrade crm --set image.tag=2.0.0 --role board --yes --wait")
	for _, flag := range []string{"--keep-data=false", "--keep-data"} {
		h.removeAndWait("crm", flag)
		h.run(0, "add "+crm+" --create-services --reset-values --dry-run", "downgraded from 2.0.0 to 1.0.0")
		h.run(0, add)
		h.waitField("deploy/crm", ".spec.template.spec.containers[0].image", "registry.invalid/crm:2.0.0")
		if databaseUID() != original {
			t.Error("the database was replaced")
		}
		h.waitExcluded("crm")
	}

	t.Log("so does a database that outlives its service")
	h.removeAndWait("crm")
	h.zae(0, "service", "update", "postgres/crm", "--deletion-policy", "Retain", "--yes")
	h.kubectl("delete", "postgrescluster/crm")
	h.waitField("configmap/"+recordPrefix+"crm", ".metadata.ownerReferences[*].uid", original) // the garbage collector has run
	h.zae(0, "service", "create", "postgres/crm", "--adopt", "crm", "--yes", "--wait")
	h.run(0, add)
	h.waitField("deploy/crm", ".spec.template.spec.containers[0].image", "registry.invalid/crm:2.0.0")
	h.waitExcluded("crm")

	t.Log("the record is deleted with the database")
	h.run(0, "remove crm --yes", "zae addon add ./DIRECTORY --name crm")
	h.kubectl("delete", "postgrescluster/crm")
	h.kubectl("delete", clusterResource+"/crm")
	h.waitField("configmap/"+recordPrefix+"crm", ".metadata.name", "")
}
