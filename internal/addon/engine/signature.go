package engine

import (
	"context"
	"fmt"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/chart/registry"
	"zaentrum.io/zae/internal/render/worker"
)

// withSignature returns a copy, because c may be shared with an addon that got the same archive from elsewhere.
func withSignature(c *worker.Chart, signature *v1alpha1.ChartSignature) *worker.Chart {
	if signature == nil {
		return c
	}
	signed := *c
	signed.Facts.Signature = signature
	return &signed
}

func signatureWarnings(src v1alpha1.ChartSource, archive *chart.Archive, version string) []string {
	if warning := archive.TrustWarning(); warning != "" {
		return []string{warning}
	}
	if archive.Signature != nil && registry.IsOtherVersion(src, version) {
		return []string{fmt.Sprintf("the tag is %s, but the signed chart has version %s", src.Version, version)}
	}
	return nil
}

// fetch returns the request's archive. The trust policy cannot refuse one that is deployed.
func (e *Engine) fetch(ctx context.Context, r Request) (*chart.Archive, error) {
	archive, err := e.Fetch.Fetch(ctx, r.Chart)
	return chart.AllowDeployed(archive, err, r.Deployed...)
}
