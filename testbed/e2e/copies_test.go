package e2e

import (
	"fmt"
	"maps"
	"net/http"
	"path/filepath"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

// tileTitles returns the titles on a user's home page, by addon.
func (h *harness) tileTitles(user string) map[string]string {
	h.Helper()
	titles := map[string]string{}
	tiles, _ := h.api(http.StatusOK, user, http.MethodGet, "/api/portal/tiles", nil)["tiles"].([]any)
	for _, item := range tiles {
		tile, _ := item.(map[string]any)
		titles[fmt.Sprint(tile["app"])] = fmt.Sprint(tile["title"])
	}
	return titles
}

func TestCopies_OneChartUnderSeveralNames(t *testing.T) {
	h := newHarnessWith(t, options{apps: true})
	h.login()
	shop := h.initChart("shop", "--image", "registry.invalid/shop:1", "--data", "/data")
	h.editFile(filepath.Join(shop, "Chart.yaml"), "annotations:", "$0\n  zaentrum.io/roles: zaentrum-admin")
	h.zae(0, "addon", "add", shop, "--yes", "--wait")
	h.zae(0, "addon", "add", shop, "--name", "shop-staging", "--yes", "--wait")
	h.waitField("zaddon/shop-staging", ".status.route.roles[0]} {.status.volumeClaims[0]", "zaentrum-admin shop-staging-data")
	wait.For(h, "the home page tells the copies apart", func() error {
		got, want := h.tileTitles("admin"), map[string]string{"shop": "shop", "shop-staging": "shop (shop-staging)"}
		return wait.That(maps.Equal(got, want), "the titles are %v", got)
	})

	t.Log("an edit of the chart reaches staging first")
	h.editFile(filepath.Join(shop, "templates", "app.yaml"), "cpu: 20m", "cpu: 30m")
	upgraded := h.zae(0, "addon", "upgrade", "shop-staging", "--chart", shop, "--no-delete-data", "--yes", "--wait")
	h.must(wait.NotContains(upgraded.Stdout+upgraded.Stderr, "zaentrum.io/primary"))
	const cpu = ".spec.template.spec.containers[0].resources.requests.cpu"
	h.must(wait.Equal(h.get("deploy/shop-staging", cpu)+" "+h.get("deploy/shop", cpu), "30m 20m"))

	t.Log("a pipeline names another chart, which renders the same PVC")
	wiki := h.initChart("wiki", "--image", "registry.invalid/wiki:1", "--data", "/data")
	h.checkOutput(h.zae(1, "addon", "upgrade", "shop", "--chart", wiki, "--yes"), "PersistentVolumeClaim/shop-data: holds the data of the chart shop")
	h.must(wait.Equal(h.get("deploy/shop", ".spec.template.spec.containers[0].image"), "registry.invalid/shop:1"))

	t.Log("a chart with fixed names has one copy")
	generation := h.get("deploy/shop", ".metadata.generation")
	h.editFile(filepath.Join(shop, "templates", "app.yaml"), `\{\{ \.Release\.Name }}`, "shop")
	h.checkOutput(h.zae(1, "addon", "add", shop, "--name", "shop-test", "--yes"), `by the addon shop; to run both, the chart must name its objects after \.Release\.Name`)
	h.must(wait.Equal(h.get("zaddon/shop-test", ".metadata.name"), ""))
	h.must(wait.Equal(h.get("deploy/shop", ".metadata.generation"), generation))

	t.Log("removing a copy leaves the original")
	h.zae(0, "addon", "remove", "shop-staging", "--yes")
	wait.For(h, "the copy's objects are deleted", func() error {
		return wait.Len(h.list("deploy,svc,pvc", "zaentrum.io/addon=shop-staging"), 0)
	})
	h.must(wait.Equal(h.get("pvc/shop-data", ".metadata.name}{.metadata.deletionTimestamp"), "shop-data"))
	h.waitPhase("shop", "Ready")

	t.Log("nor does another chart get the PVC once it is kept data")
	h.removeAndWait("shop", "--keep-data")
	h.checkOutput(h.zae(1, "addon", "add", wiki, "--name", "shop", "--yes"), "PersistentVolumeClaim/shop-data: holds the data of the chart shop")
	h.waitField("pvc/shop-data", `.metadata.annotations.zaentrum\.io/owner`, "kept")
}
