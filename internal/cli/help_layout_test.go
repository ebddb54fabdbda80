package cli

import (
	"io"
	"regexp"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/cli/shared/cmdutil"
)

func TestHelp_PlatformFlagsComeLast(t *testing.T) {
	t.Parallel()
	for path, names := range platformFlags {
		cmd, _, err := Commands().Find(strings.Fields(path)[1:])
		if err != nil {
			t.Fatal(err)
		}
		_, rest, _ := strings.Cut(cmd.UsageString(), platformFlagsTitle+":\n")
		section, next, _ := strings.Cut(rest, "\n\n")
		for name := range strings.FieldsSeq(names) {
			if !strings.Contains(section, " --"+name+" ") {
				t.Errorf("%s: the platform's section lacks --%s:\n%s", path, name, section)
			}
		}
		if !strings.HasPrefix(next, "Global flags:") {
			t.Errorf("%s: the platform's section is followed by:\n%s", path, next)
		}
	}
}

func TestHelp_BeginsWithOneSentenceAndExamples(t *testing.T) {
	t.Parallel()
	beginning := regexp.MustCompile(`^(.+\n)?.+\.\n\nExamples:\n  zae `)
	parts := regexp.MustCompile(`(?s)^zae extends Kubernetes with addons .*services.*tenant\s+templates\.\n\nExamples:.*zae addon lint .*\n  serve-api +run .*\n  serve-operator +run `)
	for _, cmd := range allCommands(t) {
		if cmd.IsAdditionalHelpTopicCommand() {
			continue
		}
		var help strings.Builder
		cmd.SetOut(&help)
		if err := cmd.Help(); err != nil {
			t.Fatal(err)
		}
		if got := beginning.FindString(help.String()); got == "" || strings.Contains(got, ". ") {
			t.Errorf("the help of %s begins with:\n%.400s", cmd.CommandPath(), help.String())
		}
		if !cmd.HasParent() && !parts.MatchString(help.String()) {
			t.Errorf("the root help omits a system, lint or a server:\n%s", help.String())
		}
	}
}

// helpOf returns a command's help on a terminal of the given width.
func helpOf(t *testing.T, columns string, words ...string) string {
	t.Helper()
	env := func(name string) (string, bool) {
		return map[string]string{"COLUMNS": columns}[name], name == "COLUMNS"
	}
	a := cmdutil.NewApp(cmdutil.Process{Stdout: io.Discard, Stderr: io.Discard, Env: env}, cmdutil.DefaultTiming)
	cmd, _, err := newRoot(a).Find(words)
	if err != nil {
		t.Fatal(err)
	}
	var help strings.Builder
	cmd.SetOut(&help)
	cmd.InitDefaultHelpFlag()
	if err := cmd.Help(); err != nil {
		t.Fatal(err)
	}
	return help.String()
}

func TestHelp_AddIsShort(t *testing.T) {
	t.Parallel()
	help := helpOf(t, "80", "addon", "add")
	if lines := strings.Count(help, "\n"); lines > 90 || !strings.Contains(help, "zae help access") {
		t.Errorf("got %d lines, want at most 90 that name zae help access:\n%s", lines, help)
	}
	for flag := range strings.FieldsSeq(rareAccessFlags + " " + addressFlags) {
		if strings.Contains(help, " --"+flag+" ") {
			t.Errorf("the help of zae addon add lists --%s", flag)
		}
	}
}

func TestHelp_AccessTopicListsEveryAccessFlag(t *testing.T) {
	t.Parallel()
	help := helpOf(t, "100", "access")
	for flag := range strings.FieldsSeq(accessFlags) {
		if !strings.Contains(help, "\n      --"+flag+" ") {
			t.Errorf("zae help access does not list --%s:\n%s", flag, help)
		}
	}
}
