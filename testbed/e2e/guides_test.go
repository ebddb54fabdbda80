package e2e

import (
	"encoding/base64"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/transcript"
	"zaentrum.io/zae/testbed/internal/wait"
)

// guide is a page of the manual whose shell blocks run in order. Every command must print what a console block
// shows: exactly that if the block is recorded, and otherwise at least those lines.
type guide struct {
	page string
	// from and until limit the run to the text between two headings.
	from, until string
	// mistake is a part of the one command that must fail as a usage error. All others must succeed.
	mistake string
	// apps sets a domain for isolated addons.
	apps bool
	// apiArgs are further flags of the API server.
	apiArgs []string
	// setup creates what the page assumes.
	setup func(*shell)
	// after runs once the first command that contains the key has succeeded. It checks what the page says about the
	// command, or performs a step that the page leaves to the reader.
	after steps
}

type steps map[string]func(s *shell, output string)

func (g guide) name() string { return strings.TrimSuffix(strings.TrimPrefix(g.page, "docs/"), ".md") }

func (g guide) run(s *shell) {
	s.Helper()
	text := readPage(s.T, g.page)
	if g.from != "" {
		_, text, _ = strings.Cut(text, g.from)
	}
	if g.until != "" {
		text, _, _ = strings.Cut(text, g.until)
	}
	commands := guideCommands(text)
	if len(commands) == 0 {
		s.Fatalf("%s has no commands to run", g.page)
	}
	if g.setup != nil {
		g.setup(s)
	}
	pending := maps.Clone(g.after)
	for _, command := range commands {
		output := g.runCommand(s, command)
		for _, key := range slices.Sorted(maps.Keys(pending)) {
			if strings.Contains(command.text, key) {
				pending[key](s, output)
				delete(pending, key)
			}
		}
	}
	for key := range pending {
		s.Errorf("%s has no command that contains %q", g.page, key)
	}
}

// runCommand runs a command, and compares its output with the page.
func (g guide) runCommand(s *shell, command guideCommand) string {
	s.Helper()
	text := strings.TrimSpace(command.text)
	exit := 0
	if g.mistake != "" && strings.Contains(text, g.mistake) {
		exit = 2
	}
	if command.recorded {
		output := s.runOnTerminal(text, transcript.Columns, exit)
		if err := transcript.Check(filepath.Join(testbed.Root(), g.page), text, s.withExampleNames(output), *update); err != nil {
			s.Error(err)
		}
		return output
	}
	output := s.runOnTerminal(text, wideColumns, exit)
	if line, missing := missingLine(output, command.output); missing {
		s.Errorf("%s shows a line that the command did not print: %s", g.page, line)
	}
	return output
}

// prints checks that the command's output contains each text.
func prints(texts ...string) func(*shell, string) {
	return func(s *shell, output string) {
		s.Helper()
		for _, text := range texts {
			if !strings.Contains(output, text) {
				s.Errorf("the output lacks %q", text)
			}
		}
	}
}

// leaves waits until a field of an object has a value. A deleted object has none.
func leaves(object, path, want string) func(*shell, string) {
	return func(s *shell, _ string) {
		s.Helper()
		wait.For(s, object+" has "+path+" = "+want, func() error {
			got, err := s.Kubectl(s.ctx, "", append(strings.Fields("get --ignore-not-found "+object), "-o", "jsonpath={"+path+"}")...)
			if err != nil {
				return err
			}
			return wait.Equal(got, want)
		})
	}
}

func deletes(object string) func(*shell, string) { return leaves(object, ".metadata.name", "") }

func workers(replicas string) func(*shell, string) {
	return leaves("deploy/example-worker", ".spec.replicas", replicas)
}

func deploys(version string) func(*shell, string) {
	return leaves("zaddon/example", ".status.lastAppliedChart.version", version)
}

func installExample(s *shell) {
	s.Helper()
	s.zae(0, "addon", "add", s.ref("example"), "--version", "1.2.0", "--set-secret", "database.url=env:DATABASE_URL", "--yes", "--wait")
}

func installExampleWithToken(s *shell) {
	s.Helper()
	installExample(s)
	s.env = append(s.env, "ZAE_TOKEN="+s.token("admin", "zae"))
}

// linkExamples makes the shell's directory stand in for the checkout.
func linkExamples(s *shell) {
	s.Helper()
	s.must(os.Symlink(filepath.Join(testbed.Root(), "examples"), s.path("examples")))
}

const tryTheInstallation = "## Try the installation"

var gettingStarted = guide{page: "docs/start/try-locally.md", until: "## Services", setup: func(s *shell) {
	s.zae(0, s.addArgs("--yes", "--wait")...)
}, after: steps{
	"addon upgrade":            workers("3"),
	"addon rollback":           workers("2"),
	"kubectl delete configmap": leaves("configmap/example-settings", ".metadata.name", "example-settings"),
	"addon add":                leaves("zaddon/hello", ".status.phase", "Ready"),
	"addon remove":             deletes("deploy/hello"),
}}

var readme = guide{page: "README.md", apps: true, setup: linkExamples, after: steps{
	"addon add":      runsNotes("1.0.0"),
	"addon upgrade":  runsNotes("1.1.0"),
	"addon rollback": runsNotes("1.0.0"),
	"ZAE_TOKEN=":     runsNotes("1.2.0"),
	"addon lint":     prints("0 errors"),
}}

func runsNotes(tag string) func(*shell, string) {
	return leaves("deploy/notes", ".spec.template.spec.containers[0].image", "ghcr.io/example/notes:"+tag)
}

var installGuide = guide{page: "docs/addons/install.md", apps: true, apiArgs: []string{"--backups-off"}, mistake: "worker.replica=", after: steps{
	"addon add":     workers("2"),
	"--plan-only":   workers("2"),
	"addon install": workers("3"),
	"--kept":        prints("example-data"),
}}

// addonGuides each start with an operator, an API server and a signed-in admin.
var addonGuides = []guide{
	readme,
	installGuide,
	{page: "docs/addons/values.md", setup: func(s *shell) {
		installExample(s)
		s.apply(`{apiVersion: v1, kind: Secret, metadata: {name: kept, labels: {zaentrum.io/addon: example, zaentrum.io/keep: "true"}}}`)
	}, after: steps{
		"-f values.yaml":        workers("3"),
		"kubectl delete secret": deletes("secret/kept"),
	}},
	{page: "docs/addons/upgrade.md", setup: installExample, after: steps{
		"addon outdated":          prints("1.3.0"),
		"upgrade example":         deploys("1.3.0"),
		"addon diff":              prints("ConfigMap/example-legacy"),
		"rollback example --wait": deploys("1.2.0"),
		"--revision 2":            deploys("1.3.0"),
		"auto-update":             prints("^1.2"),
	}},
	{page: "docs/addons/access.md", apps: true, setup: func(s *shell) {
		s.zae(0, "addon", "add", s.initChart("notes", "--image", "registry.invalid/notes:1"), "--yes", "--wait")
	}, after: steps{
		"--role":          leaves("zaddon/notes", ".status.route.roles[*]", "readers"),
		"--public-path /": leaves("zaddon/notes", ".status.route.publicPaths[*]", "/v1"),
		"--access public": leaves("zaddon/notes", ".status.route.access} {.status.route.signInPaths[*]", "Public /admin"),
	}},
	{page: "docs/addons/previews.md", setup: installExample, after: steps{"addon diff": workers("1")}},
	{page: "docs/addons/catalog.md", after: steps{"addon add": deploys("1.2.0")}},
	{page: "docs/addons/troubleshoot.md", setup: installExample, after: steps{
		"addon restart": func(s *shell, _ string) {
			// The annotation further down needs a later time, in whole seconds.
			wait.For(s, "a second has passed", func() error {
				return wait.NotContains(s.get("zaddon/example", ".metadata.annotations"), time.Now().UTC().Format("2006-01-02T15:04:05"))
			})
			leaves("deploy/example-worker", ".metadata.generation", "2")(s, "")
		},
		"kubectl annotate": leaves("deploy/example-worker", ".metadata.generation", "3"),
	}},
	{page: "docs/reference/status.md", setup: installExample},
	{page: "docs/addons/gitops.md", setup: installExample, after: steps{
		"addon export": func(s *shell, _ string) {
			s.write("example.yaml", strings.Replace(s.read("example.yaml"), `database.url: ""`, "database.url: postgres://db/example", 1))
		},
		"kubectl wait": func(s *shell, _ string) {
			s.waitField("secret/example-env", ".data.database-url", base64.StdEncoding.EncodeToString([]byte("postgres://db/example")))
		},
	}},
	{page: "docs/addons/adopt.md", setup: func(s *shell) {
		requiredEnv(s.T, "ZAE_HELM")
		chart := filepath.Join(testbed.Root(), "examples/example/1.2.0")
		s.run("helm install example " + chart + " -f " + chart + "/ci/values.yaml --set worker.replicas=2")
	}, after: steps{
		"helm get values": func(s *shell, _ string) {
			// The keys are sorted: config and database are secret, and zaentrum belongs to the platform.
			secrets, rest, _ := strings.Cut(s.read("values.yaml"), "worker:")
			plain, _, _ := strings.Cut(rest, "zaentrum:")
			s.write("secrets.yaml", secrets)
			s.write("values.yaml", "worker:"+plain)
		},
		"addon adopt":    leaves("deploy/example-worker", ".metadata.ownerReferences[0].kind", "ZaentrumAddon"),
		"kubectl delete": workers("2"),
	}},
	{page: "docs/reference/scripting.md", setup: installExampleWithToken, after: steps{
		"addon upgrade": func(s *shell, _ string) {
			prints(`"phase": "Ready"`)(s, s.read("example.json"))
			prints(`"event":"plan"`, `"outcome":"ready"`)(s, s.read("progress.jsonl"))
		},
	}},
	{page: "docs/reference/api.md", setup: installExampleWithToken, after: steps{"curl": prints(`"phase":"Ready"`, "planSummary")}},
	chartGuide,
	{page: "docs/operate/registries.md"},
	{page: "docs/operate/sign-in.md", after: steps{"whoami": prints("zaentrum-admin")}},
}

func TestGuides_GettingStarted(t *testing.T) {
	h := newHarnessWith(t, options{apps: true}) // as the demo does
	h.login()
	gettingStarted.run(newShell(h))
}

// The guides with recorded output run in the fast tier, so that a change of wording cannot leave them out of date.
func TestGuides_Recorded(t *testing.T) { runAddonGuides(t, true) }

func TestGuides_Addons(t *testing.T) {
	slow(t)
	runAddonGuides(t, false)
}

// runAddonGuides runs the guides that have recorded output, or the others.
func runAddonGuides(t *testing.T, recorded bool) {
	t.Helper()
	t.Parallel()
	for _, g := range addonGuides {
		if slices.ContainsFunc(codeBlocks(readPage(t, g.page)), func(b codeBlock) bool { return b.recorded }) != recorded {
			continue
		}
		t.Run(g.name(), func(t *testing.T) {
			apiArgs := append([]string{"--catalog-source=example=oci://" + bed.Registry + "/charts/example"}, g.apiArgs...)
			h := newHarnessWith(t, options{apps: g.apps, apiArgs: apiArgs})
			h.login()
			g.run(newShell(h))
		})
	}
}

// The command reference is generated, TestThreeCommands and TestGuides_Backups run their pages on the real node, and the
// other exempt pages list the commands that run the tests and benchmarks.
func TestGuides_CoverTheManual(t *testing.T) {
	covered := []string{
		"docs/reference/commands.md", "docs/start/tutorial.md", "docs/addons/backups.md", "docs/development/testing.md", "docs/development/benchmarks.md",
		pipelineGuide, // TestPipeline_CommentDescribesDeploy runs it
	}
	for _, g := range slices.Concat(addonGuides, serviceGuides, installationGuides) {
		covered = append(covered, g.page)
	}
	pages, err := fs.Glob(os.DirFS(testbed.Root()), "docs/*/*.md")
	if err != nil || len(pages) == 0 {
		t.Fatalf("found %d pages: %v", len(pages), err)
	}
	for _, page := range pages {
		if !slices.Contains(covered, page) && len(guideCommands(readPage(t, page))) > 0 {
			t.Errorf("no test runs the commands of %s: add a guide, or put <!-- not run: REASON --> before each block", page)
		}
	}
}
