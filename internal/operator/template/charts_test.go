package template

import (
	"fmt"
	"os"
	"testing"
	"testing/fstest"

	"zaentrum.io/zae/internal/test/charttest"
	"zaentrum.io/zae/internal/test/signtest"
)

func TestHelm_TrustPolicyKeepsDeployedChartMaintained(t *testing.T) {
	f, registry := newFixture(t), charttest.Serve(t)
	f.registries, f.cacheDir = []string{registry.Host}, t.TempDir()
	push := func(version, content string) {
		dir := t.TempDir()
		f.must(os.CopyFS(dir, fstest.MapFS{
			"Chart.yaml":           {Data: []byte("{apiVersion: v2, name: quota, version: " + version + "}")},
			"templates/quota.yaml": {Data: []byte("{apiVersion: v1, kind: ConfigMap, metadata: {name: quota}, data: {key: " + content + "}}")},
		}))
		registry.Push(dir)
	}
	use := func(version string) {
		f.apply(fmt.Sprintf(`{apiVersion: templates.zaentrum.io/v1alpha1, kind: Template, metadata: {name: quota},
  spec: {parameters: [{name: names}], helm: {chart: {repository: {url: "oci://%s/charts", name: quota, version: %s}}}}}`, registry.Host, version))
	}
	push("1.0.0", "first")
	push("2.0.0", "second")
	use("1.0.0")
	f.instance("quota", literal())
	stop := f.start()
	f.await("quota", "Ready")

	restartAndRepair := func(warning string) {
		t.Helper()
		stop()
		f.trust = signtest.New(t, "release").Policy("*", "enforce")
		f.must(f.delete(configMapKind, "quota"))
		stop = f.start()
		f.await("quota", "Ready", warning)
		f.awaitField("first", configMapKind, "quota", "data", "key")
	}
	restartAndRepair("the deployed chart is still maintained")
	push("1.0.0", "replaced")
	restartAndRepair("keeping the deployed chart")
	use("2.0.0")
	f.await("quota", "Failed", "refused by the trust policy")
	f.equal(f.field(configMapKind, "quota", "data", "key"), "first")
}
