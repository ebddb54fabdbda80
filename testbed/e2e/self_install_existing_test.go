package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// startFakePlatform creates the platform's objects and a running addon. A zae operator in compatibility mode stands in
// for the platform's controller; afterwards, the records that only zae keeps are removed.
func (h *installHarness) startFakePlatform() {
	h.kubectl("create", "namespace", h.Namespace)
	h.kubectl("apply", "--server-side", "--field-manager=platform", "-f", "testdata/fake-platform.yaml")
	wait.For(h, "the CRDs are served", func() error { return h.Apply(h.ctx, stack.Platform) })
	h.kubectl("create", "secret", "generic", "zaentrum-addon-example-values", "--from-literal=url="+h.canary)
	h.kubectl("label", "secret", "zaentrum-addon-example-values", "zaentrum.io/addon=example")
	h.apply(fmt.Sprintf(`apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata: {name: example}
spec:
  chart: {ref: "oci://%s/charts/example", version: 1.2.0}
  valuesFrom: [{kind: Secret, name: zaentrum-addon-example-values, valuesKey: url, targetPath: database.url}]`, h.Bed.Registry))
	controller, err := h.Bed.Run(h.ctx, testbed.Program{Name: "fake-platform-controller", Path: zae, Args: []string{
		"serve-operator", "--compat=platform", "--kubeconfig", h.Bed.Kubeconfig, "--watch-namespace", h.Namespace, "--leader-elect=false",
		"--cache-dir", h.TempDir(), "--allow-loopback-registry", h.Bed.Registry, "--metrics-addr=0", "--probe-addr=0",
	}})
	h.must(err)
	h.kubectl("wait", "--for=condition=Ready", "--timeout=2m", "zaentrumaddon/example")
	h.must(controller.Stop())
	h.kubectl("patch", "zaentrumaddon/example", "--subresource=status", "--type=merge", "-p",
		`{"status": {"history": null, "jobs": null, "reviewed": null, "valuesSecrets": null, "plan": {"changes": {"added": ["Job/example-migrate"]}}}}`)
	annotations := h.kubectl("get", "deploy,job", "-o", "jsonpath={.items[*].metadata.annotations}")
	remove := []string{"annotate", "deploy,job", "-l", "zaentrum.io/addon=example"}
	for _, key := range regexp.MustCompile(`zaentrum\.io/[a-z-]+`).FindAllString(annotations, -1) {
		remove = append(remove, key+"-")
	}
	h.kubectl(remove...)
}

func TestSelfInstall_BesidePlatformThenTakeOver(t *testing.T) {
	slow(t)
	runParallel(t, false)
	h := newEmptyCluster(t, zae)
	h.startFakePlatform()
	const untouched = "crd/zaentrums.zaentrum.io zaentrum/platform pvc/media deploy/front"
	unchanged := func(objects string, change func()) {
		t.Helper()
		before := h.snapshot("resourceVersion", objects)
		change()
		if after := h.snapshot("resourceVersion", objects); after != before {
			t.Errorf("before:\n%s\nafter:\n%s", before, after)
		}
	}

	unchanged("crd,zaentrum,zaentrumaddon,svc,deploy,pvc,secret,sa,role", func() {
		h.install(1, "--yes --image zae", "2 preflight checks failed; nothing was changed",
			"run zae login", "--take-over crd", "--set api.portalService=false", "--take-over service")
		h.install(1, "--yes --image zae --take-over crd", "1 preflight check failed")
	})
	unchanged(untouched+" crd/zaentrumaddons.zaentrum.io svc/portal-api zaentrumaddon/example", func() {
		h.install(0, h.pushFlags()+" --yes --set operator.enabled=false,api.enabled=false,templates.enabled=true")
		h.run(1, "uninstall --yes --delete-addons", "no addon operator")
	})
	unchanged(untouched+" svc/portal-api", func() {
		h.checkUndisturbed(func() {
			h.install(0, "--yes --take-over crd --set operator.enabled=true,api.enabled=true,templates.enabled=false,compat=platform,api.portalService=false",
				"take-over CustomResourceDefinition/zaentrumaddons.zaentrum.io")
		})
	})
	unchanged(untouched, func() {
		h.install(0, "--yes --take-over service --set api.portalService=true")
		if got := h.kubectl("get", "svc/portal-api", "-o", "jsonpath={.spec.selector}"); got != `{"app.kubernetes.io/name":"zae-api"}` {
			t.Errorf("selector = %s", got)
		}
		h.login()
		h.upgradeAndRemoveExample()

		t.Log("objects that the platform takes back are foreign again")
		h.kubectl("apply", "--server-side", "--force-conflicts", "--field-manager=platform", "-f", "testdata/fake-platform.yaml")
		h.install(1, "--yes", "2 preflight checks failed")
	})
	unchanged(untouched+" crd/zaentrumaddons.zaentrum.io svc/portal-api", func() { h.run(0, "uninstall --yes --delete-data --delete-crds") })
}

func TestSelfInstall_UpgradesReleasedManifests(t *testing.T) {
	slow(t)
	runParallel(t, false)
	released := releaseDir(t, release010)
	h := newEmptyCluster(t, zae)
	exported := h.install(0, h.pushFlags()+" --export=objects --image-binary "+filepath.Join(released, "bin", "zae"))
	h.kubectl("create", "namespace", h.Namespace)
	h.kubectl("apply", "--server-side", "-f", released+"/deploy/crds")
	wait.For(h, "the CRDs are served", func() error { return h.Apply(h.ctx, stack.Platform) })
	h.apply("{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: media}, spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}}")
	const nextArg = "\n            - "
	loopback := nextArg + "--allow-loopback-registry=" + h.Bed.Registry
	edit := strings.NewReplacer(
		"image: zae:latest", regexp.MustCompile(`image: \S+`).FindString(exported),
		"https://media.example.org/auth/realms/zaentrum", h.Bed.Issuer,
		"https://media.example.org", h.URL,
		"- serve-operator", "- serve-operator"+loopback+nextArg+"--workers=3",
		"- serve-api", "- serve-api"+loopback+nextArg+regexp.MustCompile(`--resolve=\S+`).FindString(exported),
	)
	for file, namespace := range map[string]string{"operator.yaml": h.Namespace, "api.yaml": h.Namespace, "apiserver-endpoints.yaml": "default"} {
		text, err := os.ReadFile(filepath.Join(released, "deploy", file))
		h.must(err)
		_, err = h.Kubectl(h.ctx, edit.Replace(string(text)), "apply", "-n", namespace, "-f", "-")
		h.must(err)
	}
	h.must(h.empty.Pods.Ready(h.ctx))
	h.login()
	h.addExample()

	h.install(1, "--yes --image zae", "1 preflight check failed", "the values would change: --workers")
	database := h.snapshot("name", "pvc/zae-api-registry")
	h.checkUndisturbed(func() {
		h.install(0, h.pushFlags()+" --yes --details --set operator.extraArgs={--workers=3}",
			"update CustomResourceDefinition/zaentrumaddons.zaentrum.io", "adopt Deployment/zaentrum/zae-operator", "adopt Service/zaentrum/portal-api")
	})
	if h.snapshot("name", "pvc/zae-api-registry") != database {
		t.Error("the database's PVC was recreated")
	}
	h.install(0, "", "zae unchanged")
	h.upgradeAndRemoveExample()
}
