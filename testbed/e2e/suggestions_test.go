package e2e

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/stack"
)

// suggestion returns the first command in a result's stderr that starts with prefix.
func (h *harness) suggestion(r stack.Result, prefix string) string {
	h.Helper()
	advice := regexp.MustCompile(`(?m)^usage: .*$`).ReplaceAllString(r.Stderr, "")
	command := regexp.MustCompile(regexp.QuoteMeta(prefix) + `[^;,\n]*`).FindString(advice)
	if command == "" {
		h.Fatalf("%q is not suggested by\n%s", prefix, r)
	}
	return command
}

// follow runs a suggested command as printed. Without a terminal, flags such as --yes stand in for the user's answers.
func (h *harness) follow(exit int, r stack.Result, prefix string, flags ...string) stack.Result {
	h.Helper()
	split := exec.CommandContext(h.ctx, "sh", "-c", `printf '%s\n' `+h.suggestion(r, prefix))
	words, err := split.Output()
	h.must(err)
	args := strings.Split(strings.TrimSuffix(string(words), "\n"), "\n")[1:]
	return h.zae(exit, append(args, flags...)...)
}

func (h *harness) checkNoAddons() {
	h.Helper()
	if got := h.kubectl("get", "zaddon", "-o", "name"); got != "" {
		h.Errorf("a failed command left %s", got)
	}
}

func TestSuggestions_Login(t *testing.T) {
	h := newHarness(t)
	for _, failed := range []stack.Result{h.zae(5, "addon", "list"), h.zae(2, "login", h.URL)} {
		r, err := h.LoginWith(h.ctx, strings.Fields(h.suggestion(failed, "zae login"))[1:], "admin", nil)
		h.must(err)
		if r.Exit != 0 {
			t.Fatal(r)
		}
		h.zae(0, "addon", "list")
		h.zae(0, "logout")
	}
}

func TestSuggestions_Lifecycle(t *testing.T) {
	h := newHarnessWith(t, options{apps: true})
	h.login()
	notes := h.initChart("notes", "--image", "registry.invalid/notes:1", "--data", "/data")
	const memory = ".spec.template.spec.containers[0].resources.limits.memory"

	t.Log("add: a chart that cannot be installed leaves nothing behind")
	h.zae(1, "addon", "add", h.ref("example"), "--version", "9.9.9", "--yes")
	h.checkOutput(h.follow(0, h.zae(1, "addon", "add", h.ref("violation"), "--yes"), "zae addon explain"), "privileged")
	check := filepath.Join(notes, "templates", "check.yaml")
	h.must(os.WriteFile(check, []byte(`{{ if not .Values.zaentrum.url }}{{ fail "isolate me" }}{{ end }}`), 0o600))
	h.checkOutput(h.follow(1, h.zae(1, "addon", "add", notes, "--mode", "shared", "--yes"), "zae addon render"), "isolate me")
	h.checkNoAddons()
	h.zae(0, "addon", "install", "notes", notes, "--yes", "--wait")
	h.checkOutput(h.zae(1, "addon", "install", "notes", notes, "--yes"), "already exists")

	t.Log("upgrade: the example of a size is valid, and Helm's forms keep the values")
	refused := h.zae(2, "addon", "upgrade", "notes", "--set", "memory=2GB", "--yes")
	size := strings.Fields(h.suggestion(refused, "such as "))[2]
	h.zae(0, "addon", "upgrade", "notes", "--set", "memory="+size, "--dry-run")
	h.zae(0, "addon", "upgrade", "notes", "--set", "memory=2Gi", "--yes", "--wait")
	h.editFile(filepath.Join(notes, "Chart.yaml"), "(?m)^version: .*", "version: 0.2.0")
	h.checkOutput(h.zae(2, "addon", "upgrade", "notes", notes, "--set", "image.tag=3", "--yes"), "would reset: memory;")
	h.zae(0, "addon", "upgrade", "notes", notes, "--set", "image.tag=3", "--reuse-values", "--dry-run")
	h.zae(0, "addon", "upgrade", "--install", "notes", notes, "--yes", "--wait")
	h.waitField("zaddon/notes", ".status.lastAppliedChart.version", "0.2.0")
	h.waitField("deploy/notes", memory, "2Gi")

	t.Log("upgrade: a pending change is in the way")
	h.zae(0, "addon", "upgrade", "notes", "--set", "image.tag=2", "--plan-only", "--yes")
	upgrade := []string{"addon", "upgrade", "notes", "--set", "memory=3Gi", "--yes", "--wait"}
	h.follow(0, h.zae(1, upgrade...), "zae addon discard", "--yes")
	h.zae(0, upgrade...)
	h.waitField("deploy/notes", memory, "3Gi")

	t.Log("rollback: the history has a revision that works")
	h.checkOutput(h.follow(0, h.zae(2, "addon", "rollback", "notes", "--revision", "99", "--yes"), "zae addon history"), `(?m)^\s*2 `)
	h.zae(0, "addon", "rollback", "notes", "2", "--yes", "--wait")
	h.waitField("deploy/notes", memory, "2Gi")

	t.Log("remove: the list has the name, and the flag keeps the data")
	h.checkOutput(h.follow(0, h.zae(3, "addon", "remove", "wiki", "--dry-run"), "zae addon list"), "notes")
	claim := "pvc/" + h.get("zaddon/notes", ".status.volumeClaims[0]")
	uid := h.get(claim, ".metadata.uid")
	keep := strings.Fields(h.suggestion(h.zae(2, "addon", "remove", "notes", "--keep"), "--keep-"))[0]
	removed := h.zae(0, "addon", "remove", "notes", keep, "--yes")
	removed.Stderr = strings.ReplaceAll(removed.Stderr, "./DIRECTORY", notes) // only the user knows where the chart is
	h.follow(0, removed, "zae addon add", "--yes", "--wait")
	h.waitField(claim, ".metadata.uid", uid)
	h.waitField("deploy/notes", memory, "2Gi")
}

func TestSuggestions_WithoutDomain(t *testing.T) {
	h := newHarness(t)
	h.login()
	const fix = "zae install --set apps.domain=DOMAIN"
	h.checkOutput(h.zae(0, "addon", "search"), "cannot install .*gitea.*"+fix)
	h.checkOutput(h.zae(2, "addon", "add", "minifux", "--yes"), `did you mean miniflux\?`)
	h.checkOutput(h.zae(1, "addon", "add", "miniflux", "--create-services", "--yes"), `^error: .*`+fix+`\n$`)
	h.checkOutput(h.zae(1, "addon", "add", "oci://zae.alt/builtin/code-server", "--dry-run"), `refused \(1\)\n.*`+fix+`\n$`)
	h.checkNoAddons()

	t.Log("the suggested command reveals a template's message")
	hello := h.initChart("hello")
	h.must(os.WriteFile(filepath.Join(hello, "templates", "check.yaml"), []byte(`{{ $_ := required "set siteName" .Values.siteName }}`), 0o600))
	refused := h.zae(1, "addon", "add", hello, "--mode", "shared", "--yes")
	h.checkOutput(h.follow(1, refused, "zae addon render"), "set siteName")
	h.follow(0, refused, "zae addon remove", "--yes")
	h.checkNoAddons()

	t.Log("a refused add reports its addon once, and can be repeated")
	add := []string{"addon", "add", h.ref("example"), "--version", "1.2.0", "--yes"}
	const left = "example was created but not installed\nfix the error and run it again; .*\nerror: "
	h.checkOutput(h.zae(1, append(add, "--plan-only")...), left)
	h.checkOutput(h.zae(1, add...), "will be replaced\n"+left)
	newShell(h).run("zae " + strings.Join(add, " ") + " --set-secret database.url=env:DATABASE_URL")
	h.waitPhase("example", "Ready")
}

// CloudNativePG is a fake.
func TestSuggestions_MissingDatabase(t *testing.T) {
	slow(t)
	h := newHarnessWith(t, options{services: true, apps: true})
	h.login()
	h.startServices()
	h.must(h.StartFakePostgresOperator(t.Context()))
	h.checkOutput(h.zae(1, "addon", "add", "miniflux", "--yes", "--plan-only"), "pass --set-secret")
	refused := h.zae(1, "addon", "add", "miniflux", "--yes")
	flags := regexp.MustCompile(`--[a-z-]+`).FindAllString(refused.Stderr, -1)
	if len(flags) != 1 {
		t.Fatalf("got the flags %q, want one:\n%s", flags, refused)
	}
	h.checkOutput(h.zae(0, "addon", "add", "miniflux", "--yes", "--wait", flags[0]), h.AppURL("miniflux"))
}

// The harness has the demo's options. The operator charts are stand-ins, and CloudNativePG is a fake.
func TestCatalog_InstallsOnTheDemo(t *testing.T) {
	slow(t)
	h := newHarnessWith(t, options{services: true, apps: true})
	h.login()
	h.startServices()
	h.must(h.StartFakePostgresOperator(t.Context()))
	charts := strings.Fields(h.zae(0, "addon", "search", "-o", "name").Stdout)
	if len(charts) < 8 {
		t.Fatalf("the catalog has only %v", charts)
	}
	for _, id := range charts {
		name := strings.TrimPrefix(id, "builtin/")
		added := h.zae(0, "addon", "install", name, "--create-services", "--yes", "--wait")
		h.checkOutput(added, h.AppURL(name))
		h.waitPhase(name, "Ready")
	}
}
