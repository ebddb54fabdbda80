package template

import (
	"context"
	"maps"
	"slices"

	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

func (p *pass) setOutputs(desired *render, live manifest.Set) (err error) {
	p.status.Outputs, p.status.OutputsOmitted, err = template.Outputs(desired.template.Spec.Outputs, live, desired.parameters)
	return because("InvalidOutputs", err)
}

// refreshOutputs reads the outputs of objects that this pass has not applied. It skips instances that read Secrets,
// because their objects may hold a Secret's previous value, which can no longer be redacted.
func (p *pass) refreshOutputs(ctx context.Context, desired *render, scopes inventory) error {
	if len(desired.template.Spec.Outputs) == 0 {
		return p.setOutputs(desired, nil)
	}
	if template.ReadsSecrets(p.instance) {
		p.status.Message += "; outputs are not refreshed because a parameter comes from a Secret"
		p.status.MessageRoutine = false
		return nil
	}
	observed, err := p.observer.observeCached(ctx, desired, scopes)
	if err != nil {
		return err
	}
	return p.setOutputs(desired, slices.Concat(observed.Owned, observed.partial.obsolete, slices.Collect(maps.Values(observed.partial.live))))
}
