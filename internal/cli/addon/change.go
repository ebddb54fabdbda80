package addon

import (
	"context"
	"errors"
	"maps"
	"strings"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/planview"
	"zaentrum.io/zae/internal/cli/prompt"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/cli/valueflags"
	"zaentrum.io/zae/internal/cli/watch"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/values"
)

// change is one change of an addon on its way: written, planned, shown, asked about, installed. What was
// written and is then not installed is put back, or said to be left.
type change struct {
	a      *cmdutil.App
	c      *client.Client
	name   string
	flags  changeFlags
	values *valueflags.Values
	// before is the addon as it was before the first write; nil when there was none.
	before *apitype.AddonChart

	generation  int64     // the generation our last write made; 0 when that is not known
	sent        sentWrite // our last write
	wrote       bool      // something was written, or may have been
	installed   bool      // the install was accepted
	installSent bool      // the install was sent
	noop        bool      // nothing was to be changed, and nothing is

	planned  *apitype.AddonChart // as it was planned last; nil before that
	deployed *apitype.Install    // what ran, where before is a plan; nil where that is not known
}

// sentWrite is a write, and what it was laid over.
type sentWrite struct {
	base  *apitype.AddonChart // nil: there was none
	patch apitype.PatchRequest
}

// latest is the addon as this command knows it: as it was planned last, or as it was before the first write. A write is
// laid over that and nothing else: what somebody else made of the addon meanwhile, such as while this command asked for
// something, makes it a conflict.
func (ch *change) latest() *apitype.AddonChart {
	if ch.planned != nil && ch.planned.Generation == ch.generation {
		return ch.planned
	}
	return ch.before
}

// patch sends a patch of the addon as this command knows it.
func (ch *change) patch(ctx context.Context, patch apitype.PatchRequest) error {
	over := ch.latest()
	generation := over.Generation
	if ch.wrote && ch.generation != 0 {
		generation = ch.generation
	}
	patch.Generation = &generation
	was := ch.sent
	ch.sent = sentWrite{base: over, patch: patch}
	err := ch.write(ctx, func(ctx context.Context) (*client.Answer[apitype.WriteAnswer], error) {
		return ch.c.Patch(ctx, ch.name, patch)
	})
	if err != nil && !cmdutil.MayHaveApplied(err) {
		ch.sent = was // it did not happen
	}
	return ch.explainConflict(ctx, err, generation)
}

// create creates the addon, or replaces the one that was read.
func (ch *change) create(ctx context.Context, body apitype.CreateRequest) error {
	generation := int64(0)
	if ch.before != nil {
		generation = ch.before.Generation
	}
	body.Generation = &generation
	tree := body.Values
	if tree == nil {
		tree = map[string]any{}
	}
	ch.sent = sentWrite{base: ch.before, patch: apitype.PatchRequest{
		Chart: &body.Chart, Version: &body.Version, Digest: &body.Digest, Values: &tree, SecretValues: body.SecretValues, SecretRefs: body.SecretRefs,
	}}
	err := ch.write(ctx, func(ctx context.Context) (*client.Answer[apitype.WriteAnswer], error) {
		return ch.c.Create(ctx, body)
	})
	return ch.explainConflict(ctx, err, generation)
}

// explainConflict says of a write that is a conflict what it is: somebody else's change of the addon.
func (ch *change) explainConflict(ctx context.Context, err error, ours int64) error {
	if fault.CodeOf(err) != fault.Conflict {
		return err
	}
	now, failed := ch.c.Get(ctx, ch.name)
	if failed != nil || now.Doc.Generation == ours {
		return err
	}
	if ours == 0 {
		return fault.New(fault.Conflict, "addon %s was added by somebody else meanwhile, and is left as it is", ch.name).
			WithHint("see: zae addon status %s", ch.name)
	}
	return watch.ConflictError(ch.name, now.Doc.Generation, ours)
}

// write sends one write and keeps the generation it made.
func (ch *change) write(ctx context.Context, send func(context.Context) (*client.Answer[apitype.WriteAnswer], error)) error {
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	steady, cancel := ch.a.WriteContext(ctx)
	defer cancel()
	got, err := send(steady)
	if err != nil {
		if cmdutil.MayHaveApplied(err) {
			ch.wrote, ch.generation = true, 0
		}
		return err
	}
	ch.wrote, ch.generation = true, got.Doc.Generation
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	return nil
}

// run takes the change from its first write, which ended with err, to the end, and puts back what was not installed.
func (ch *change) run(ctx context.Context, err error) error {
	if err == nil {
		err = ch.reviewPlan(ctx)
	}
	return ch.finish(ctx, err)
}

// finish is what follows a change that was decided on, or that err ended.
func (ch *change) finish(ctx context.Context, err error) error {
	switch {
	case err == nil && ch.noop:
		return ch.finishNoop(ctx)
	case err == nil && ch.flags.planOnly:
		return ch.leavePlanned(ctx)
	case err == nil:
		return ch.afterInstall(ctx)
	case !ch.wrote:
		return ch.noteCancelled(err)
	default:
		ch.abort(ctx)
		return err
	}
}

// maxReplans bounds how often a plan may be made anew that shows the same, before it is one that nobody agreed to.
const maxReplans = 5

// reviewPlan shows the plan and installs it, or says why not. A plan that is made anew meanwhile, because the content
// behind a version or the cluster changed, is shown and asked about again; one that shows what was agreed to is not.
func (ch *change) reviewPlan(ctx context.Context) error {
	moved, told, agreedTo, alike := false, false, "", 0
	for {
		got, err := watch.Plan(ctx, ch.a, ch.c, ch.name, ch.generation, ch.flags.timeout)
		if err != nil {
			return err
		}
		v := planview.New(&got.Doc, ch.before, ch.values)
		if ran := v.LoadDeployed(ctx, ch.c); ran != nil {
			ch.deployed = ran
		}
		v.LoadKeptSecrets(ctx, ch.c)
		ch.planned = &got.Doc
		if changed := ch.values.Retype(v.Schema); len(changed) > 0 {
			if err := ch.resendRetyped(ctx, &got.Doc, changed); err != nil {
				return err
			}
			continue
		}
		agreed := moved && alike < maxReplans && v.Fingerprint() == agreedTo
		if agreed {
			moved, alike = false, alike+1
		} else {
			if moved && !told {
				ch.a.Err.Printf("the plan changed since it was shown; this is the plan now:\n")
			}
			told = moved
			ch.printPlan(v)
		}
		if err := ch.a.Out.Err(); err != nil { // what nobody could read is not installed
			return fault.New(fault.Internal, "the plan could not be shown, and was not installed").Because(err)
		}
		if err := ch.values.CheckPaths(v.Schema, "nothing was installed"); err != nil {
			return ch.blockedIfCreated(err)
		}
		if err := ch.values.CheckPlainSecrets(v.Schema, "nothing was installed"); err != nil {
			return ch.blockedIfCreated(err)
		}
		refusal := v.Refusal()
		switch {
		case refusal == nil && ch.flags.planOnly:
			return nil
		case refusal == nil && ch.isNoopPlan(&got.Doc):
			ch.noop = true
			return ch.patch(ctx, restorePatch(&got.Doc, ch.before))
		case refusal == nil && moved && ch.flags.yes:
			return ch.planChangedError()
		case refusal == nil:
			if moved, err = ch.install(ctx, got.ETag, agreed); !moved || err != nil {
				return err
			}
			told, agreedTo = false, v.Fingerprint()
		case !v.OnlyMissing() || ch.flags.yes || !ch.a.Interactive():
			return refusal
		default:
			if err := ch.promptMissing(ctx, v); err != nil {
				return err
			}
		}
	}
}

// blockedIfCreated is wrong usage that came out after a new addon was created: it is no fault of a line that changed nothing.
func (ch *change) blockedIfCreated(err error) error {
	if ch.before != nil {
		return err
	}
	blocked := *fault.From(err)
	blocked.Code = fault.PlanBlocked
	var d *ui.DetailedError
	if errors.As(err, &d) {
		return &ui.DetailedError{Fault: &blocked, Details: d.Details}
	}
	return &blocked
}

// resendRetyped writes what --set gives as the planned chart has its inputs: of a chart that nobody here has seen before, the first
// plan is what tells their types.
func (ch *change) resendRetyped(ctx context.Context, doc *apitype.AddonChart, changed [][]string) error {
	tree, err := valueflags.Normalize(doc.Values)
	if err != nil {
		return err
	}
	var dotted []string
	for _, path := range changed {
		if v, there := values.Get(ch.values.Merged, path); there {
			values.Set(tree, path, values.Clone(v))
		}
		dotted = append(dotted, values.JoinPath(path))
	}
	ch.a.Err.Printf("note: the chart has %s as text, as typed; it is planned again\n", fault.Some(dotted))
	return ch.patch(ctx, apitype.PatchRequest{Values: &tree})
}

// planChangedError is a plan that changed under a command that asks nobody: it was agreed to before it was there.
func (ch *change) planChangedError() error {
	f := fault.New(fault.Conflict, "the plan of addon %s changed since it was shown, and was not installed", ch.name)
	if ch.wrote && ch.before != nil {
		return f.WithHint("read the plan there is now, and give the command again")
	}
	return f.WithHint("read the plan there is now, then: zae addon install %s", ch.name)
}

// printPlan prints the plan: it is the answer, unless a document is.
func (ch *change) printPlan(v *planview.View) {
	if v.Empty() {
		return
	}
	if e := ch.a.Err.Events; e != nil {
		planview.EmitPlan(e, v)
	}
	to := ch.a.Out
	if ch.flags.output != "" {
		if !ch.a.Interactive() {
			return
		}
		to = ch.a.Err
	}
	v.Print(to)
	if v.ChangesNothing() && v.Doc.LastAppliedChart != nil && !ch.isNoopPlan(v.Doc) {
		ch.a.Err.Printf("note: no object of %s changes\n", ch.name)
	}
	for _, note := range ch.values.Notes(v.Schema) {
		ch.a.Err.Printf("note: %s\n", note)
	}
}

// promptMissing asks for the inputs that are missing and has the plan made again.
func (ch *change) promptMissing(ctx context.Context, v *planview.View) error {
	ch.a.Err.Printf("the chart asks for more; %s\n", ch.a.Prompter().KeyHelp())
	tree, err := valueflags.Normalize(v.Doc.Values)
	if err != nil {
		return err
	}
	secrets := map[string]string{}
	changed := false
	for _, in := range v.MissingInputs() {
		q := prompt.NewQuestion(in)
		if ref := v.Kept[in.Path]; ref != "" {
			ch.a.Err.Printf("note: an earlier addon of this name left %s: to use it, end here and give it with %s\n",
				in.Path, ui.CommandLine("--secret-ref", ref))
		}
		if in.Secret {
			text, err := ch.a.AskSecret(ctx, q)
			if err != nil {
				return err
			}
			secrets[in.Path] = text
			ch.values.Secrets[in.Path] = text
			continue
		}
		value, err := ch.a.AskValue(ctx, in, q)
		if err != nil {
			return err
		}
		values.Set(tree, strings.Split(in.Path, "."), value)
		changed = true
	}
	patch := apitype.PatchRequest{SecretValues: secrets}
	if changed {
		patch.Values = &tree
	}
	return ch.patch(ctx, patch)
}

// install asks, unless that was agreed to, and installs the plan that the tag names. It is true when there is another plan
// of the same generation, and nothing was installed.
func (ch *change) install(ctx context.Context, tag string, agreed bool) (moved bool, _ error) {
	if !ch.flags.yes && !agreed {
		if err := ch.a.Confirm(ctx, "Install this plan?"); err != nil {
			return false, err
		}
	}
	if moved, err := ch.planChanged(ctx, tag); moved || err != nil {
		return moved, err
	}
	planned := ch.generation
	ch.installSent = true
	err := ch.write(ctx, func(ctx context.Context) (*client.Answer[apitype.WriteAnswer], error) {
		return ch.c.Install(ctx, ch.name, tag)
	})
	switch {
	case err != nil && ch.generation == 0: // not known whether it was accepted
		ch.generation = planned
		return false, err
	case err != nil && ch.generation == planned: // refused
		ch.installSent = false
		if fault.CodeOf(err) == fault.Conflict {
			if moved, _ := ch.planChanged(ctx, tag); moved {
				return true, nil
			}
		}
		return false, err
	}
	ch.installed = true // also when it was interrupted meanwhile: what follows tells of both
	return false, nil
}

// planChanged tells whether there is another plan than the one that the tag names. Where the instance names none, it is
// the generation alone that tells, and another one is somebody else's.
func (ch *change) planChanged(ctx context.Context, tag string) (bool, error) {
	now, err := ch.c.Get(ctx, ch.name)
	if err != nil {
		return false, err
	}
	if now.Doc.Generation != ch.generation {
		return false, watch.ConflictError(ch.name, now.Doc.Generation, ch.generation)
	}
	return tag != "" && now.ETag != "" && now.ETag != tag, nil
}

// withContinueHint adds to an interruption what it does not end.
func (ch *change) withContinueHint(ctx context.Context, err error) error {
	if err == nil || ctx.Err() == nil {
		return err
	}
	return fault.From(err).WithHint("the operator goes on; look again: zae addon status %s", ch.name)
}

// afterInstall is what follows an accepted install.
func (ch *change) afterInstall(ctx context.Context) error {
	how, undo := ui.EndUnchanged, ""
	if !ch.noop {
		how, undo = ui.EndInstalled, ch.undo()
	}
	defer func() { ch.emitEnd(how, undo) }()
	if ch.flags.wait {
		err := ch.waitReady(ctx)
		if !ch.noop && ch.flags.output == cmdutil.FormatTable { // it was installed, whatever became of it
			ch.printUndo()
		}
		if err != nil {
			return err
		}
		if !ch.noop {
			how = ui.EndReady
		}
	}
	switch {
	case ch.flags.output != "":
		got, err := ch.c.Get(ctx, ch.name)
		if err != nil {
			return ch.withContinueHint(ctx, err)
		}
		return ch.a.Print(ch.flags.output, got.Raw, []string{got.Doc.Name}, func() {})
	case ch.flags.wait:
	case ch.noop:
		ch.printStatusHint()
	default:
		ch.a.Out.Printf("%s is being installed\n", ch.name)
		ch.a.Err.Printf("to see how far it is: zae addon status %s\n", ch.name)
		ch.printUndo()
	}
	return context.Cause(ctx)
}

// isNoopPlan tells whether the plan of an addon that runs leads to what runs: what is asked for is what was asked for before, and
// no object changes. One that is to be left planned is planned whatever it is.
func (ch *change) isNoopPlan(doc *apitype.AddonChart) bool {
	was := ch.before
	if was == nil || was.Suspended || was.LastAppliedChart == nil || ch.flags.planOnly || doc.Plan == nil {
		return false
	}
	return planview.ChangesNothing(doc.Plan) && doc.Chart == was.Chart && !chartChanged(doc, was.LastAppliedChart) &&
		sameTree(doc.Values, was.Values) && maps.Equal(withDefaultKeys(doc.SecretRefs), withDefaultKeys(was.SecretRefs))
}

// isNoopPatch tells whether a patch that names no chart leaves an addon that is not suspended as it is.
func (ch *change) isNoopPatch(patch apitype.PatchRequest) bool {
	if ch.before.Suspended || ch.flags.planOnly || patch.Chart != nil || patch.Version != nil || patch.Digest != nil || len(patch.SecretValues) > 0 {
		return false
	}
	after := sentWrite{base: ch.before, patch: patch}
	return after.valuesMatch(ch.before) && after.secretsMatch(ch.before)
}

// finishNoop is the end of a change that changes nothing.
func (ch *change) finishNoop(ctx context.Context) error {
	if ch.generation == 0 {
		ch.generation = ch.before.Generation
	}
	to := ch.a.Out
	if ch.flags.output != "" {
		to = ch.a.Err
	}
	to.Printf("nothing changes: %s is as it was asked for before, %s\n", ch.name, beforeText(ch.before))
	return ch.afterInstall(ctx)
}

// leavePlanned is the end of a change that is only planned: what it made stays, and is not installed.
func (ch *change) leavePlanned(ctx context.Context) error {
	defer ch.emitEnd(ui.EndPlanned, ch.undo())
	if ch.flags.output != "" {
		got, err := ch.c.Get(ctx, ch.name)
		if err != nil {
			return err
		}
		return ch.a.Print(ch.flags.output, got.Raw, []string{got.Doc.Name}, func() {})
	}
	ch.a.Out.Printf("%s is planned\n", ch.name)
	ch.printStatusHint()
	ch.printPending(ch.planned, ch.values)
	return nil
}

// getIfExists reads an addon; nil when there is none of that name.
func getIfExists(ctx context.Context, c *client.Client, name string) (*apitype.AddonChart, error) {
	got, err := c.Get(ctx, name)
	if fault.CodeOf(err) == fault.NotFound {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	return &got.Doc, nil
}

// newChange checks everything that can be wrong with a command line that changes an addon, then the bearer. It sends
// nothing to the instance, and asks for no secret.
func newChange(ctx context.Context, a *cmdutil.App, name string, flags *changeFlags, typed *valueflags.Flags) (*change, error) {
	if err := flags.check(); err != nil {
		return nil, err
	}
	asked, err := typed.Parse()
	if err != nil {
		return nil, err
	}
	a.StdinTaken = asked.Stdin
	if err := a.RequireConfirmable(flags.yes); err != nil {
		return nil, err
	}
	if _, err := a.Instance(); err != nil {
		return nil, err
	}
	c, err := a.Connect(ctx)
	if err != nil {
		return nil, err
	}
	ch := &change{a: a, c: c, name: name, flags: *flags}
	if ch.values, err = valueflags.Load(ctx, a, asked); err != nil {
		c.Close()
		return nil, err
	}
	return ch, nil
}

// newChangeToExisting prepares a change of an addon that is there, and reads how it is before it.
func newChangeToExisting(ctx context.Context, a *cmdutil.App, name string, flags *changeFlags, typed *valueflags.Flags) (*change, error) {
	ch, err := newChange(ctx, a, name, flags, typed)
	if err != nil {
		return nil, err
	}
	got, err := cmdutil.FindAddon(ctx, ch.c, name)
	if err != nil {
		ch.c.Close()
		return nil, ch.noteCancelled(err)
	}
	ch.before = &got.Doc
	return ch, nil
}
