package diff

import (
	"fmt"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/base/effect"
	"zaentrum.io/zae/internal/cli/shared/planview"
	"zaentrum.io/zae/internal/cli/shared/ui"
)

// maxMarkdownBytes keeps the output within GitHub's limit of 65,536 characters per comment.
const maxMarkdownBytes = 60_000

// report is the output of the command.
type report struct {
	Name            string                `json:"name"`
	DeployedVersion string                `json:"deployedVersion,omitempty"`
	Version         string                `json:"version"`
	Changed         bool                  `json:"changed"`
	Diff            []v1alpha1.ObjectDiff `json:"diff"`
	Effects         []string              `json:"effects,omitempty"`
	Warnings        []string              `json:"warnings,omitempty"`
	// Errors are the reasons why the plan is refused.
	Errors []string `json:"errors,omitempty"`
	// EffectDetails lists every effect, including those on objects.
	EffectDetails []effect.Effect `json:"effectDetails,omitempty"`

	alerts []planview.Alert
}

func newReport(p *apitype.Preview) *report {
	r := &report{Name: p.Addon.Name, Version: p.Addon.Chart.Version, Diff: p.Diff, Changed: true, EffectDetails: plan.Effects(p.Addon.Plan)}
	if deployed := p.Addon.LastAppliedChart; deployed != nil {
		r.DeployedVersion = deployed.Version
	}
	planned := p.Addon.Plan
	if planned == nil {
		r.Errors = []string{p.Addon.Message}
		return r
	}
	r.Version, r.Changed = planned.Chart.Version, !planned.ChangesNothing()
	view := &planview.View{Doc: &p.Addon}
	r.Effects = view.Effects()
	r.Warnings = view.Warnings()
	r.alerts = view.Alerts()
	r.Errors = slices.Concat(planned.Violations, planned.ValuesErrors)
	return r
}

// addEffects adds effects that the previewed plan does not have.
func (r *report) addEffects(effects []effect.Effect) {
	for _, e := range effects {
		r.Changed = true
		r.Effects = append(r.Effects, e.Message)
	}
	r.EffectDetails = slices.Concat(effects, r.EffectDetails)
}

// PrintMarkdown prints a command's dry run as a comment. refusal is why the command would refuse a valid plan, or nil.
func PrintMarkdown(p *ui.Printer, v *planview.View, objects []v1alpha1.ObjectDiff, warnings []string, refusal error) {
	r := newReport(&apitype.Preview{Addon: *v.Doc, Diff: objects})
	r.Changed = r.Changed || len(v.CommandEffects) > 0
	r.Effects = append(r.Effects, v.CommandEffects...)
	r.Warnings = slices.Concat(warnings, r.Warnings)
	if refusal != nil {
		r.Errors = append(r.Errors, refusal.Error())
	}
	p.Raw(r.markdown(p.Sanitize))
}

func (r *report) versions() string {
	return strings.Join(slices.Compact(ui.NonEmpty(r.DeployedVersion, r.Version)), " → ")
}

func (r *report) summary() string {
	switch {
	case len(r.Errors) > 0:
		return "the plan is refused"
	case !r.Changed:
		return "no changes"
	}
	n := map[v1alpha1.DiffAction]int{}
	for _, o := range r.Diff {
		n[o.Action]++
	}
	text := fmt.Sprintf("%d create, %d update, %d delete", n[v1alpha1.DiffCreate], n[v1alpha1.DiffUpdate], n[v1alpha1.DiffDelete])
	if len(r.Diff) == 0 {
		text = display.Count(len(r.Effects), "effect") + ", on no object"
	}
	if slices.ContainsFunc(r.EffectDetails, func(e effect.Effect) bool { return e.Widens }) {
		text = "widens access; " + text
	}
	if slices.ContainsFunc(r.EffectDetails, func(e effect.Effect) bool { return e.Kind == effect.Data }) {
		text = "may lose data; " + text
	}
	return text
}

// print writes the report without its errors, which the command returns with their fixes.
func (r *report) print(p *ui.Printer) {
	p.Printf("%s  %s\n", ui.Style(ui.Strong, "Diff for "+r.Name), r.versions())
	p.Section("Effects", r.Effects)
	Print(p, r.Diff)
	p.Section("Warnings", r.Warnings)
	p.Printf("%s\n", ui.Style(ui.Strong, "diff: "+r.summary()))
}

// markdown formats a pull request comment. Chart content appears only in code blocks. It cannot close one, because
// sanitize removes line breaks and every line starts with a marker or four spaces.
func (r *report) markdown(sanitize func(string) string) string {
	var out strings.Builder
	title := strings.ReplaceAll(sanitize(strings.TrimSpace(r.Name+" "+r.versions())), "`", "")
	fmt.Fprintf(&out, "### Diff for `%s`\n\n**%s**\n", title, r.summary())
	block := func(title, language, marker string, lines []string) {
		if len(lines) == 0 {
			return
		}
		fmt.Fprintf(&out, "\n#### %s\n\n```%s\n", title, language)
		for i, line := range lines {
			if line = marker + sanitize(line); out.Len()+len(line) > maxMarkdownBytes {
				fmt.Fprintf(&out, "… and %s; run zae addon diff for the rest\n", display.Count(len(lines)-i, "more line"))
				break
			}
			out.WriteString(line + "\n")
		}
		out.WriteString("```\n")
	}
	// The size limit cuts the end, so the blocks are in order of importance.
	for _, alert := range r.alerts {
		block(sanitize(alert.Title), "text", "- ", alert.Lines)
	}
	block("Errors", "text", "- ", r.Errors)
	block("Warnings", "text", "- ", planview.WithoutAlerts(r.Warnings, r.alerts))
	block("Effects", "text", "- ", planview.WithoutAlerts(r.Effects, r.alerts))
	block("Changes", "diff", "", diffLines(r.Diff))
	return out.String()
}
