package e2e

import (
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

func TestAccess_SharedOnlyIfTheRouteSaysSo(t *testing.T) {
	h := newHarnessWith(t, options{apiArgs: serveSites(t, "wiki", "files")})
	h.login()

	t.Log("--yes does not choose the shared mode")
	wiki := h.newSite("wiki", declaresManifest)
	h.checkOutput(wiki.add(1, ""), "--mode shared", `zae install --set apps\.domain=DOMAIN`)
	wiki.waitShared(http.StatusNotFound)
	wiki.add(0, "--mode shared")
	wiki.waitShared(http.StatusOK)

	t.Log("a later version does not either")
	files := h.newSite("files", "")
	files.applySpec("1.0.0", "", "Ready")
	files.release("1.1.0", suggestsStaff)
	files.applySpec("1.1.0", "values: {tag: 2}", "Failed")
	h.checkOutput(h.zae(0, "addon", "status", "files"), `set spec.route to \{"mode":"Shared"\}`)
	files.waitShared(http.StatusNotFound)
	files.waitImageTag("1")

	t.Log("a chart without such annotations needs no route")
	files.release("1.0.1", "")
	files.applySpec("1.0.1", "values: {tag: 3}", "Ready")
	files.waitImageTag("3")

	t.Log("an upgrade stores the choice")
	files.change(1, "--version 1.1.0")
	files.waitShared(http.StatusNotFound)
	files.change(0, "--version 1.1.0 --mode shared")
	files.waitShared(http.StatusOK)
}

func TestAccess_TerminalAsksForTheSharedMode(t *testing.T) {
	const add, question = "add CHART --set-secret token=env:MINE --wait", "Use the shared mode instead"
	d := newDesk(newHarnessWith(t, options{apiArgs: serveSites(t, "desk")}))

	c := d.converse(add)
	c.expect(question)
	c.press("\r")
	c.wantExit(1, 0)
	d.checkNoAddons()

	c = d.converse(add)
	c.expect(question)
	c.press("y\r")
	c.confirm().wantExit(0, 1)
	d.waitField("zaddon/desk", ".spec.route.mode", "Shared")
	site{d.harness, "desk"}.waitShared(http.StatusOK)
}

func TestAccess_IsolatingStartsFromTheChart(t *testing.T) {
	h := newHarnessWith(t, options{apps: true, apiArgs: serveSites(t, "files")})
	h.login()
	files := h.newSite("files", suggestsStaff+", zaentrum.io/public-paths: /feed")
	files.applySpec("1.0.0", "route: {mode: Shared}", "Ready")
	files.applySpec("1.0.0", "route: {mode: Isolated}", "Failed")
	files.applySpec("1.0.0", "route: {mode: Shared}", "Ready")

	h.checkOutput(files.change(0, "--mode isolated"), "users with the role staff")
	files.waitAdmits("/", forStaff)
	files.waitAdmits("/feed", forAnyone)

	t.Log("flags override the suggestion, and so does the command that undoes a change")
	files.change(0, "--mode shared")
	files.change(0, "--mode isolated --access signed-in --public-path=")
	files.waitAdmits("/", forSignedIn)
	h.follow(0, files.change(0, "--mode shared"), "zae addon upgrade", "--yes", "--wait")
	files.waitAdmits("/", forSignedIn)
	files.waitAdmits("/feed", forSignedIn)

	t.Log("an isolated addon takes no later suggestion")
	files.release("1.1.0", declaresManifest+", zaentrum.io/access: public")
	files.change(0, "--version 1.1.0")
	files.waitAdmits("/", forSignedIn)
}

func TestAccess_RolesGuardSignInPaths(t *testing.T) {
	h := newHarnessWith(t, options{apps: true, apiArgs: serveSites(t, "blog")})
	h.login()
	blog := h.newSite("blog", declaresManifest)
	wantGuarded := func() {
		t.Helper()
		blog.waitAdmits("/", forAnyone)
		blog.waitAdmits("/admin", forStaff)
	}
	blog.applySpec("1.0.0", "route: {mode: Isolated, access: Roles, roles: [staff]}", "Ready")

	blog.change(0, "--access public --sign-in-path /admin")
	wantGuarded()
	h.checkOutput(h.zae(0, "addon", "status", "blog"), "at /admin, users with the role staff")

	t.Log("a manifest inherits the roles")
	blog.applySpec("1.0.0", "values: {tag: 2}, route: {mode: Isolated, access: Public, signInPaths: [/admin]}", "Ready")
	blog.waitImageTag("2")
	wantGuarded()

	t.Log("the roles are lifted only on request, and the printed commands undo that both ways")
	cleared := blog.change(0, "--clear-roles")
	blog.waitAdmits("/admin", forSignedIn)
	guarded := h.follow(0, cleared, "zae addon upgrade", "--yes", "--wait")
	wantGuarded()
	h.follow(0, guarded, "zae addon upgrade", "--yes", "--wait")
	blog.waitAdmits("/admin", forSignedIn)

	t.Log("kept data returns with its roles")
	blog.change(0, "--access public --role staff")
	h.zae(0, "addon", "remove", "blog", "--keep-data", "--yes", "--wait")
	blog.add(0, "")
	wantGuarded()

	t.Log("--role alone makes it private")
	blog.change(0, "--role staff")
	blog.waitAdmits("/", forStaff)
}

func TestAccess_GroupsNeedAnAccessRule(t *testing.T) {
	h := newHarnessWith(t, options{apps: true, apiArgs: serveSites(t, "budget")})
	h.login()
	budget := h.newSite("budget", declaresManifest)
	notServed := statuses{http.StatusNotFound, http.StatusNotFound, http.StatusNotFound}

	h.checkOutput(budget.add(2, "--group staff"), "--role staff", "--access signed-in")
	h.checkNoAddons()
	budget.applySpec("1.0.0", "route: {mode: Isolated, groups: [staff]}", "Failed")
	budget.waitAdmits("/", notServed)

	h.checkOutput(budget.change(0, "--access signed-in"), "groups sent +staff")
	budget.waitAdmits("/", forSignedIn)
	h.follow(0, budget.change(0, "--group="), "zae addon upgrade", "--yes", "--wait")
	budget.waitField("zaddon/budget", ".status.route.groups[*]", "staff")

	budget.change(0, "--role staff --group=")
	budget.change(0, "--group finance")
	budget.waitAdmits("/", forStaff)
}

func TestAccess_ClientsCannotSetTheChartsUserHeader(t *testing.T) {
	h := newHarnessWith(t, options{apps: true, apiArgs: serveSites(t, "board")})
	h.login()
	const route = "route: {mode: Isolated, publicPaths: [/feed]}"
	board := h.newSite("board", declaresManifest)
	host := h.appHost("board")
	viewer := h.token("viewer", "zae")

	board.applySpec("1.0.0", route, "Ready")
	board.waitTrusts(host, "/", viewer, "root") // like any other header

	board.release("1.1.0", declaresManifest+", zaentrum.io/user-header: "+trustedHeader)
	board.applySpec("1.1.0", route, "Ready")
	board.waitTrusts(host, "/", viewer, "viewer")
	board.waitTrusts(host, "/feed", "", "")

	t.Log("the deployed chart decides while another one is planned")
	board.applySpec("1.0.0", "suspend: true, "+route, "Planned")
	board.waitTrusts(host, "/", viewer, "viewer")

	board.applySpec("1.1.0", "route: {mode: Shared}", "Ready")
	board.waitTrusts("", "/portal/app/board/", "", "")
}

// acceptsOmissions is release 0.14.0, the last to accept the shared mode without a route, and groups without an access rule.
const acceptsOmissions = "a72b0c59"

func TestAccess_UpgradeFromRelease(t *testing.T) {
	h := newUpgradeHarnessWith(t, acceptsOmissions, options{apiArgs: serveSites(t, "wiki", "notes")})
	h.login()
	wiki := h.newSite("wiki", declaresManifest)
	wiki.add(0, "")
	wiki.release("1.1.0", declaresManifest)
	wiki.change(0, "--version 1.1.0")
	notes := h.newSite("notes", declaresManifest)
	notes.add(0, "")
	h.zae(0, "addon", "remove", "notes", "--keep-data", "--yes", "--wait")

	h.upgradeServers()
	t.Log("an addon without a route keeps running, changes its values and rolls back")
	wiki.change(0, "--set tag=2")
	wiki.waitImageTag("2")
	h.zae(0, "addon", "rollback", "wiki", "--revision", "1", "--yes", "--wait")
	wiki.waitImageTag("1")
	wiki.waitShared(http.StatusOK)

	t.Log("its next version needs a route")
	wiki.release("1.2.0", declaresManifest)
	h.checkOutput(wiki.change(1, "--version 1.2.0"), "--mode shared")
	wiki.waitShared(http.StatusOK)

	t.Log("the printed command adds it again")
	h.follow(0, h.zae(0, "addon", "remove", "wiki", "--yes", "--wait"), "zae addon add", "--yes", "--wait")
	wiki.waitShared(http.StatusOK)

	t.Log("kept data returns as shared, but only with its own version")
	notes.release("1.1.0", declaresManifest)
	notes.add(1, "--version 1.1.0 --dry-run --wait=false")
	notes.add(0, "")
	notes.waitShared(http.StatusOK)
}

func TestAccess_UpgradeFromReleaseWithDomain(t *testing.T) {
	h := newUpgradeHarnessWith(t, acceptsOmissions, options{apps: true, apiArgs: serveSites(t, "budget", "blog")})
	h.login()
	const groups = "route: {mode: Isolated, groups: [finance]}"
	const publish = "--access public --sign-in-path /admin"
	budget := h.newSite("budget", declaresManifest)
	budget.applySpec("1.0.0", groups, "Ready")
	blog := h.newSite("blog", declaresManifest)
	blog.add(0, "--role staff")

	t.Log("the release's server refuses roles on a public addon")
	h.use(zae)
	h.checkOutput(blog.change(1, publish), "route.roles")
	blog.waitAdmits("/admin", forStaff)

	h.upgradeServers()
	t.Log("stored groups keep working, and so do later changes and the export")
	budget.waitAdmits("/", forSignedIn)
	budget.release("1.1.0", declaresManifest)
	budget.applySpec("1.1.0", "values: {tag: 2}, "+strings.Replace(groups, "finance", "finance, hr", 1), "Ready")
	budget.waitImageTag("2")
	exported := filepath.Join(t.TempDir(), "budget.yaml")
	h.must(os.WriteFile(exported, []byte(h.zae(0, "addon", "export", "budget").Stdout), 0o600))
	h.zae(0, "addon", "remove", "budget", "--yes", "--wait")
	wait.For(h, "the record is deleted", func() error {
		return wait.Equal(h.get("cm/zaentrum-addon-record.budget", ".metadata.name"), "")
	})
	h.kubectl("apply", "-f", exported)
	h.waitPhase("budget", "Ready")
	budget.waitAdmits("/", forSignedIn)

	t.Log("a replica of the release keeps a public addon with roles private")
	blog.change(0, publish)
	blog.waitAdmits("/", forAnyone)
	h.use(h.released)
	h.restart(h.API)
	blog.waitAdmits("/admin", forStaff)
}
