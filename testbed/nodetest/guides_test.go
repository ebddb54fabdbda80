package nodetest

import (
	"flag"
	"net/http"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/dex"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/transcript"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/node"
)

var update = flag.Bool("update", false, "record the output that the guides show")

const (
	backupsGuide = "docs/addons/backups.md"
	// ntfyAddress is the same on every node, as that of a server outside the cluster would be.
	ntfyAddress = "10.200.0.2:9001"
)

// TestGuides_Backups follows the tutorial and the guides to backups and recovery. It loses the node twice, and keeps only the
// bucket, its key and its password. It logs whether the provider is the real Dex.
func TestGuides_Backups(t *testing.T) {
	tier.Slow(t)
	g := newGuideNode(newNodeWith(t, node.Options{ACME: true}), t.TempDir(), "docs/start/tutorial.md", "admin")
	g.passwords = map[string]string{"admin": dex.Password(g.page.follow("Install zae"))}
	g.page.follow("Sign in")
	g.page.followSession("Add the application")
	g.passwords["dev"] = dex.Password(g.page.follow("Add a user"))
	g.openMiniflux("dev")
	g.page.follow("Turn on backups")
	g.checkRecordedSessions()
	g.page.follow("Turn on notifications")
	g.run(0, "addon add webdav --yes --wait")
	g.addState("first")
	g.restrictFiles()

	g = g.recoverOnNewNode()
	g.checkState("first")
	g.page.shell("zae install --set addonBackups.retention=77d --yes")
	g.replaceFirstAdmin()
	g.addState("second")

	g = g.recoverOnNewNode()
	g.checkState("first", "second")
	if _, err := g.signIn("admin"); err == nil || !strings.Contains(err.Error(), "Invalid Email Address") {
		t.Errorf("the sign-in of the removed first admin: %v", err)
	}
	if args := g.get("deploy/zae-operator", ".spec.template.spec.containers[0].args"); !strings.Contains(args, "--backup-retention=77d") {
		t.Errorf("the retention has not returned: %s", args)
	}
}

// guideNode is a node for the tutorial, with a bucket and a fake ntfy server.
type guideNode struct {
	*backupHarness
	page     *tutorial
	admin    string // who uses the CLI
	messages atomic.Int32
}

// newGuideNode applies edits to the page in addition to tutorialNames.
func newGuideNode(h *harness, storage, page, admin string, edits ...string) *guideNode {
	h.Helper()
	values, provider, err := h.PushTutorial(h.ctx)
	h.must(err)
	h.Log("counterpart:", provider)
	h.must(h.UseDomain(node.Domain))
	g := &guideNode{backupHarness: &backupHarness{harness: h, storage: storage, stopS3: func() {}}, admin: admin}
	g.startS3Server()
	h.Cleanup(g.stopS3)
	h.Cleanup(g.dumpTasks)

	ntfyURL := h.serveAt(ntfyAddress, http.HandlerFunc(func(http.ResponseWriter, *http.Request) { g.messages.Add(1) }))
	g.page = newTutorial(h, page, append(edits, tutorialNames(values, "http://"+s3Address, ntfyURL)...)...)
	g.page.confirm = h.confirmAs(admin)
	return g
}

func (g *guideNode) checkRecordedSessions() {
	g.Helper()
	for _, command := range []string{"zae addon backup miniflux", "zae addon restore miniflux --yes"} {
		output := strings.ReplaceAll(g.page.shell(command), node.Domain, "example.org")
		if err := transcript.Check(filepath.Join(testbed.Root(), backupsGuide), command, output, *update); err != nil {
			g.Error(err)
		}
	}
}

func (g *guideNode) signIn(user string) (token string, _ error) {
	issuer := strings.Replace(g.URL, "https://zae.", "https://id.", 1)
	return dex.Token(g.ctx, g.HTTP, issuer, user+"@"+node.Domain, g.passwords[user])
}

// replaceFirstAdmin signs in as a new admin, who blocks and removes the one who installed zae.
func (g *guideNode) replaceFirstAdmin() {
	g.Helper()
	g.admin = "successor"
	g.passwords[g.admin] = dex.Password(g.run(0, "user add "+g.admin+"@"+node.Domain+" --role zaentrum-admin").Stdout)
	g.page.confirm = g.confirmAs(g.admin)
	g.page.shell("zae login; zae user block admin; zae user remove admin --yes", "as "+g.admin)
}

// requestFile signs in with a user's password, and sends a request to WebDAV.
func (g *guideNode) requestFile(user, method, name, content string) (status int, answer string) {
	g.Helper()
	token, err := g.signIn(user)
	g.must(err)
	status, answer, err = g.send(method, g.AddonURL("webdav")+"/"+name, content, "Authorization", "Bearer "+token)
	g.must(err)
	return status, answer
}

// addState adds a row, a file and a blocked user, all with one name, and backs them up.
func (g *guideNode) addState(name string) {
	g.Helper()
	g.passwords[name] = dex.Password(g.run(0, "user add "+name+"@"+node.Domain+" --role zaentrum-admin").Stdout)
	if status, answer := g.requestFile(name, http.MethodPut, name, name); status != http.StatusCreated {
		g.Fatalf("PUT: %d %s", status, answer)
	}
	g.run(0, "user block "+name)
	g.psql("miniflux", "insert into categories (user_id, title) select id, '"+name+"' from users where username = 'dev'")
	g.page.shell("zae addon backup miniflux; zae addon backup webdav")
}

// restrictFiles excludes dev from WebDAV after its last backup, and waits until that is saved.
func (g *guideNode) restrictFiles() {
	g.Helper()
	g.run(0, "addon upgrade webdav --role zaentrum-admin --yes --wait")
	g.awaitSaved("/routes", `"roles":["zaentrum-admin"]`)
}

// awaitSaved waits until a file of the installation's latest snapshot contains a string.
func (g *guideNode) awaitSaved(file, want string) {
	g.Helper()
	var err error
	g.restic, err = g.PushRestic(g.ctx)
	g.must(err)
	wait.For(g, file+" is saved", func() error {
		content, err := g.resticCommand("dump", "--no-lock", "--tag", "part=installation", "latest", file).Output()
		if err != nil {
			return err
		}
		return wait.Contains(string(content), want)
	})
}

// checkState checks what the tutorial, addState and restrictFiles have added.
func (g *guideNode) checkState(names ...string) {
	g.Helper()
	g.openMiniflux("dev")
	const categories = "select title from categories join users on users.id = user_id where username = 'dev' and title <> 'All' order by 1"
	if got := g.psql("miniflux", categories); got != strings.Join(names, "\n") {
		g.Errorf("dev has the categories %q, want %q", got, names)
	}
	for _, name := range names {
		if status, answer := g.requestFile(g.admin, http.MethodGet, name, ""); answer != name {
			g.Errorf("the file %s: %d %s", name, status, answer)
		}
		if status, _ := g.requestFile(name, http.MethodGet, name, ""); status != http.StatusForbidden {
			g.Errorf("the blocked user %s got status %d", name, status)
		}
		if status, _ := g.requestFile("dev", http.MethodGet, name, ""); status != http.StatusForbidden {
			g.Errorf("the excluded user got status %d", status)
		}
	}
	g.page.shell("zae problem test-notification; zae user list; zae check", "delivered: ntfy")
	if g.messages.Load() == 0 {
		g.Error("no notification has arrived")
	}
}

// awaitTasks waits until no backup task runs. One that is killed with the node could leave an exclusive lock, which blocks the
// next node's backups for 30 minutes.
func (g *guideNode) awaitTasks() {
	g.Helper()
	wait.For(g, "the backup tasks have finished", func() error {
		const phases = `jsonpath={range .items[*]}{.metadata.name}={.status.phase}{"\n"}{end}`
		tasks := slices.DeleteFunc(strings.Fields(g.kubectl("get", "zbackup", "-o", phases)), func(task string) bool {
			return strings.HasSuffix(task, "=Succeeded") || strings.HasSuffix(task, "=Failed")
		})
		return wait.Len(tasks, 0)
	})
}

var valuesCommands = regexp.MustCompile(`(?m)^  kubectl .*\n  zae install .*`)

// recoverOnNewNode loses the node, and runs those steps of the recovery guide that every installation needs.
func (g *guideNode) recoverOnNewNode() *guideNode {
	g.Helper()
	g.awaitTasks()
	next := newGuideNode(g.loseNode(node.Options{ACME: true}), g.storage, recoveryGuide, g.admin)
	next.passwords = g.passwords
	next.followInstall()
	next.page.follow("5. Sign in")
	restored := next.followOnTerminal("7. Restore the addons", "users and blocks", "API tokens")
	next.followSettings(restored)
	return next
}

// tutorialNames returns the edits that replace the tutorial's example names.
func tutorialNames(values, s3URL, ntfyURL string) []string {
	return []string{
		"https://s3.example.org", s3URL,
		"https://ntfy.example.org", ntfyURL,
		"example.org", node.Domain,
		"zae install --domain", "zae install -f " + values + " --domain",
		"zae install --context practice --domain", "zae install -f " + values + " --context practice --domain",
		"$RESTIC_PASSWORD", resticPassword,
		"$AWS_ACCESS_KEY_ID", s3AccessKey,
		"$AWS_SECRET_ACCESS_KEY", s3SecretKey,
	}
}
