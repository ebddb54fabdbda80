package template

import (
	"context"
	"maps"

	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// A mistake in a tenant's settings must not keep a removed member in its Argo CD project. A Template that declares the
// parameter revokeOnly is therefore rendered again after a failure, with that parameter set to true. It then skips the checks
// that do not concern access.

const parameterRevokeOnly = "revokeOnly"

// renderAdmitted returns the objects of that second render, or nil. They are never applied.
func (r *renderer) renderAdmitted(ctx context.Context, resolved *template.Parameters) manifest.Set {
	if _, declared := resolved.Values[parameterRevokeOnly]; !declared {
		return nil
	}

	parameters := *resolved
	parameters.Values = maps.Clone(parameters.Values)
	parameters.Values[parameterRevokeOnly] = true
	objects, _, err := r.engine.Render(ctx, r.source(), r.template, r.instance, &parameters)
	if err != nil { // the status reports the first failure
		return nil
	}
	return objects
}

// revokeUnrendered removes the members and destinations that the second render lacks. It adds, creates and deletes nothing.
func (p *pass) revokeUnrendered(ctx context.Context, nothing *render, scopes inventory) {
	admitted := p.state.rendered.admitted
	if len(admitted) == 0 || p.instance.Spec.Suspend {
		return
	}
	observed, _, err := p.observer.observeListable(ctx, nothing, scopes, p.observer.cached(nothing))
	if err != nil { // the failed instance is retried
		return
	}

	owned := byUnversionedID(observed.Owned)
	for _, want := range admitted {
		if live, exists := owned[want.QualifiedID().Unversioned()]; exists && template.IsProject(live) {
			p.writer.access.narrowProject(ctx, nothing.ignored, live, want)
		}
	}
}
