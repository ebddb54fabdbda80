package cli

import (
	"regexp"
	"strings"
	"testing"
)

func TestHelp_BeginsWithOneSentenceAndExamples(t *testing.T) {
	t.Parallel()
	beginning := regexp.MustCompile(`^(.+\n)?.+\.\n\nExamples:\n  zae `)
	parts := regexp.MustCompile(`(?s)zae addon lint .*\n  serve-api +run .*\n  serve-operator +run `)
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
			t.Errorf("the root help omits lint or a server:\n%s", help.String())
		}
	}
}
