// Package planview prints plans and the reasons why a plan is refused.
package planview

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/cli/valueflags"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/inputs"
)

// View is a plan as a person reads it: what the status carries, beside what was there before.
type View struct {
	Doc    *apitype.AddonChart
	before *apitype.AddonChart // nil for a new addon
	Values *valueflags.Values
	// deployed are the plain values of what runs, and known tells that they are known: before may be a plan that was never
	// installed.
	deployed      map[string]any
	deployedKnown bool

	SchemaText []byte         // of the schema
	Schema     *inputs.Schema // nil when it is not known
	compiled   *inputs.Schema // compiled, once it is needed
	Inputs     []inputs.Input
	// Kept are missing secret inputs that an earlier addon of this name left, as --secret-ref takes them, by path.
	Kept map[string]string
	// Rendered tells that it is shown by zae addon render.
	Rendered bool
	// ChartValues tells that the inputs' defaults are what the chart's values.yaml has, and not what its schema
	// suggests.
	ChartValues bool
}

func New(doc, before *apitype.AddonChart, g *valueflags.Values) *View {
	v := &View{Doc: doc, before: before, Values: g}
	if before != nil && (!before.Suspended || before.LastAppliedChart == nil) {
		v.deployed, v.deployedKnown = before.Values, true
	}
	// Without one in the plan, the chart has none, or one that cannot be read, which is a values error.
	if doc.Plan != nil && (doc.Plan.ValuesSchema != "" || !doc.Plan.Blocked()) {
		v.SchemaText = []byte(doc.Plan.ValuesSchema)
		if s, err := inputs.Describe(v.SchemaText); err == nil {
			v.Schema, v.Inputs = s, s.Inputs()
		}
	}
	return v
}

// LoadDeployed has inputs shown beside those of what runs, which the history tells, where what was there before is a plan that was
// never installed, or is not known here. It is what runs then. An instance that does not tell its history leaves it at what is known.
func (v *View) LoadDeployed(ctx context.Context, c *client.Client) *apitype.Install {
	if v.deployedKnown || v.Doc.LastAppliedChart == nil {
		return nil
	}
	past, err := c.History(ctx, v.Doc.Name)
	if err != nil || len(past.Doc.Installs) == 0 {
		return nil
	}
	last := &past.Doc.Installs[0]
	if !last.ValuesLeftOut {
		v.deployed, v.deployedKnown = last.Values, true
	}
	return last
}

// LoadKeptSecrets looks for missing secret inputs in the Secrets that were kept of an earlier addon of this name; the newest counts. None
// are known where the list cannot be had.
func (v *View) LoadKeptSecrets(ctx context.Context, c *client.Client) {
	missing := slices.DeleteFunc(v.MissingInputs(), func(in inputs.Input) bool { return !in.Secret })
	if len(missing) == 0 {
		return
	}
	got, err := c.ValuesSecrets(ctx, v.Doc.Name)
	if err != nil {
		return
	}
	kept := slices.DeleteFunc(got.Doc.Secrets, func(s apitype.ValuesSecret) bool { return !s.Kept || s.Generated })
	slices.SortStableFunc(kept, func(a, b apitype.ValuesSecret) int { return createdAt(a).Compare(createdAt(b)) })
	v.Kept = map[string]string{}
	for _, s := range kept {
		for _, in := range missing {
			if slices.Contains(s.Keys, in.Path) {
				v.Kept[in.Path] = valueflags.FormatRef(in.Path, apitype.SecretRef{Name: s.Name})
			}
		}
	}
}

// createdAt is when a Secret was made; long ago where that is not known.
func createdAt(s apitype.ValuesSecret) time.Time {
	if s.CreatedAt == nil {
		return time.Time{}
	}
	return s.CreatedAt.Time
}

// Print writes the plan, the line with the counts last.
func (v *View) Print(p *ui.Printer) {
	if v.Empty() {
		return
	}
	v.printHead(p)
	n := v.PrintObjects(p)
	v.PrintNotices(p)
	v.printInputs(p)
	line := fmt.Sprintf("plan: %d add, %d update, ", n["add"], n["update"])
	if n["re-run"] > 0 {
		line += fmt.Sprintf("%d re-run, ", n["re-run"])
	}
	line += fmt.Sprintf("%d delete, %d keep, %d refused", n["delete"], n["keep"], v.refusals())
	p.Printf("%s\n", ui.Style(ui.Strong, line))
}

// Fingerprint is all that is shown of the plan, and in full what is cut there: the chart, what changes, and what is asked for. It is
// held in memory alone.
func (v *View) Fingerprint() string {
	var b strings.Builder
	v.Print(&ui.Printer{Writer: &b, Redactor: new(ui.Redactor)})
	in := []any{v.Doc.Chart, v.Doc.Values, v.Doc.SecretRefs}
	if v.Doc.Plan != nil {
		in = append(in, v.Doc.Plan.Chart, v.Doc.Plan.Changes)
	}
	_ = json.NewEncoder(&b).Encode(in) // plain data; a builder takes all
	return b.String()
}

// Empty tells that there is no plan: the chart could not even be read.
func (v *View) Empty() bool {
	return v.Doc.Plan == nil || v.Doc.Phase == v1alpha1.PhasePlanFailed && !v.Doc.Plan.Blocked()
}

// ChangesNothing tells whether the plan would leave every object as it is.
func (v *View) ChangesNothing() bool { return v.Doc.Plan != nil && ChangesNothing(v.Doc.Plan) }

func ChangesNothing(plan *v1alpha1.Plan) bool {
	c := plan.Changes
	return !plan.Blocked() && len(c.Added)+len(c.Removed)+len(c.Images)+len(c.Modified)+len(plan.Effects) == 0
}

// counts are the objects by what would become of them.
func (v *View) counts() map[string]int {
	return v.PrintObjects(&ui.Printer{Writer: io.Discard, Redactor: new(ui.Redactor)})
}

// refusals counts what stands in the way of the plan.
func (v *View) refusals() int {
	if v.Doc.Plan == nil {
		return 0
	}
	return len(v.Doc.Plan.Violations) + len(v.Doc.Plan.ValuesErrors)
}

func (v *View) printHead(p *ui.Printer) {
	version, digest := v.Doc.Chart.Version, v.Doc.Chart.Digest
	if v.Doc.Plan != nil {
		if c := v.Doc.Plan.Chart; c.Version != "" {
			version = c.Version
		}
		if c := v.Doc.Plan.Chart; c.Digest != "" {
			digest = c.Digest
		}
	}
	if last := v.Doc.LastAppliedChart; last != nil && last.Version != "" && last.Version != version {
		version = last.Version + " → " + version
	}
	generation := "" // of a plan without an instance there is none
	if v.Doc.Generation > 0 {
		generation = fmt.Sprintf("generation %d", v.Doc.Generation)
	}
	parts := ui.NonEmpty(version, generation, ui.ShortDigest(digest))
	p.Printf("%s  %s\n", ui.Style(ui.Strong, "Plan for "+v.Doc.Name), strings.Join(parts, "   "))
	if v.Doc.Plan != nil && v.Doc.Plan.Chart.Description != "" {
		p.Wrapped("  ", v.Doc.Plan.Chart.Description)
	}
}

// planEvent counts what the plan of a generation would do.
type planEvent struct {
	ui.EventHead
	Addon      string `json:"addon"`
	Generation int64  `json:"generation"`
	Add        int    `json:"add"`
	Update     int    `json:"update"`
	ReRun      int    `json:"reRun"`
	Delete     int    `json:"delete"`
	Keep       int    `json:"keep"`
	Refused    int    `json:"refused"`
}

// EmitPlan tells of a plan.
func EmitPlan(e *ui.Emitter, v *View) {
	c := v.counts()
	e.Emit(planEvent{
		e.Head("plan"), e.Printer.Sanitize(v.Doc.Name), v.Doc.Generation, c["add"], c["update"], c["re-run"], c["delete"], c["keep"], v.refusals(),
	})
}
