package service

import (
	"context"

	"zaentrum.io/zae/internal/operator/service/datacopy"
	"zaentrum.io/zae/internal/operator/service/pending"
)

func (p *pass) copier() datacopy.Copier {
	return datacopy.Copier{Scope: p.Scope, Addons: p.consumers.addons, APIServerRuns: p.consumers.apiServer.mayWrite()}
}

func (p *pass) advanceCopy(ctx context.Context) error {
	return p.copier().Advance(ctx, datacopy.Progress{})
}

// cancelCopy restarts the addons that a copy has stopped, when the service is being deleted. They must not stay stopped,
// because they can block the deletion for a long time, or outlive the service.
func (p *pass) cancelCopy(ctx context.Context) error {
	if p.Service.Status.Applied == nil || (p.Service.Status.Copy == nil && !p.Service.Spec.CopyData) {
		return nil
	}
	if err := runSteps(ctx, p.advanceCopy, p.syncConsumers, p.syncBindings); err != nil && pending.Classify(err).Cause != nil {
		return err // only a failed request delays the deletion
	}
	return nil
}
