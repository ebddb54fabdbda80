package template

import (
	"context"
	"maps"
	"slices"

	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

func (p *pass) setOutputs(live manifest.Set) (err error) {
	p.status.Outputs, p.status.OutputsOmitted, err = template.Outputs(p.template.Spec.Outputs, live, p.parameters)
	return because("InvalidOutputs", err)
}

// refreshOutputs reads the outputs of objects that this pass has not applied. It skips instances that read Secrets,
// because their objects may hold a Secret's previous value, which can no longer be redacted.
func (p *pass) refreshOutputs(ctx context.Context, scopes inventory) error {
	if len(p.template.Spec.Outputs) == 0 {
		return p.setOutputs(nil)
	}
	if template.ReadsSecrets(p.instance) {
		p.status.Message += "; outputs are not refreshed because a parameter comes from a Secret"
		p.status.MessageRoutine = false
		return nil
	}
	if err := p.observe(ctx, scopes, p.listCached); err != nil {
		return err
	}
	if err := p.observePartial(ctx, scopes); err != nil {
		return err
	}
	return p.setOutputs(slices.Concat(p.observed.Owned, p.partial.obsolete, slices.Collect(maps.Values(p.partial.live))))
}
