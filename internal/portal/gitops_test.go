package portal_test

import (
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

// The real kubectl applies the committed file, and never with --force-conflicts.
func TestReapply_RevertsAPIChanges(t *testing.T) {
	t.Parallel()
	for manager, flags := range map[string][]string{
		v1alpha1.Kubectl: nil,
		v1alpha1.Flux:    {"--server-side", "--field-manager=kustomize-controller"},
	} {
		t.Run(manager, func(t *testing.T) {
			t.Parallel()
			b, dir := newFixture(t, resolving(map[string]*primary{"example": newPrimary(t, exampleManifest)})), t.TempDir()
			b.run()
			kubeconfig := filepath.Join(dir, "kubeconfig")
			b.must(os.WriteFile(kubeconfig, server.env.KubeConfig, 0o600))
			apply := func(version, extra string) v1alpha1.ZaentrumAddonSpec {
				t.Helper()
				cmd := exec.CommandContext(t.Context(), filepath.Join(os.Getenv("KUBEBUILDER_ASSETS"), "kubectl"), append([]string{
					"apply", "--kubeconfig", kubeconfig, "--cache-dir", dir, "--validate=false", "-n", b.namespace, "-f", "-",
				}, flags...)...)
				cmd.Stdin = strings.NewReader(fmt.Sprintf("apiVersion: zaentrum.io/v1alpha1\nkind: ZaentrumAddon\nmetadata: {name: example}\n"+
					"spec: {chart: {ref: %q, version: %s}, values: {worker: {replicas: 2}}, %s}", exampleRef, version, extra))
				if out, err := cmd.CombinedOutput(); err != nil {
					t.Fatalf("%v: %s", err, out)
				}
				return b.addon("example").Spec
			}

			// A committed suspension still belongs to the file after a write, and undeclared secret inputs survive.
			apply("1.2.0", "suspend: true")
			b.patchExample(`{"secretValues":{"url":"` + canary + `"}}`)
			if spec := apply("1.2.0", ""); spec.Suspend || len(spec.ValuesFrom) != 1 {
				t.Fatalf("got %+v", spec)
			}
			committed := b.setStatus("example", deployed).Spec
			b.eventually("the list names the manager", func() error { return b.bodyContains(apitype.PathAddons, `"managedBy":"`+manager+`"`) })

			// An abandoned plan.
			b.patchExample(`{"version":"1.4.0","values":{"worker":{"replicas":0,"debug":true},"extra":{"a":[1]}}}`)
			apply("1.3.0", "")
			committed.Chart.Version = "1.3.0"
			b.wantSpec(committed)
			b.setStatus("example", deployed)

			apply("1.3.0", "suspend: true")
			b.patchExample(`{"version":"1.4.0"}`)
			if b.postExample("discard"); !b.addon("example").Spec.Suspend {
				t.Error("discard ended a committed suspension")
			}
			b.postExample("resume")

			// A finished rollback.
			var rollback apitype.Rollback
			b.expect(http.MethodGet, chartPath("example")+"/rollback", nil, http.StatusOK, &rollback)
			b.patchExample(rollback.Patch)
			b.setStatus("example", planned)
			b.postExample("install")
			if chart := b.addon("example").Spec.Chart; chart.Version != "1.2.0" || chart.Digest != "" {
				t.Fatalf("want 1.2.0 without a digest, since the admin set none: %+v", chart)
			}
			apply("1.3.0", "")
			b.wantSpec(committed)

			// The file cannot revert a planned secret, so it must not resume the addon.
			b.patchExample(`{"version":"1.4.0"}`)
			b.patchExample(`{"secretValues":{"url":"` + canary + `2"}}`)
			if !apply("1.3.0", "").Suspend {
				t.Fatal("the apply installed a pending secret")
			}
			b.postExample("discard")
			b.wantSpec(committed)

			// A value that an earlier release wrote survives an unrelated write.
			earlier := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"values":{"persistence":true}}}`))
			b.must(b.cluster.Patch(t.Context(), b.addon("example"), earlier, client.FieldOwner("portal-api")))
			b.setStatus("example", deployed)
			b.postExample("suspend")
			if spec := apply("1.3.0", ""); !spec.Suspend || !strings.Contains(string(spec.Values.Raw), "persistence") {
				t.Errorf("after an explicit suspension: suspend = %t, values = %s", spec.Suspend, spec.Values.Raw)
			}
		})
	}
}
