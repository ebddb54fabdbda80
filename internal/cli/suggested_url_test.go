package cli

import (
	"strings"
	"testing"

	"zaentrum.io/zae/internal/cli/shared/ui"
)

// printerWithURL returns the printer of a command that was run with --url U.
func printerWithURL() *ui.Printer {
	a := testApp()
	newRoot(a)
	a.Out.ServerURL = func() string { return "U" }
	return a.Out
}

func TestServerURL_FollowsTheCommandTree(t *testing.T) {
	t.Parallel()
	p := printerWithURL()
	withoutServer := []string{
		"access", "addon explain", "addon lint", "addon package", "addon push", "addon render", "capability scan", "completion", "context", "environment", "exit-codes",
		"extension", "help", "install", "registry", "serve-", "template", "uninstall", "version",
	}
	for _, cmd := range allCommands(t) {
		path := cmd.CommandPath()
		want := !cmd.HasSubCommands()
		for _, prefix := range withoutServer {
			want = want && !strings.HasPrefix(path, "zae "+prefix)
		}
		if got := p.WithServerURL("run " + path); strings.HasSuffix(got, path+" --url U") != want {
			t.Errorf("got %q, want --url: %t", got, want)
		}

		canUseBoth := path == "zae addon exec" || cmd.Flags().Lookup("direct") != nil
		if want && cmd.Flags().Lookup("kubeconfig") != nil && !canUseBoth {
			t.Errorf("%s refuses --url; mark it with cmdutil.NoServer", path)
		}
	}
}

func TestServerURL_InSentences(t *testing.T) {
	t.Parallel()
	p := printerWithURL()
	for _, want := range []string{ // @ stands for the added flag
		"to delete it: zae service delete@ postgres/main",
		"run zae addon install@ a or zae addon remove@ a; see: zae problem list@.",
		"run zae addon add@ or zae addon upgrade@ with --plan-only instead",
		"did you mean zae addon list@? (see zae token list@)",
		"the addon's data is in zae's backup; the admins' command is zae addon restore@ a",
		"zae addon exec@ a -- zae addon list --url b",
		"zae addon upgrade@ a --set 'b=run zae addon list' --set 'c=--url'",
		`greeting: "run zae addon list" is too long`,
		"zae user reset-password@ dev --link",
		"zae login --url https://other, or zae addon list --url=https://other",
		"zae --url https://other addon list",
		"zae install --set apps.domain=example.org",
		"zae user reset-password dev --direct",
		"zae user add dev --context prod, or zae user remove dev -n zae",
		"zae logout --all",
		"zae template status a --kubeconfig file --context prod",
		"see: zae addon restore --help",
		"kubectl -n zae check, because zae keeps a zae addon running",
	} {
		text := strings.ReplaceAll(want, "@", "")
		want = strings.ReplaceAll(want, "@", " --url U")
		if got := p.WithServerURL(text); got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
		if got := p.WithServerURL(want); got != want {
			t.Errorf("the flag is doubled: %s", got)
		}
	}
}
