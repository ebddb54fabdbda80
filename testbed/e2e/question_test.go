package e2e

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const ctrlC = "\x03"

// askingCommand is a command that waits for an answer.
type askingCommand struct {
	name     string
	command  string
	question string
	// yes and no default to y and n, with Enter.
	yes, no string
	// isNew runs the command without an addon, and pending with a change from --plan-only.
	isNew, pending bool
}

var askingCommands = []askingCommand{
	{name: "upgrade", command: "upgrade desk --set level=mine --set-secret token=env:MINE", question: planQuestion},
	{name: "missing input", command: "upgrade desk --clear-secret token", question: "  token:", yes: "my-token\r", no: ctrlC},
	{name: "first add", command: "add CHART --mode shared --set-secret token=env:MINE", question: planQuestion, isNew: true},
	{name: "second add", command: "add CHART --set-secret token=env:MINE", question: planQuestion},
	{name: "editor", command: "values desk --edit", question: planQuestion},
	{name: "rollback", command: "rollback desk --revision 1 --keep-secrets", question: planQuestion},
	{name: "secrets of a rollback", command: "rollback desk --revision 1", question: "Keep the current secrets", no: ctrlC},
	{name: "install", command: "install desk", question: planQuestion, pending: true},
	{name: "discard", command: "discard desk", question: "Discard it?", pending: true},
	{name: "remove", command: "remove desk --keep-values", question: "Remove desk?"},
}

func answerYes(c *conversation, asking askingCommand) { c.press(cmp.Or(asking.yes, "y\r")) }
func answerNo(c *conversation, asking askingCommand)  { c.press(cmp.Or(asking.no, "n\r")) }

// questionEvents are what can happen while a question is open. None lets the command succeed.
var questionEvents = []struct {
	name string
	// other deploys a level on behalf of another client. It may be nil.
	other func(d desk, level string)
	end   func(*conversation, askingCommand)
}{
	{name: "no", end: answerNo},
	{name: "closed terminal", end: func(c *conversation, _ askingCommand) { c.must(c.terminal.Close()) }},
	{name: "SIGKILL", end: func(c *conversation, _ askingCommand) { c.must(c.cmd.Process.Kill()) }},
	{name: "expired token", end: func(c *conversation, asking askingCommand) {
		c.tokenExpired.Store(true)
		answerYes(c, asking)
	}},
	{name: "apply, then no", other: desk.applyManifest, end: answerNo},
	{name: "apply, then yes", other: desk.applyManifest, end: answerYes},
	{name: "admin, then no", other: desk.changeAsAdmin, end: answerNo},
	{name: "admin, then yes", other: desk.changeAsAdmin, end: answerYes},
	{name: "pipeline, then no", other: desk.runPipeline, end: answerNo},
	{name: "pipeline, then yes", other: desk.runPipeline, end: answerYes},
}

// applyManifest syncs a manifest that resumes the addon, and does not mention its secret.
func (d desk) applyManifest(level string) {
	d.Helper()
	manifest := fmt.Sprintf(`{apiVersion: zaentrum.io/v1alpha1, kind: ZaentrumAddon, metadata: {name: desk},
  spec: {chart: {ref: %q, version: 1.0.0}, values: {level: %s}, suspend: false}}`, d.ref("desk"), level)
	_, err := d.Kubectl(d.ctx, "---\n"+manifest, "apply", "--server-side", "--force-conflicts", "-f", "-")
	d.must(err)
}

func (d desk) changeAsAdmin(level string) { d.deploy("upgrade desk --wait --set level=" + level) }

func (d desk) runPipeline(level string) {
	d.deploy("add CHART --reset-values --atomic --no-delete-data --no-resume --set level=" + level)
}

// prepareFor establishes the state in which a command asks its question.
func (d desk) prepareFor(asking askingCommand) {
	d.Helper()
	switch {
	case asking.isNew && d.exists():
		d.deploy("remove desk --wait")
		d.waitLive("")
	case !asking.isNew && !d.exists():
		d.deploy("add CHART --mode shared --set level=one --set-secret token=env:OLD --wait")
		d.deploy("upgrade desk --set level=two --set-secret token=env:NEW --wait")
	}

	if asking.pending {
		d.deploy("upgrade desk --set level=pending --plan-only")
	}
}

// TestQuestion_ChangesNothing runs each command that asks against each event. The fast tier runs the first command against
// all events, and the others against the first.
func TestQuestion_ChangesNothing(t *testing.T) {
	if !allTiers() {
		d := newDesk(newHarness(t))
		for _, asking := range askingCommands[1:] {
			d.checkQuestion(asking, 1)
		}
		d.deploy("discard desk")
		d.checkQuestion(askingCommands[0], len(questionEvents))
		return
	}

	t.Parallel()
	for _, asking := range askingCommands {
		t.Run(asking.name, func(t *testing.T) {
			newDesk(newHarness(t)).checkQuestion(asking, len(questionEvents))
		})
	}
}

// checkQuestion runs a command against the first count events.
func (d desk) checkQuestion(asking askingCommand, count int) {
	for i, event := range questionEvents[:count] {
		d.prepareFor(asking)
		want := d.state()

		c := d.converse(asking.command)
		c.expect(asking.question)
		if got := d.state(); got != want {
			d.Fatalf("%s wrote before its question:\ngot  %s\nwant %s", asking.name, got, want)
		}

		if event.other != nil {
			if asking.isNew {
				d.deploy("add CHART --mode shared --set-secret token=env:NEW --wait")
			}
			level := fmt.Sprint("theirs-", i)
			event.other(d, level)
			d.waitLive("1.0.0 " + level + " new-token")
			want = d.state()
		}

		event.end(c, asking)
		exit := c.finish()
		if got := d.state(); exit == 0 || got != want {
			d.Fatalf("%s, %s: exit %d\ngot  %s\nwant %s\n%s", asking.name, event.name, exit, got, want, c.screen.String())
		}
	}
}

// TestQuestion_InstallsWhatWasConfirmed answers yes, and reads the live Secret.
func TestQuestion_InstallsWhatWasConfirmed(t *testing.T) {
	d := newDesk(newHarness(t))
	d.deploy("add CHART --mode shared --set level=one --set-secret token=env:OLD --wait")

	// A replacement with the same generation is not overwritten.
	d.converse("upgrade desk --set level=mine").confirm(func() {
		d.deploy("remove desk --wait")
		d.deploy("add CHART --mode shared --set level=theirs --set-secret token=env:OLD --wait")
	}).wantExit(1, 1)
	d.waitLive("1.0.0 theirs old-token")

	// A no-op neither asks nor writes.
	before := d.state()
	d.converse("upgrade desk --version 1.0.0").wantExit(0, 1)
	if got := d.state(); got != before {
		t.Errorf("a no-op wrote:\ngot  %s\nwant %s", got, before)
	}

	// A range stays at the previewed version, and an answer replaces --clear-secret.
	d.release("1.1.0")
	c := d.converse("upgrade desk --version ^1 --clear-secret token --atomic")
	c.expect("  token:")
	c.press("my-token\r")
	c.confirm(func() { d.release("1.2.0") }).wantExit(0, 1)
	d.waitLive("1.1.0 theirs my-token")

	c = d.converse("rollback desk --wait")
	c.expect("Keep the current secrets")
	c.press("n\r")
	c.confirm().wantExit(0, 1)
	d.waitLive("1.0.0 theirs old-token")

	// After a conflict, the hint repeats only the edit.
	c = d.converse("values desk --edit").confirm(func() { d.changeAsAdmin("other") })
	c.expect("to apply only your changes: zae addon values desk --set")
	c.expect("level=mine\r\n")
	c.wantExit(1, 1)

	d.converse("values desk --edit --wait").confirm().wantExit(0, 1)
	d.waitLive("1.0.0 mine old-token")

	// The deployed version is pulled again. If its tag moves during the question, the new plan needs its own answer.
	republish := func(mark string) {
		d.release("1.0.0", tarEntry{
			name: "desk/templates/mark.yaml",
			text: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: desk}\ndata: {mark: " + mark + "}",
		})
	}
	republish("first")
	d.converse("upgrade desk --version 1.0.0 --wait").confirm(func() { republish("second") }).confirm().wantExit(0, 2)
	d.waitField("cm/desk", ".data.mark", "second")

	// A local chart's upload may expire at each question.
	local := filepath.Join(t.TempDir(), "desk.tgz")
	d.must(os.WriteFile(local, tarball(t, deskFiles("2.0.0")...), 0o600))
	expire := func() {
		if d.kubectl("delete", "cm", "-l", "zaentrum.io/stored-chart=true", "-o", "name") == "" {
			t.Error("no chart was uploaded")
		}
	}
	c = d.converse("upgrade desk --clear-secret token --wait --chart " + local)
	c.expect("  token:")
	expire()
	c.press("my-token\r")
	c.confirm(expire).wantExit(0, 1)
	d.waitLive("2.0.0 mine my-token")

	// --yes has no question, and so sends no preview.
	log := d.zae(0, d.args("upgrade desk --set level=scripted --yes --wait --debug")...).Stderr
	t.Logf("the requests of --yes:\n%s", log)
	if !strings.Contains(log, "debug: PATCH") || strings.Contains(log, "addon-previews") {
		t.Error("want a PATCH, and no preview")
	}
}
