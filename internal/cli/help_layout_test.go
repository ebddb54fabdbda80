package cli

import (
	"regexp"
	"strings"
	"testing"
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
