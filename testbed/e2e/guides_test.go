package e2e

import (
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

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
	// exits has the exit status of each command that contains the key. All other commands must succeed.
	exits map[string]int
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
	for key, status := range g.exits {
		if strings.Contains(text, key) {
			exit = status
		}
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

// addonGuides each start with an operator, an API server and a signed-in admin.
var addonGuides = slices.Concat([]guide{readme, openIDConnectGuide}, lifecycleGuides, deliveryGuides, operatorGuides)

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
			g.run(newGuideShell(h))
		})
	}
}

// The command reference is generated, TestThreeCommands, TestGuides_Backups and TestGuides_Recovery run their pages on the
// real node, and the other exempt pages list the commands that run the tests and benchmarks.
func TestGuides_CoverTheManual(t *testing.T) {
	covered := []string{
		"docs/reference/commands.md", "docs/start/tutorial.md", "docs/addons/backups.md", "docs/operate/recovery.md",
		"docs/development/testing.md", "docs/development/benchmarks.md",
	}
	for _, g := range slices.Concat(addonGuides, serviceGuides, tenantGuides, installationGuides) {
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
