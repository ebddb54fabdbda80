package nodetest

import (
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/dex"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

const (
	recoveryGuide = "docs/operate/recovery.md"
	// wideTerminal has enough columns that no printed command is wrapped.
	wideTerminal = 250

	companyRows = "SELECT n FROM entries ORDER BY n"
)

// TestGuides_Recovery loses a cluster, and runs every command of the recovery guide: the practice run on a second node, and
// then the recovery on a third.
func TestGuides_Recovery(t *testing.T) {
	tier.Slow(t)
	lost := newLostCluster(t)
	t.Run("practice", func(t *testing.T) { lost.testPractice(lost.startSuccessor(t)) })
	t.Run("recovery", func(t *testing.T) { lost.testRecovery(lost.startSuccessor(t)) })
}

func (lost *lostCluster) testRecovery(g *guideNode) {
	lost.company.connect(g.harness)
	g.page.follow("1. Prepare")
	g.followInstall()
	g.followDatabaseRestore(lost.snapshot)
	g.followOnTerminal("4. Add your registry logins")
	g.page.follow("5. Sign in")

	services := g.page.takeBlocks("6. Create the other services", 2)
	g.page.shell(strings.TrimSpace(services[0])+" || echo exit $?", "needs the service postgres/company", "exit 1")
	g.page.runOnTerminal(services[1], wideTerminal)

	restored := g.followOnTerminal("7. Restore the addons", "kept the current rows of postgres/company")
	g.followSettings(restored)
	g.page.follow("9. Resume GitOps and pipelines")
	g.awaitWiki("1.1.0")
	g.page.follow("10. Check the result")

	if got := lost.company.query(g.harness, companyRows); got != "1 2 3 4 5" {
		g.Errorf("after the recovery, the external database has the rows %q, want the newer ones too", got)
	}
	lost.checkAddons(g, "1 2 3 4 5")
	lost.checkTokens(g)
	lost.checkLossesAreListed(g)
	g.page.shell("zae whoami; zae user list; zae problem test-notification", "user admin", "delivered: ntfy")
	g.run(0, "audit --limit 0 -o json", "guest") // only the lost cluster has added that user
	g.checkWikiUpgrades()
	g.checkKeptClaim()
	lost.checkOverwrite(g, restored)
	lost.checkSharedDatabaseStays(g)
	g.checkServiceChanges()

	g.page.takeSection(practiceHeading)
	if block := shellBlock.FindString(g.page.text); block != "" {
		g.Errorf("this part of the guide did not run:\n%s", block)
	}
}

// followOnTerminal runs the one block of a section, confirms its plans, and checks that the output contains each of want.
func (g *guideNode) followOnTerminal(heading string, want ...string) string {
	g.Helper()
	output := g.page.runOnTerminal(g.page.takeBlocks(heading, 1)[0], wideTerminal)
	g.page.wantOutput(output, want)
	return output
}

// followInstall installs zae for the admin who uses the CLI, and remembers their new password.
func (g *guideNode) followInstall() {
	g.Helper()
	script := strings.Replace(g.page.takeBlocks("2. Install zae", 1)[0], "--email admin@", "--email "+g.admin+"@", 1)
	g.passwords[g.admin] = dex.Password(g.page.runOnTerminal(script, wideTerminal))
}

// followDatabaseRestore runs the commands of the page that step 3 links to.
func (g *guideNode) followDatabaseRestore(snapshot string) {
	g.Helper()
	g.page.wantOutput(g.page.takeSection("3. Restore zae's database"), []string{"(database.md#restore-a-backup)"})
	page := newDatabasePage(g.harness)
	page.write(snapshotFile, snapshot)
	page.shell(page.commands("Restore a backup"))
}

var installationID = regexp.MustCompile(`recovering installation (\w+):`)

// followSettings also checks that the guide's commands are those that the restore printed, except for the example ID.
func (g *guideNode) followSettings(restored string) {
	g.Helper()
	id := installationID.FindStringSubmatch(restored)
	if id == nil {
		g.Fatal("the restore named no installation")
	}
	script := strings.ReplaceAll(g.page.takeBlocks("8. Apply zae's settings", 1)[0], "92e4441a", id[1])
	g.page.wantOutput(restored, strings.Split(strings.TrimSpace(script), "\n"))
	g.page.runOnTerminal(script, wideTerminal)
}

// checkAddons reads the addons' rows and secrets, and their files as the user dev, who signs in with the old password.
func (lost *lostCluster) checkAddons(g *guideNode, shopRows string) {
	g.Helper()
	if got := g.entries(); got != 3 {
		g.Errorf("the ledger has %d rows and files, want 3", got)
	}
	if g.addonSecrets() != lost.secrets {
		g.Error("a generated key or a secret input has changed")
	}
	rows := g.exec("deploy/shop", `psql -Atc "`+companyRows+`" "$DATABASE"`)
	if got := strings.Join(strings.Fields(rows), " "); got != shopRows {
		g.Errorf("shop reads the rows %q, want %q", got, shopRows)
	}
	g.awaitFile("ledger", "entries/2", "2")
	g.awaitFile("shop", "invoice", "invoice")
	g.awaitFile("wiki", "page", "welcome")
}

// awaitFile waits because an addon's certificate can be issued after it is Ready.
func (g *guideNode) awaitFile(addon, path, want string) {
	g.Helper()
	token, err := g.signIn("dev")
	g.must(err)
	wait.For(g, addon+" serves "+path, func() error {
		_, content, err := g.send(http.MethodGet, g.AddonURL(addon)+"/"+path, "", "Authorization", "Bearer "+token)
		if err != nil {
			return err
		}
		return wait.Equal(strings.TrimSpace(content), want)
	})
}

// checkTokens checks that the token from the guide's command replaces the lost cluster's.
func (lost *lostCluster) checkTokens(g *guideNode) {
	g.Helper()
	created, err := os.ReadFile(filepath.Join(g.page.dir, "ci-token"))
	g.must(err)
	for token, exit := range map[string]int{lost.apiToken: 5, strings.TrimSpace(string(created)): 0} {
		result, err := g.Zae(g.ctx, stack.Call{Args: []string{"addon", "status", "wiki"}, Env: []string{"ZAE_TOKEN=" + token}})
		g.must(err)
		if result.Exit != exit {
			g.Errorf("want exit %d with this token: %s", exit, result)
		}
	}
}

// loss is a row of the guide's list of what does not return, and a pattern for the objects that it explains.
type loss struct {
	row     string
	objects *regexp.Regexp
}

var listedLosses = []loss{
	{"An addon without a backup", regexp.MustCompile(`\blate\b`)},
	{"A managed PostgreSQL that no addon is bound to", regexp.MustCompile(`\breports\b`)},
	{"The CronJob `zae-backup`", regexp.MustCompile(`/zae-backup$`)},
	{"The key in the ConfigMap `zae-oidc`", regexp.MustCompile(`^configmap/zae-oidc$`)},
}

// checkLossesAreListed compares the two clusters. The guide's list must have a row for each difference.
func (lost *lostCluster) checkLossesAreListed(g *guideNode) {
	g.Helper()
	rows := []string{"API tokens"} // see checkTokens
	current := g.durableObjects("")
	for _, object := range lost.objects {
		if slices.Contains(current, object) {
			continue
		}
		i := slices.IndexFunc(listedLosses, func(l loss) bool { return l.objects.MatchString(object) })
		if i < 0 {
			g.Errorf("%s did not return, and no row of the guide explains that", object)
			continue
		}
		rows = append(rows, listedLosses[i].row)
	}
	if g.get("zaentrums/platform", ".spec.vpn") == "" {
		rows = append(rows, "`spec.vpn`")
	}
	if users := g.run(0, "user list"); strings.Contains(users.Stderr, "reset-password guest") {
		rows = append(rows, "Invitation links")
	}

	rows = slices.Compact(slices.Sorted(slices.Values(rows)))
	g.Log("did not return:", rows)
	g.page.wantOutput(g.page.takeSection("What does not return"), rows)
}

// checkKeptClaim checks that the PVC of board has returned as kept data, and reads its file once the chart renders it again.
func (g *guideNode) checkKeptClaim() {
	g.Helper()
	if owner := g.get("pvc/board", `.metadata.annotations.zaentrum\.io/owner`); owner != "kept" {
		g.Errorf("the PVC of board has the owner %q, want kept", owner)
	}
	applyBoard := g.pushBoard()
	applyBoard(boardWithStorage, "Ready")
	g.wantFile("board", "after the chart rendered the recovered PVC")
}

var overwriteCommand = regexp.MustCompile(`(?s)postgres/company already has tables.*?zae\s+(addon\s+restore\s+shop\s+--backup\s+\w+)`)

// checkOverwrite runs the command that the restore printed for the surviving database.
func (lost *lostCluster) checkOverwrite(g *guideNode, restored string) {
	g.Helper()
	command := overwriteCommand.FindStringSubmatch(restored)
	if command == nil {
		g.Fatal("the restore printed no command that overwrites the surviving database")
	}
	g.run(0, command[1]+" --yes")
	if got := lost.company.query(g.harness, companyRows); got != "1 2 3" {
		g.Errorf("after the printed command, the external database has the rows %q, want the backup's", got)
	}
}

// checkSharedDatabaseStays checks that the restore of a second addon also leaves the newer rows of a surviving database.
func (lost *lostCluster) checkSharedDatabaseStays(g *guideNode) {
	g.Helper()
	g.run(0, "addon add "+g.pushLedgerAs("till")+" --version 1.0.0 --bind database=postgres/company --yes --wait")
	g.run(0, "addon backup till")
	g.run(0, "addon remove till --yes --wait")
	lost.company.query(g.harness, "INSERT INTO entries (n) VALUES (6)")

	g.run(0, "addon restore till --yes", "postgres/company already has tables, so it keeps its rows")
	if got := lost.company.query(g.harness, companyRows); got != "1 2 3 6" {
		g.Errorf("after the restore of a second addon, the shared database has the rows %q, want the newer one too", got)
	}
}

// checkWikiUpgrades changes only the version in the manifest, and applies it without --force-conflicts.
func (g *guideNode) checkWikiUpgrades() {
	g.Helper()
	g.page.shell("sed -i s/1.1.0/1.2.0/ wiki.yaml; kubectl apply --server-side -f wiki.yaml")
	g.awaitWiki("1.2.0")
}

// checkServiceChanges applies the manifest of a restored service as the guide says, and then a change without --force-conflicts.
func (g *guideNode) checkServiceChanges() {
	g.Helper()
	g.applyLedgerService("1Gi", "--force-conflicts")
	g.applyLedgerService("2Gi")
	if got := g.entries(); got != 3 {
		g.Errorf("after a change of its service, the ledger has %d rows and files, want 3", got)
	}
}

// awaitWiki waits until a version of the wiki serves the file from its backup.
func (g *guideNode) awaitWiki(version string) {
	g.Helper()
	g.awaitFile("wiki", "version", version)
	g.awaitFile("wiki", "page", "welcome")
	g.waitPhase("wiki", "Ready")
}
