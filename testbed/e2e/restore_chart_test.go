package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/registry"
	"zaentrum.io/zae/testbed/stack"
)

// seedChartRestore creates a confirmed restore of a backup that has a chart and no data. Its registry lacks that chart.
func (h *harness) seedChartRestore(name string) {
	const metadata = `{apiVersion: v2, name: %s, version: 1.0.0, annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: %[1]s}}`
	const objects = `{apiVersion: v1, kind: Service, metadata: {name: %s}, spec: {selector: {app: %[1]s}, ports: [{port: 80}]}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: %[1]s}, data: {mark: saved}}`
	archive := tarball(h.T,
		tarEntry{name: name + "/Chart.yaml", text: fmt.Sprintf(metadata, name)},
		tarEntry{name: name + "/templates/all.yaml", text: fmt.Sprintf(objects, name)},
	)
	file := filepath.Join(h.TempDir(), "chart.tgz")
	h.must(os.WriteFile(file, archive, 0o600))

	h.apply(fmt.Sprintf(`---
{apiVersion: zaentrum.io/v1alpha1, kind: ZaentrumBackupTask, metadata: {name: %s}, spec: {action: Restore, addon: %[1]s, confirmed: true}}`, name))
	task := "zaentrumbackuptasks/" + name
	now := h.get(task, ".metadata.creationTimestamp")
	backup := fmt.Sprintf(`{"id": "0000beef", "addon": %q, "time": %q}`, name, now)
	record := fmt.Sprintf(`{"format": 1, "backup": %s, "digest": %q,
		"addon": {"metadata": {"name": %q}, "spec": {"chart": {"ref": %q, "version": "1.0.0"}}}}`,
		backup, registry.Digest(archive), name, h.ref(name))
	blobs := "zaentrum-addon-" + h.get(task, ".metadata.uid")[:8]
	h.kubectl("create", "secret", "generic", blobs+"-target.json.000", "--from-literal=data="+record)
	h.kubectl("create", "secret", "generic", blobs+"-target.tgz.000", "--from-file=data="+file)
	h.kubectl("patch", task, "--subresource=status", "--type=merge", "-p",
		fmt.Sprintf(`{"status": {"phase": "Planned", "since": %q, "restore": {}, "plan": {"backup": %s}}}`, now, backup))
}

func TestRestore_ChartThatItsRegistryLacks(t *testing.T) {
	slow(t)
	h := newHarnessWith(t, options{serial: true})
	h.login()
	const name = "wiki"
	waitMark := func(mark string) {
		t.Helper()
		h.waitPhase(name, "Ready")
		wait.For(h, "the chart "+mark+" is applied", func() error { return wait.Equal(h.get("cm/"+name, ".data.mark"), mark) })
	}
	applyServerSide := func(manifest string) error {
		_, err := h.Kubectl(h.ctx, manifest, "apply", "--server-side", "-f", "-")
		return err
	}
	manifest := func(version string) string {
		return fmt.Sprintf("---\n{apiVersion: zaentrum.io/v1alpha1, kind: ZaentrumAddon, metadata: {name: %s}, spec: {chart: {ref: %q, version: %s}}}",
			name, h.ref(name), version)
	}

	t.Log("restore")
	h.must(h.Operator.Stop())
	h.seedChartRestore(name)
	restoring := h.startBackupOperator()
	wait.For(h, name+" is restored", func() error { return wait.Equal(h.get("zaentrumbackuptasks/"+name, ".status.phase"), "Succeeded") })
	waitMark("saved")
	h.checkOutput(h.zae(0, "addon", "status", name), `using\s+the\s+cached\s+archive`)
	exported := h.zae(0, "addon", "export", name).Stdout
	if strings.Contains(exported, "digest:") || !strings.Contains(exported, "chart.tgz:") {
		t.Fatalf("want an export with the archive and without a digest, got:\n%s", exported)
	}

	t.Log("upgrade from Git") // without backups, which simulated pods cannot take
	h.must(restoring.Stop())
	h.restart(h.Operator)
	h.publish(name, "1.1.0", "upgraded")
	h.must(applyServerSide(manifest("1.0.0")))
	wait.For(h, "the manifest is the only owner of its fields", func() error { return applyServerSide(manifest("1.1.0")) })
	waitMark("upgraded")

	t.Log("install the export")
	h.kubectl("delete", "zaddon", name)
	h.kubectl("delete", "cm", "-l", "zaentrum.io/stored-chart=true")
	h.waitObjectsDeleted(name)
	h.must(applyServerSide(exported))
	waitMark("saved")

	t.Log("preview a file after the tag has moved")
	h.publish(name, "1.0.0", "other")
	h.must(h.Operator.Stop()) // so that it asks the registry again
	h.restart(h.Operator)
	diffFile := func(exit int, version string) stack.Result {
		file := filepath.Join(h.TempDir(), "addon.yaml")
		h.must(os.WriteFile(file, []byte(manifest(version)), 0o600))
		return h.zae(exit, "addon", "diff", "--file", file, "--exit-code")
	}
	h.checkOutput(diffFile(0, "1.0.0"), "keeps the chart that a restore has stored")
	h.checkOutput(diffFile(1, "1.1.0"), `mark: "upgraded"`)
	h.checkOutput(h.zae(0, "addon", "diff", name, "--version", "1.0.0"), `mark: "other"`)

	h.must(applyServerSide(manifest("1.0.0")))
	wait.For(h, "the operator has seen the other content", func() error {
		return wait.Contains(h.get("zaddon/"+name, ".status.message"), "keeping the restored content")
	})
	waitMark("saved")
}
