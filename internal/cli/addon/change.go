package addon

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/addonview"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/planview"
	"zaentrum.io/zae/internal/cli/prompt"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/cli/valueflags"
	"zaentrum.io/zae/internal/cli/watch"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/inputs"
	"zaentrum.io/zae/internal/values"
)

// change writes a modification of an addon, shows its plan, asks for confirmation and installs it. A write that is not
// installed is reverted, or reported as pending.
type change struct {
	a      *cmdutil.App
	c      *client.Client
	name   string
	flags  changeFlags
	values *valueflags.Values
	// before is the addon before the first write, or nil if it is new.
	before *apitype.AddonChart

	generation  int64     // produced by our last write; 0 if unknown
	sent        sentWrite // our last write
	wrote       bool      // a write succeeded or may have
	installed   bool      // the install was accepted
	installSent bool
	pinned      bool // the digest was set only to fetch a republished or deleted version
	replaces    bool // zae addon add targets an installed addon
	adding      bool // zae addon add targets an addon that has never been installed
	cancelled   bool // by the user, rather than refused
	noop        bool // the change turned out to change nothing
	// serverRestores is set with --atomic if the server can restore the deployed revision.
	serverRestores bool

	// services are bound by zae addon add, and confirmedPreview is the digest of the plan that was confirmed with them.
	services         []*ownService
	confirmedPreview string

	planned  *apitype.AddonChart // the latest plan; nil until there is one
	deployed *apitype.Install    // the deployed revision, loaded on demand; may be nil
}

// sentWrite is a write and the state it was based on.
type sentWrite struct {
	base  *apitype.AddonChart // nil for a new addon
	patch apitype.PatchRequest
}

// latest returns the last state that this command saw. Writes are conditional on it, so a concurrent change, for
// example during a prompt, causes a conflict.
func (ch *change) latest() *apitype.AddonChart {
	if ch.planned != nil && ch.planned.Generation == ch.generation {
		return ch.planned
	}
	return ch.before
}

func (ch *change) patch(ctx context.Context, patch apitype.PatchRequest) error {
	over := ch.latest()
	generation := over.Generation
	if ch.wrote && ch.generation != 0 {
		generation = ch.generation
	}
	patch.Generation = &generation
	previous := ch.sent
	ch.sent = sentWrite{base: over, patch: patch}
	err := ch.write(ctx, func(ctx context.Context) (*client.Response[apitype.WriteAnswer], error) {
		return ch.c.Patch(ctx, ch.name, patch)
	})
	if err != nil && !cmdutil.MayHaveApplied(err) {
		ch.sent = previous // the write was rejected
	}
	return ch.explainConflict(ctx, err, generation)
}

// create creates the addon, or replaces it if it is still at the generation of ch.before.
func (ch *change) create(ctx context.Context, body apitype.CreateRequest) error {
	generation := int64(0)
	if ch.before != nil {
		generation = ch.before.Generation
	}
	body.Generation = &generation
	ch.sent = sentWrite{base: ch.before, patch: apitype.PatchRequest{
		Repo: body.Repo, Chart: &body.Chart, Version: &body.Version, Digest: &body.Digest, Values: &body.Values, SecretValues: body.SecretValues, SecretRefs: body.SecretRefs,
		Route: body.Route,
	}}
	err := ch.write(ctx, func(ctx context.Context) (*client.Response[apitype.WriteAnswer], error) {
		return ch.c.Create(ctx, body)
	})
	return ch.explainConflict(ctx, err, generation)
}

// explainConflict rewrites a conflict error if another client changed the addon.
func (ch *change) explainConflict(ctx context.Context, err error, expected int64) error {
	if fault.CodeOf(err) != fault.Conflict {
		return err
	}
	now, readErr := ch.c.Get(ctx, ch.name)
	if readErr != nil || now.Doc.Generation == expected {
		return err
	}
	if expected == 0 {
		return fault.New(fault.Conflict, "addon %s was just created by another client; leaving it unchanged", ch.name).
			WithHint("see: zae addon status %s", ch.name)
	}
	return watch.ConflictError(ch.name, now.Doc.Generation, expected)
}

// write sends a request and records the resulting generation.
func (ch *change) write(ctx context.Context, send func(context.Context) (*client.Response[apitype.WriteAnswer], error)) error {
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	writeCtx, cancel := ch.a.WriteContext(ctx)
	defer cancel()
	got, err := send(writeCtx)
	if err != nil {
		if cmdutil.MayHaveApplied(err) {
			ch.wrote, ch.generation = true, 0
		}
		return err
	}
	ch.wrote, ch.generation = true, got.Doc.Generation
	return context.Cause(ctx)
}

// run completes a change after its first write. err is the result of that write and may be nil.
func (ch *change) run(ctx context.Context, err error) error {
	if err == nil {
		err = ch.reviewPlan(ctx)
	}
	return ch.finish(ctx, err)
}

// maxReplans limits how often an install is retried without a new confirmation when the operator replans with the same
// result.
const maxReplans = 5

// reviewPlan shows the plan and installs it. If the operator replans meanwhile, because the tag moved or the cluster
// changed, a plan that differs must be confirmed again.
func (ch *change) reviewPlan(ctx context.Context) error {
	replanned, announced, confirmedPlan, replans := ch.confirmedPreview != "", false, "", 0
	for {
		got, err := ch.waitForPlan(ctx)
		if err != nil {
			return err
		}
		v := planview.New(&got.Doc, ch.before, ch.values)
		if ran := v.LoadDeployed(ctx, ch.c); ran != nil {
			ch.deployed = ran
		}
		v.Adding = ch.adding
		v.LoadKeptSecrets(ctx, ch.c)
		ch.planned = &got.Doc
		if changed := ch.values.Retype(v.Schema); len(changed) > 0 {
			if err := ch.resendRetyped(ctx, &got.Doc, changed); err != nil {
				return err
			}
			continue
		}
		previewed := confirmedPlan == "" && got.Doc.PlanDigest == ch.confirmedPreview
		confirmed := replanned && replans < maxReplans && (previewed || v.Fingerprint() == confirmedPlan)
		if confirmed {
			replanned, replans = false, replans+1
		} else {
			if replanned && !announced {
				ch.a.Err.Printf("the plan has changed; the new plan is:\n")
			}
			announced = replanned
			ch.printPlan(v)
		}
		if err := ch.checkPrinted(); err != nil {
			return err
		}
		if err := ch.checkValues(v.Schema, "nothing was installed"); err != nil {
			return ch.blockedIfCreated(err)
		}
		refusal := v.Refusal()
		switch {
		case refusal == nil && ch.flags.planOnly:
			return nil
		case refusal == nil && ch.isNoopPlan(&got.Doc):
			ch.noop = true
			return ch.patch(ctx, restorePatch(&got.Doc, ch.before))
		case refusal == nil && replanned && ch.flags.yes:
			return ch.planChangedError()
		case refusal == nil:
			if replanned, err = ch.install(ctx, got.ETag, confirmed); !replanned || err != nil {
				return err
			}
			announced, confirmedPlan = false, v.Fingerprint()
		case !v.OnlyMissing() || ch.flags.yes || !ch.a.Interactive():
			return refusal
		default:
			answers, err := ch.askMissing(ctx, v)
			if err != nil {
				return err
			}
			if err := ch.patch(ctx, answers); err != nil {
				return err
			}
		}
	}
}

// checkPrinted prevents installing a plan that the user could not see.
func (ch *change) checkPrinted() error {
	if err := ch.a.Out.Err(); err != nil {
		return fault.New(fault.Internal, "cannot print the plan; nothing was installed").WithCause(err)
	}
	return nil
}

// checkValues checks the value flags against the planned chart. outcome is appended to the error message.
func (ch *change) checkValues(schema *inputs.Schema, outcome string) error {
	if err := ch.values.CheckPaths(schema, outcome); err != nil {
		return err
	}
	return ch.values.CheckPlainSecrets(schema, outcome)
}

// blockedIfCreated changes a usage error to PlanBlocked if a new addon now exists, since exit code 2 implies that
// nothing changed.
func (ch *change) blockedIfCreated(err error) error {
	if ch.before != nil {
		return err
	}
	blocked := *fault.From(err)
	blocked.Code = fault.PlanBlocked
	if d, ok := errors.AsType[*ui.DetailedError](err); ok {
		return &ui.DetailedError{Fault: &blocked, Details: d.Details}
	}
	return &blocked
}

// resendRetyped sends --set values again with the right types, which for a new chart are unknown until the first plan.
func (ch *change) resendRetyped(ctx context.Context, doc *apitype.AddonChart, changed [][]string) error {
	tree, err := valueflags.Normalize(doc.Values)
	if err != nil {
		return err
	}
	ch.values.Reapply(tree, changed)
	ch.a.Err.Printf("note: adjusted %s to the chart's keys and types; planning again\n", fault.JoinFirst(cmdutil.Names(changed, values.JoinPath)))
	return ch.patch(ctx, apitype.PatchRequest{Values: &tree})
}

// planChangedError reports that the plan changed under --yes, which covers only the plan that was printed.
func (ch *change) planChangedError() error {
	f := fault.New(fault.Conflict, "the plan for addon %s changed after it was shown and was not installed", ch.name)
	if ch.wrote && ch.before != nil {
		return f.WithHint("review the new plan and run the command again")
	}
	return f.WithHint("review the new plan, then run: zae addon install %s", ch.name)
}

// printPlan prints to stdout. With -o it prints to stderr, and only in an interactive session.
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
	ch.printServices(to)
	addonview.PrintReleaseNotes(to, v.Doc.Name+" "+v.Doc.Plan.Chart.Version, v.Doc.ReleaseNotes)
	v.Rollback = ch.flags.rollback
	v.Print(to)
	if planview.ChangesNothing(v.Doc.Plan) && v.Doc.LastAppliedChart != nil && !ch.isNoopPlan(v.Doc) && !v.Doc.PlanIncomplete {
		ch.a.Err.Printf("note: no objects of %s will change\n", ch.name)
	}
	for _, note := range ch.values.Notes(v.Schema) {
		ch.a.Err.Printf("note: %s\n", note)
	}
}

// askMissing prompts for missing inputs, and returns the patch that sets them.
func (ch *change) askMissing(ctx context.Context, v *planview.View) (patch apitype.PatchRequest, _ error) {
	ch.a.Err.Printf("Required values are missing (%s)\n", ch.a.Prompter().KeyHelp())
	tree, err := valueflags.Normalize(v.Doc.Values)
	if err != nil {
		return patch, err
	}
	patch.SecretValues = map[string]string{}
	for _, in := range v.MissingInputs() {
		q := prompt.NewQuestion(in)
		if ref := v.Kept[in.Path]; ref != "" {
			ch.a.Err.Printf("note: %s was kept from a previous install; to reuse it, cancel and pass %s\n",
				in.Path, ui.CommandLine("--secret-ref", ref))
		}
		if in.Secret {
			text, err := ch.a.AskSecret(ctx, q)
			if err != nil {
				return patch, err
			}
			patch.SecretValues[in.Path] = text
			ch.values.Secrets[in.Path] = text
			continue
		}
		value, err := ch.a.AskValue(ctx, in, q)
		if err != nil {
			return patch, err
		}
		values.Set(tree, strings.Split(in.Path, "."), value)
		patch.Values = &tree
	}
	return patch, nil
}

// confirm asks whether to install a plan, unless --yes is set.
func (ch *change) confirm(ctx context.Context, doc *apitype.AddonChart) error {
	if ch.flags.yes {
		return nil
	}
	if ch.replaces { // the first warning may have scrolled out of view
		ch.a.Err.Printf("%s this replaces the installed addon %s\n", ui.Style(ui.Changed, "warning:"), ch.name)
	}
	return ch.a.ConfirmWithDefault(ctx, "Install this plan?", lowRisk(doc))
}

// install confirms and installs the plan with the given ETag. If that plan was replaced within the same generation, it
// installs nothing and returns true.
func (ch *change) install(ctx context.Context, tag string, confirmed bool) (replanned bool, _ error) {
	if err := ch.checkBulkPlan(ch.planned); err != nil {
		return false, err
	}
	if !confirmed {
		ch.warnNotAtomic(ch.planned)
	}
	if ch.before != nil && ch.before.LastAppliedChart != nil && ch.before.Supports(apitype.FeatureRestore) {
		ch.deployedRevision(ctx) // for the undo command
	}
	if !confirmed {
		if err := ch.confirm(ctx, ch.planned); err != nil {
			return false, err
		}
	}
	if replanned, err := ch.planChanged(ctx, tag); replanned || err != nil {
		return replanned, err
	}
	planned := ch.generation
	ch.installSent = true
	err := ch.write(ctx, func(ctx context.Context) (*client.Response[apitype.WriteAnswer], error) {
		return ch.sendInstall(ctx, tag)
	})
	switch {
	case err != nil && ch.generation == 0: // outcome unknown
		ch.generation = planned
		return false, err
	case err != nil && ch.generation == planned: // rejected
		ch.installSent = false
		if fault.CodeOf(err) == fault.Conflict {
			if replanned, cause := ch.planChanged(ctx, tag); replanned || fault.CodeOf(cause) == fault.Conflict {
				return replanned, cause
			}
		}
		return false, err
	}
	ch.installed = true // even if interrupted; the caller reports both
	return false, nil
}

// planChanged reports whether the plan's ETag differs from tag. It returns a conflict error if the generation changed,
// which is the only check possible on servers without ETags.
func (ch *change) planChanged(ctx context.Context, tag string) (bool, error) {
	now, err := ch.c.Get(ctx, ch.name)
	if err != nil {
		return false, err
	}
	if now.Doc.Generation != ch.generation {
		return false, watch.ConflictError(ch.name, now.Doc.Generation, ch.generation)
	}
	if ch.suspendedMeanwhile(&now.Doc) {
		return false, fault.New(fault.Conflict, "another admin suspended %s; nothing was installed", ch.name).
			WithHint("to install the change and resume the addon, run the command again")
	}
	return tag != "" && now.ETag != "" && now.ETag != tag, nil
}

// suspendedMeanwhile reports whether an admin suspended the addon after this command started. That does not change the
// generation, because the addon is already suspended for the plan.
func (ch *change) suspendedMeanwhile(now *apitype.AddonChart) bool {
	return now.KeepSuspended && (ch.before == nil || !ch.before.KeepSuspended)
}

// isNoopPlan reports whether neither the spec nor any object of a deployed addon changes. It is false with --plan-only.
func (ch *change) isNoopPlan(doc *apitype.AddonChart) bool {
	previous := ch.before
	if previous == nil || previous.Suspended || previous.LastAppliedChart == nil || ch.flags.planOnly || doc.Plan == nil {
		return false
	}
	return planview.ChangesNothing(doc.Plan) && doc.Chart == previous.Chart && !chartChanged(doc, previous.LastAppliedChart) &&
		sameTree(doc.Values, previous.Values) && maps.Equal(withDefaultKeys(doc.SecretRefs), withDefaultKeys(previous.SecretRefs)) &&
		slices.Equal(doc.ValuesFrom, previous.ValuesFrom) && doc.Route.Equal(previous.Route)
}

// isNoopPatch reports whether a values-only patch would leave a deployed addon unchanged.
func (ch *change) isNoopPatch(patch apitype.PatchRequest) bool {
	if ch.before.Suspended || ch.flags.planOnly || patch.Chart != nil || patch.Version != nil || patch.Digest != nil || len(patch.SecretValues) > 0 {
		return false
	}
	after := sentWrite{base: ch.before, patch: patch}
	return after.valuesMatch(ch.before) && after.secretsMatch(ch.before) && after.routeMatches(ch.before)
}

// getIfExists returns nil if the addon is not found.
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

// newChange validates the flags and credentials. It sends nothing to the server and does not prompt.
func newChange(ctx context.Context, a *cmdutil.App, name string, flags *changeFlags, typed *valueflags.Flags) (*change, error) {
	if err := flags.check(); err != nil {
		return nil, err
	}
	parsed, err := typed.Parse()
	if err != nil {
		return nil, err
	}
	a.StdinTaken = parsed.Stdin
	if err := a.RequireConfirmable(flags.yes || flags.dryRun); err != nil {
		return nil, err
	}
	c, err := a.Connect(ctx)
	if err != nil {
		return nil, err
	}
	ch := &change{a: a, c: c, name: name, flags: *flags}
	if ch.values, err = valueflags.Load(ctx, a, parsed); err != nil {
		return nil, err
	}
	return ch, nil
}

// newChangeToExisting is like newChange, and also reads the addon's current state.
func newChangeToExisting(ctx context.Context, a *cmdutil.App, name string, flags *changeFlags, typed *valueflags.Flags) (*change, error) {
	ch, err := newChange(ctx, a, name, flags, typed)
	if err != nil {
		return nil, err
	}
	got, err := cmdutil.FindAddon(ctx, ch.c, name)
	if err != nil {
		return nil, ch.noteCancelled(err)
	}
	return ch, ch.noteCancelled(ch.start(ctx, &got.Doc))
}

// start bases the change on the addon's current state, which is nil for a new addon.
func (ch *change) start(ctx context.Context, before *apitype.AddonChart) error {
	ch.before = before
	if err := ch.awaitAtomic(ctx); err != nil {
		return err
	}
	ch.values.DefaultsUnknown = len(ch.values.FromFlags) > 0 && ch.c.IsPlatform(ctx)
	switch {
	case ch.flags.dryRun:
	case ch.flags.planOnly:
		warnManaged(ch.a, before, reapplyWaits+"; --dry-run shows the plan without suspending it")
	default:
		warnManaged(ch.a, before, reapplyReverts)
	}
	if err := ch.prepareAtomic(ctx); err != nil {
		return err
	}
	return ch.resolveBindings(ctx)
}
