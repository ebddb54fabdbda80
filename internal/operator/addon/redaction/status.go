package redaction

import (
	"slices"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/display"
	"zaentrum.io/zae/internal/operator/addon/resources"
	"zaentrum.io/zae/internal/operator/addon/statuslimit"
)

// RedactStatus removes secrets, control characters and excess length from every string that comes from rendering or the
// cluster. Chart metadata is not searched for secrets: it is public, so redacting a word in it would reveal that this
// word is the secret.
func (s *Secrets) RedactStatus(status *v1alpha1.ZaentrumAddonStatus) {
	r := s.Redactor()
	text := func(t *string) { *t = display.Fit(r.Line(*t), statuslimit.MaxMessage) }
	kind := func(t *string) {
		if !slices.ContainsFunc(resources.Kinds, func(known schema.GroupVersionKind) bool { return known.Kind == *t }) {
			text(t)
		}
	}
	texts := func(list []string) {
		for i := range list {
			text(&list[i])
		}
	}
	text(&status.Message)
	texts(status.VolumeClaims)
	for i := range status.PendingPrune {
		kind(&status.PendingPrune[i].Kind)
		text(&status.PendingPrune[i].Name)
	}
	for i := range status.Conditions {
		text(&status.Conditions[i].Message)
	}
	for i := range status.Components {
		c := &status.Components[i]
		kind(&c.Kind)
		text(&c.Name)
		text(&c.Reason)
	}
	for i := range status.Jobs {
		text(&status.Jobs[i].Name)
		text(&status.Jobs[i].Reason)
	}
	for i := range status.ValuesSecrets {
		text(&status.ValuesSecrets[i].Name)
		texts(status.ValuesSecrets[i].Keys)
	}
	for i := range status.History {
		if s.FoundInValues(status.History[i].Values) {
			statuslimit.OmitValues(&status.History[i])
		}
		texts(status.History[i].KeptClaims)
	}
	p := status.Plan
	if p == nil {
		return
	}
	text(&p.Replan)
	texts(p.ValuesErrors)
	texts(p.Violations)
	texts(p.Effects)
	texts(p.Warnings)
	for _, list := range [][]v1alpha1.ObjectRef{p.Objects, p.Changes.Added, p.Changes.Removed, p.Changes.Adopted, p.DeletesData} {
		for i := range list {
			kind(&list[i].Kind)
			text(&list[i].Name)
		}
	}
	for i := range p.Findings {
		f := &p.Findings[i]
		text(&f.Object.Kind)
		text(&f.Object.Name)
		text(&f.Path)
	}
	if p.Comparison != nil {
		for i := range p.Comparison.Differences {
			d := &p.Comparison.Differences[i]
			for _, t := range []*string{&d.Object.Name, &d.Path, &d.From, &d.To, &d.Message} {
				text(t)
			}
			if d.Object.Name != "" {
				kind(&d.Object.Kind)
			}
		}
	}
	for i := range p.Workloads {
		w := &p.Workloads[i]
		kind(&w.Kind)
		text(&w.Name)
		texts(w.Images)
		w.Ports = slices.DeleteFunc(w.Ports, func(p int32) bool { return slices.Contains(s.numbers, int64(p)) })
	}
	for i := range p.Changes.Modified {
		m := &p.Changes.Modified[i]
		kind(&m.Kind)
		text(&m.Name)
		texts(m.Fields)
	}
	for i := range p.Changes.Images {
		c := &p.Changes.Images[i]
		for _, t := range []*string{&c.Name, &c.Container, &c.From, &c.To} {
			text(t)
		}
		kind(&c.Kind)
	}
	for _, t := range []*string{&p.Chart.Name, &p.Chart.Version, &p.Chart.AppVersion, &p.Chart.Description} {
		*t = display.Fit(display.Visible(*t), statuslimit.MaxChartText)
	}
	if signature := p.Chart.Signature; signature != nil {
		for _, t := range []*string{&signature.Signer, &signature.Issuer, &signature.Message} {
			*t = display.Fit(display.Visible(*t), statuslimit.MaxChartText)
		}
	}
	annotations := make(map[string]string, len(p.Chart.Annotations))
	for k, v := range p.Chart.Annotations {
		annotations[display.Fit(display.Visible(k), statuslimit.MaxChartText)] = display.Fit(display.Visible(v), statuslimit.MaxChartText)
	}
	if declared, ok := p.Chart.Annotations[v1alpha1.ChartAnnotationManifest]; ok {
		annotations[v1alpha1.ChartAnnotationManifest] = display.Visible(declared) // registration needs all of it
	}
	p.Chart.Annotations = annotations
	for i := range p.Inputs {
		in := &p.Inputs[i]
		in.Path = display.Fit(display.Visible(in.Path), statuslimit.MaxChartText)
		if r.Line(in.ChartValue) != display.Visible(in.ChartValue) {
			in.ChartValue = "" // a partly redacted default would look like a different value
		}
	}
}
