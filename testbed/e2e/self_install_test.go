package e2e

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/wait"
)

func TestSelfInstall_Lifecycle(t *testing.T) {
	if out, err := exec.Command("bwrap", "--unshare-user", "--unshare-net", "--ro-bind", "/", "/", "true").CombinedOutput(); err != nil && !allTiers() {
		t.Skipf("needs bubblewrap and user namespaces: %v\n%s", err, out)
	}
	runParallel(t, true)
	h := newInstallHarness(t, bed, fmt.Sprint("self-install-", namespaceCount.Add(1)), zae)
	h.install(0, h.pushFlags()+" --yes --details", "ok permissions", "ok issuer", "zae installed")
	h.login()
	h.addExample()
	h.pushTo(h.Bed.Registry, "cashbook", "1.0.0", ledgerChart())
	h.run(0, "addon add oci://"+h.Bed.Registry+"/charts/cashbook --version 1.0.0 --yes")
	h.kubectl("wait", "--for=condition=Ready", "zaddon/cashbook", "--timeout="+wait.Timeout.String())
	h.run(0, "install -n "+h.Namespace, "0 add, 0 update", "zae unchanged")
	h.run(0, "uninstall --yes -n "+h.Namespace, "Kept: 2 addons")
	for object, want := range map[string]bool{
		"deploy/zae-api": false, "deploy/example": true, "pvc/zae-api-registry": true, "pvc/media": true, "zaentrum/platform": true,
	} {
		if exists := h.get(object, ".metadata.uid") != "" && h.get(object, ".metadata.deletionTimestamp") == ""; exists != want {
			t.Errorf("%s exists = %t after the uninstall", object, exists)
		}
	}

	t.Log("an addon with a generated value and no PVC needs no operator to be deleted, and its key stays")
	const generated = "secret/zaentrum-addon-cashbook-generated"
	key := h.get(generated, ".data")
	h.kubectl("delete", "zaddon/cashbook", "--cascade=foreground", "--timeout="+wait.Timeout.String())
	if after := h.get(generated, ".data"); key == "" || after != key {
		t.Error("the generated key is missing or has changed")
	}
	if finalizers := h.get("zaddon/example", ".metadata.finalizers"); finalizers == "" {
		t.Error("the addon with a PVC has lost its finalizer")
	}
}

func TestSelfInstall_FromDeb(t *testing.T) {
	slow(t)
	runParallel(t, false)
	packages, _ := filepath.Glob(requiredEnv(t, "ZAE_DEB"))
	if len(packages) != 1 {
		t.Fatalf("ZAE_DEB matches %d files", len(packages))
	}
	root := t.TempDir()
	runProgram(t, "dpkg-deb", "--extract", packages[0], root)
	h := newEmptyCluster(t, filepath.Join(root, "usr/bin/zae"))
	h.install(0, h.pushFlags()+" --yes")
	h.login()
	h.addExample()
	h.upgradeAndRemoveExample()
	image := h.kubectl("get", "deploy/zae-api", "-o", "jsonpath={..image}")
	h.run(0, "uninstall --yes --delete-data --delete-crds")

	t.Log("the packaged chart works with plain Helm")
	shipped := filepath.Join(root, "usr/share/zae/deploy")
	runProgram(t, requiredEnv(t, "ZAE_HELM"), "install", "zae", shipped+"/chart.tgz", "--kubeconfig", h.Bed.Kubeconfig, "-n", h.Namespace,
		"-f", h.empty.Values, "--set", "image="+image)
	h.must(h.empty.Pods.Ready(h.ctx))
	h.addExample()
	h.install(1, "--yes", "managed with Helm")
	h.kubectl("apply", "--dry-run=server", "--server-side", "--force-conflicts", "-Rf", shipped+"/crds", "-f", shipped+"/api.yaml", "-f", shipped+"/operator.yaml")
}

// TestSelfInstall_FromSource builds the last commit, without the settings page.
func TestSelfInstall_FromSource(t *testing.T) {
	slow(t)
	runParallel(t, false)
	clone, prefix := t.TempDir(), t.TempDir()
	runProgram(t, "git", "clone", "--depth=1", "file://"+testbed.Root(), clone)
	runProgram(t, "make", "-C", clone, "install", "PREFIX="+prefix, "PAGE=no")
	h := newEmptyCluster(t, filepath.Join(prefix, "bin/zae"))
	h.must(os.RemoveAll(clone))
	h.install(0, h.pushFlags()+" --yes")
	h.login()
	h.addExample()
	h.upgradeAndRemoveExample()
}

func TestSelfInstall_AllComponents(t *testing.T) {
	slow(t)
	runParallel(t, false)
	h := newEmptyCluster(t, zae)

	t.Log("a failed preflight, a dry run and a missing confirmation change nothing")
	h.install(1, "--yes --image zae --set monitoring.enabled=true --issuer "+h.Bed.Issuer+"/", "install the Prometheus Operator", "--skip-issuer-check")
	h.install(0, "--image zae --dry-run --details", "add Namespace/zaentrum", "zae planned")
	h.install(2, "--image zae", "pass --yes")
	h.kubectl("create", "clusterrole", "reader", "--verb=get,list", "--resource=*.*")
	h.kubectl("create", "clusterrolebinding", "reader", "--clusterrole=reader", "--serviceaccount=default:default")
	reader, err := h.Bed.KubeconfigFor(h.ctx, "default", "default")
	h.must(err)
	h.install(5, "--yes --image zae --kubeconfig "+reader,
		"create,delete,patch,watch deployments.apps in zaentrum", "create,patch customresourcedefinitions")
	if found := h.kubectl("get", "crd,ns"); strings.Contains(found, "zaentrum") {
		t.Fatal(found)
	}

	h.install(0, h.pushFlags()+" --yes")
	h.login()
	h.addExample()
	h.run(1, "install -n other --yes --image zae --set operator.allNamespaces=true,api.enabled=false", "already manages the same addons")
	h.install(1, "--yes --set ingress.enabled=true", "the cluster rejects Ingress") // the testbed's host is an IP address

	t.Log("a second run adds components and corrects drift")
	h.kubectl("scale", "deploy/zae-operator", "--replicas=1")
	h.kubectl("create", "secret", "docker-registry", "charts", "--docker-server=registry.invalid", "--docker-username=a", "--docker-password=b")
	h.checkUndisturbed(func() {
		h.install(0, "--yes --details --set registrySecret=charts", "zae-operator replicas", "zae upgraded")
		h.install(0, "--yes --details --unset registrySecret --set services.enabled=true,templates.enabled=true,backup.claimName=media"+
			" --set signIn.scopes={openid,email} --set-file privateCA="+h.Bed.CAFile, "add Deployment/zae-services/zae-services")
	})
	h.install(0, "", "zae unchanged")
	h.run(0, "check")
	h.run(0, "capability list")

	h.kubectl("create", "job", "first", "--from=cronjob/zae-backup")
	h.must(h.empty.Pods.RunJob(h.ctx, h.Namespace, "first"))
	backups, err := h.empty.Pods.ClaimDir(h.ctx, h.Namespace, "media")
	h.must(err)
	if out := h.run(0, "registry copy -o json "+backups+"/first.db "+t.TempDir()+"/restored.db"); !regexp.MustCompile(`"rows": ?[1-9]`).MatchString(out) {
		t.Errorf("the backup is empty: %s", out)
	}
	h.kubectl("delete", "job", "first")

	t.Log("an installation resumes with what an uninstall kept")
	image := h.kubectl("get", "deploy/zae-api", "-o", "jsonpath={..image}")
	h.run(1, "uninstall --yes --delete-data", "also pass --delete-addons")
	h.checkUndisturbed(func() {
		h.run(0, "uninstall --yes --delete-crds --details", "CRD zaentrumaddons.zaentrum.io, used by ZaentrumAddon/zaentrum/example")
		h.install(0, "--yes --image "+image)
	})
	h.install(1, "--yes --timeout 2s --set nodeSelector.disk=none", "timed out after 2s waiting for Deployment/zaentrum/zae-api")
	h.run(0, "uninstall --yes --delete-addons --delete-data --delete-crds")
	if left := h.kubectl("get", "crd,deploy,pvc,svc,role", "-o", "name"); left != "" {
		t.Errorf("remaining objects:\n%s", left)
	}
	h.run(3, "uninstall --yes", "there is no zae release")
}
