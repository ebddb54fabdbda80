package nodetest

import (
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/dex"
	"zaentrum.io/zae/testbed/images"
	"zaentrum.io/zae/testbed/node"
	"zaentrum.io/zae/testbed/registry"
)

func wikiManifest(version string) string {
	return `apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata: {name: wiki, namespace: zaentrum}
spec:
  route: {mode: Isolated}
  chart: {ref: "oci://` + node.Registry + `/private/wiki", version: ` + version + `}
`
}

// applyLedgerService applies the manifest of the ledger's managed PostgreSQL server-side, with further flags of kubectl.
func (h *harness) applyLedgerService(storage string, flags ...string) {
	h.Helper()
	manifest := `apiVersion: services.zaentrum.io/v1alpha1
kind: PostgresCluster
metadata: {name: ledger}
spec: {managed: {storage: ` + storage + `}}`
	_, err := h.Kubectl(h.ctx, manifest, append([]string{"apply", "--server-side", "-f", "-"}, flags...)...)
	h.must(err)
}

// lostCluster is what is left of a cluster, and what the test remembers of it for comparison.
type lostCluster struct {
	storage   string
	snapshot  string // of zae's database
	company   *externalPostgres
	passwords map[string]string

	apiToken string
	secrets  string // see addonSecrets
	objects  []string
}

// newLostCluster installs these addons, backs them up, and loses their node:
//
//   - ledger has three files, and three rows in a managed PostgreSQL, which has a manifest.
//   - shop has a file, and three rows in the external database company, which gets two more after the backup.
//   - wiki has a file. It is applied from a manifest, and its chart and image are private. The manifest gets a newer
//     version after the backup.
//   - board has a file on a PVC that its chart no longer renders.
func newLostCluster(t *testing.T) *lostCluster {
	h := newNodeWith(t, node.Options{ACME: true})
	h.extendTimeout(time.Hour)
	lost := &lostCluster{storage: seededStorage(t), company: h.startExternalPostgres(), passwords: map[string]string{}}
	lost.company.connect(h)
	g := lost.newGuideNode(h)

	// The guide's commands also set up a first cluster.
	g.followInstall()
	g.followOnTerminal("4. Add your registry logins")
	g.page.follow("5. Sign in")
	g.page.runOnTerminal(g.page.takeBlocks("6. Create the other services", 2)[1], wideTerminal)
	g.addSettings()

	g.passwords["dev"] = dex.Password(g.run(0, "user add dev@"+node.Domain).Stdout)
	g.run(0, "user add guest@"+node.Domain+" --link")
	lost.passwords = g.passwords
	lost.apiToken = strings.TrimSpace(g.run(0, "token create ci --addon wiki").Stdout)

	g.apply(wikiManifest("1.0.0"))
	g.run(0, "addon add oci://"+g.Registry+"/charts/shop --version 1.0.0 --bind database=postgres/company --yes --wait")
	g.addLedger()
	g.applyLedgerService("1Gi", "--force-conflicts")
	g.run(0, "service create postgres/reports --yes")
	g.waitPhase("wiki", "Ready")
	g.setEntries(3)
	lost.secrets = g.addonSecrets()
	lost.company.query(h, "INSERT INTO entries (n) VALUES (1), (2), (3)")
	g.exec("deploy/shop", "echo invoice >/data/invoice")
	g.exec("deploy/wiki", "echo welcome >/data/page")
	applyBoard := g.addBoard()
	applyBoard(boardSlip, "Ready")
	g.waitBoardKeepsClaim(true)
	for _, addon := range []string{"board", "ledger", "shop", "wiki"} {
		g.run(0, "addon backup "+addon)
	}
	g.awaitSaved("/values", "zae-notifications")
	lost.snapshot = saveDatabase(h)

	lost.company.query(h, "INSERT INTO entries (n) VALUES (4), (5)")
	g.run(0, "addon add oci://"+g.Registry+"/charts/late --version 1.0.0 --yes --wait")
	lost.objects = g.durableObjects("!zaentrum.io/backup-task,owner!=helm")
	g.awaitTasks()
	g.stopNode()
	return lost
}

// addSettings adds one setting that a recovery returns, and one that it does not.
func (g *guideNode) addSettings() {
	g.Helper()
	g.kubectl("create", "secret", "generic", "zae-notifications", "--from-literal=ntfy=http://"+ntfyAddress+"/topic")
	g.run(0, "install --set notifications.secretName=zae-notifications --yes")
	g.kubectl("patch", "zaentrums", "platform", "--type=merge", "-p",
		`{"spec": {"vpn": {"proxy": "socks5h://tunnel:1080", "clusterCIDRs": ["10.244.0.0/16", "10.96.0.0/16"]}}}`)
}

// startSuccessor starts an empty node for a subtest.
func (lost *lostCluster) startSuccessor(t *testing.T) *guideNode {
	h := startNextNode(t, node.Options{ACME: true})
	h.extendTimeout(time.Hour)
	return lost.newGuideNode(h)
}

// newGuideNode provides what is outside the cluster: the bucket, the registry's content, and the files that the guide names.
func (lost *lostCluster) newGuideNode(h *harness) *guideNode {
	h.Helper()
	user, password, _ := strings.Cut(node.RegistryLogin, ":")
	g := newGuideNode(h, lost.storage, recoveryGuide, "admin",
		"--docker-username=reader", "--docker-username="+user,
		"$REGISTRY_TOKEN", password,
		"$READ_ONLY_KEY_ID", s3ReadOnlyKey,
		"$READ_ONLY_SECRET_KEY", s3SecretKey,
	)
	g.passwords = maps.Clone(lost.passwords)
	h.must(os.WriteFile(filepath.Join(g.page.dir, "uri.txt"), []byte(externalPostgresURI+"\n"), 0o600))
	h.must(os.WriteFile(filepath.Join(g.page.dir, "wiki.yaml"), []byte(wikiManifest("1.1.0")), 0o600))

	g.pushLedger()
	h.pushLedgerAs("shop")
	_, err := h.PushFS(h.ctx, "late", os.DirFS("testdata/wiki"), "wiki-server", "wiki-server", "wiki", "late") // with wiki's image
	h.must(err)
	h.pushPrivateWiki()
	h.pushBoard()
	return g
}

// pushLedgerAs pushes the ledger's chart with other names for itself and its objects.
func (h *harness) pushLedgerAs(name string) string {
	h.Helper()
	postgres := h.Image("cloudnative-pg/postgresql:" + images.PostgresVersion)
	ref, err := h.PushFS(h.ctx, name, os.DirFS("testdata/ledger"), "ledger", name, "POSTGRES", postgres)
	h.must(err)
	return ref
}

// addonSecrets returns the generated keys and the secret input that the pods of ledger and shop have.
func (g *guideNode) addonSecrets() string {
	g.Helper()
	return g.exec(g.ledgerPod(), `echo "$KEY $TOKEN"`) + " " + g.exec("deploy/shop", `echo "$KEY"`)
}

// pushPrivateWiki pushes the wiki's image, and three versions of its chart.
func (h *harness) pushPrivateWiki() {
	h.Helper()
	busybox, err := images.Busybox(h.ctx, os.Stderr)
	h.must(err)
	_, err = h.PushImage(h.ctx, "private/wiki-server:1", busybox)
	h.must(err)

	dir := h.TempDir()
	h.must(os.CopyFS(dir, os.DirFS("testdata/wiki")))
	metadata, err := os.ReadFile(filepath.Join(dir, "Chart.yaml"))
	h.must(err)
	for _, version := range []string{"1.0.0", "1.1.0", "1.2.0"} {
		edited := strings.Replace(string(metadata), "1.0.0", version, 1)
		h.must(os.WriteFile(filepath.Join(dir, "Chart.yaml"), []byte(edited), 0o600))
		archive, err := registry.Package(dir)
		h.must(err)
		_, err = registry.Push(h.ctx, h.Bed.Registry+"/private/wiki", archive)
		h.must(err)
	}
}

// durableObjects lists the objects of zae's namespace that hold data or settings.
func (h *harness) durableObjects(labelSelector string) []string {
	h.Helper()
	const kinds = "zaddon,postgresclusters,pvc,deployments,cronjobs,secrets,configmaps"
	return strings.Fields(h.kubectl("get", kinds, "-l", labelSelector, "-o", "name"))
}
