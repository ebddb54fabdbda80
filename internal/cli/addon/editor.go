package addon

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"strings"
	"syscall"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/prompt"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/cli/valueflags"
	"zaentrum.io/zae/internal/cli/valuesfile"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/inputs"
	"zaentrum.io/zae/internal/values"
)

// editorCommand is the command that edits a file: VISUAL, else EDITOR, else vi where there is one.
func editorCommand(a *cmdutil.App) (string, error) {
	for _, name := range []string{"VISUAL", "EDITOR"} {
		if text := strings.TrimSpace(a.Env(name)); text != "" {
			return text, nil
		}
	}
	if _, err := exec.LookPath("vi"); err == nil {
		return "vi", nil
	}
	return "", fault.New(fault.Usage, "there is no editor; %s", valueflags.NothingSent).
		WithHint("set EDITOR, such as EDITOR=nano, or give --set, --unset or --values")
}

// edit is plain values on their way through an editor. Whatever becomes of them, the file stays until they are
// installed, so that nothing that somebody wrote is lost.
type edit struct {
	ch        *change
	editor    string // the editor's command
	file      string
	before    map[string]any // the plain values as they were
	original  string         // the file's text before anybody edited it
	temporary bool           // the file, and its directory, are ours to take away
	schema    *inputs.Schema
}

// newEdit writes the file to be edited, or takes the one that was kept.
func newEdit(ch *change, how, resume string) (*edit, error) {
	if err := valuesfile.CheckNoSecrets(ch.before); err != nil {
		return nil, err
	}
	before, err := valueflags.Normalize(ch.before.Values)
	if err != nil {
		return nil, err
	}
	e := &edit{ch: ch, editor: how, file: resume, before: before, schema: valueflags.PlannedSchema(ch.before)}
	if resume != "" {
		if _, err := os.Stat(resume); err != nil {
			return nil, fault.New(fault.Usage, "--resume %s: there is no such file", ui.Printable(resume)).Because(err)
		}
		return e, nil
	}
	text, err := valuesfile.ForAddon(ch.before, before, " Save to have the change planned; an empty file changes nothing.")
	if err != nil {
		return nil, err
	}
	dir, err := os.MkdirTemp(ch.a.Env("TMPDIR"), "zae-values-") // for the person alone
	if err != nil {
		return nil, fault.New(fault.Usage, "there is no room for a file to edit").Because(err).WithHint("set TMPDIR to a directory that can be written to")
	}
	e.file, e.temporary, e.original = filepath.Join(dir, ch.name+".yaml"), true, text
	if err := os.WriteFile(e.file, []byte(text), 0o600); err != nil {
		return nil, errors.Join(fault.New(fault.Usage, "there is no room for a file to edit").Because(err), os.RemoveAll(dir))
	}
	return e, nil
}

// loop edits, judges and plans, again and again until the person is content or gives up.
func (e *edit) loop(ctx context.Context) error {
	a := e.ch.a
	for {
		if err := e.run(ctx); err != nil {
			return err
		}
		tree, wrong, err := e.read(ctx)
		if err != nil {
			return err
		}
		switch {
		case len(wrong) > 0:
			err = &ui.DetailedError{Fault: fault.New(fault.Invalid, "the values are not as they have to be (%d)", len(wrong)), Details: wrong}
		case tree == nil:
			return fault.New(fault.Declined, "the file is empty: given up")
		case reflect.DeepEqual(tree, e.before) && !e.ch.wrote:
			a.Err.Printf("nothing is changed; nothing was sent\n")
			return nil
		default:
			e.ch.values.FromFiles = tree
			if err = e.send(ctx, tree); err == nil {
				err = e.ch.reviewPlan(ctx)
			}
			if err == nil || fault.CodeOf(err) != fault.PlanBlocked && fault.CodeOf(err) != fault.Invalid {
				return err
			}
		}
		a.PrintError(fault.From(err), err, nil)
		if again := a.Confirm(ctx, "Edit again?"); again != nil {
			if fault.CodeOf(again) == fault.Declined {
				again = fault.New(fault.CodeOf(err), "the values were not taken")
			}
			return again
		}
		if err := e.annotate(ctx, err); err != nil {
			return err
		}
	}
}

// keep says where the file is. One that nobody wrote anything into is taken away.
func (e *edit) keep() {
	if text, err := os.ReadFile(e.file); e.temporary && err == nil && (strings.TrimSpace(string(text)) == "" || string(text) == e.original) {
		_ = e.cleanup() // what stays of it is empty
		return
	}
	e.ch.a.Err.Printf("the edit is kept in %s; to go on with it: %s\n", e.file, ui.CommandLine("zae addon values", e.ch.name, "--resume", e.file))
}

// cleanup takes the file away.
func (e *edit) cleanup() error {
	if !e.temporary {
		return nil
	}
	return os.RemoveAll(filepath.Dir(e.file))
}

// run has the file edited. What interrupts at the keyboard is the editor's while it runs.
func (e *edit) run(ctx context.Context) error {
	a := e.ch.a
	cmd := exec.CommandContext(ctx, "sh", "-c", e.editor+` "$@"`, "sh", e.file)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = a.Process.Stdin, a.Process.Stderr, a.Process.Stderr
	cmd.Cancel = func() error {
		if fault.CodeOf(context.Cause(ctx)) == fault.Terminated {
			return cmd.Process.Signal(syscall.SIGTERM)
		}
		return nil
	}
	err := cmd.Run()
	switch {
	case ctx.Err() != nil:
		return context.Cause(ctx)
	case err != nil:
		return fault.New(fault.Declined, "the editor ended with an error").Because(err).WithHint("EDITOR or VISUAL names another one")
	}
	return nil
}

// errorMark starts the lines at the top of the file that say what is wrong with it.
const errorMark = "#! "

// read reads the file, and says what is wrong with it. Without a tree and anything wrong, it is empty.
func (e *edit) read(ctx context.Context) (map[string]any, []ui.Detail, error) {
	text, err := cmdutil.ReadFile(ctx, e.file)
	if err != nil {
		return nil, nil, cmdutil.ReadError(err, fault.New(fault.Usage, "the values file %s %s", ui.Printable(e.file), cmdutil.ReadFailure(err)))
	}
	if strings.TrimSpace(string(text)) == "" {
		return nil, nil, nil
	}
	tree, err := values.Decode(text)
	if err != nil {
		return nil, []ui.Detail{{Message: fault.From(err).Message}}, nil
	}
	var wrong []ui.Detail
	if line := valueflags.RoundedLine(text); line > 0 && valueflags.RoundedLine([]byte(e.original)) == 0 {
		wrong = append(wrong, ui.Detail{Message: fmt.Sprintf("line %d: an integer is too large to be held exactly", line), Fix: "if it is text for the chart, write it in quotes"})
	}
	if _, there := tree[v1alpha1.PlatformKey]; there {
		wrong = append(wrong, ui.Detail{Message: v1alpha1.PlatformKey + ": the key is the platform's own and cannot be set"})
	}
	for _, path := range e.schema.PlainSecrets(tree) {
		fix := "leave it out"
		if valuesfile.RemoveSecret(values.CloneTree(tree), path) == path {
			fix += ", and give " + ui.CommandLine("zae addon values", e.ch.name, "--set-secret", path)
		}
		wrong = append(wrong, ui.Detail{Message: path + ": is a secret input, and does not belong into a file", Fix: fix})
	}
	for _, in := range e.schema.Inputs() {
		if in.Secret || in.Generate != "" || in.Unaddressable || in.Type == inputs.TypeJSON {
			continue
		}
		v, there := values.Get(tree, strings.Split(in.Path, "."))
		if !there || v == nil {
			continue
		}
		if what := prompt.ValidateValue(in, v); what != "" {
			wrong = append(wrong, ui.Detail{Message: in.Path + ": " + what, Fix: strings.Join(prompt.Constraints(in), ", ")})
		}
	}
	for _, path := range valueflags.LeafPaths(tree, nil) {
		dotted := values.JoinPath(path)
		if _, was := values.Get(e.before, path); was || e.schema.Standing(path) != inputs.Undeclared {
			continue
		}
		if near := valueflags.NearPath(dotted, valueflags.InputPaths(e.schema, false)); near != "" {
			wrong = append(wrong, ui.Detail{Message: dotted + ": the chart has no such input", Fix: "did you mean " + near + "?"})
		}
	}
	return tree, wrong, nil
}

// annotate writes what is wrong on top of the file.
func (e *edit) annotate(ctx context.Context, why error) error {
	text, err := cmdutil.ReadFile(ctx, e.file)
	if err != nil {
		return cmdutil.ReadError(err, fault.New(fault.Usage, "the values file %s %s", ui.Printable(e.file), cmdutil.ReadFailure(err)))
	}
	var out strings.Builder
	for _, line := range errorLines(why) {
		out.WriteString(errorMark + e.ch.a.Err.Sanitize(line) + "\n")
	}
	for line := range strings.Lines(string(text)) {
		if !strings.HasPrefix(line, errorMark) {
			out.WriteString(line)
		}
	}
	if err := os.WriteFile(e.file, []byte(out.String()), 0o600); err != nil {
		return fault.New(fault.Usage, "the values file %s cannot be written", ui.Printable(e.file)).Because(err)
	}
	return nil
}

// errorLines is an error line by line.
func errorLines(err error) []string {
	lines := []string{fault.From(err).Message}
	var d *ui.DetailedError
	if errors.As(err, &d) {
		lines = []string{d.Fault.Message + ":"}
		for _, l := range d.Details {
			lines = append(lines, "  "+strings.Join(ui.NonEmpty(l.Message, l.Fix), "; "))
		}
	}
	return lines
}

// editValues has the plain values edited, and takes what comes of it to the end.
func editValues(ctx context.Context, a *cmdutil.App, name string, o *valuesOptions) error {
	how, err := editorCommand(a)
	if err != nil {
		return err
	}
	ch, err := newChangeToExisting(ctx, a, name, &o.changeFlags, &valueflags.Flags{})
	if err != nil {
		return err
	}
	defer ch.c.Close()
	e, err := newEdit(ch, how, o.resume)
	if err != nil {
		return err
	}
	err = e.loop(ctx)
	if err == nil && !ch.wrote {
		return e.cleanup()
	}
	if !ch.wrote { // which the file's being kept goes with
		a.Err.Printf("nothing was sent, and nothing of %s is changed\n", name)
		e.keep()
		return err
	}
	err = ch.finish(ctx, err)
	if err == nil || ch.installed {
		return errors.Join(err, e.cleanup())
	}
	e.keep()
	return err
}

// send writes what was saved, to be planned.
func (e *edit) send(ctx context.Context, tree map[string]any) error {
	suspend := true
	return e.ch.patch(ctx, apitype.PatchRequest{Values: &tree, Suspend: &suspend})
}
