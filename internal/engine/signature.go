package engine

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/worker"
)

// fetch returns the request's archive. The trust policy cannot refuse one that is deployed: that would not stop its
// pods, only their maintenance.
func (e *Engine) fetch(ctx context.Context, r Request) (*chart.Archive, error) {
	archive, err := e.Fetch.Fetch(ctx, r.Chart)
	if refused, ok := errors.AsType[*chart.UnverifiedError](err); ok && slices.Contains(r.Deployed, refused.Archive.Digest) {
		return refused.Archive, nil
	}
	return archive, err
}

// withSignature returns a copy, because c may be shared with an addon that got the same archive from elsewhere.
func withSignature(c *worker.Chart, signature *v1alpha1.ChartSignature) *worker.Chart {
	if signature == nil {
		return c
	}
	signed := *c
	signed.Facts.Signature = signature
	return &signed
}

func signatureWarnings(src v1alpha1.ChartSource, facts v1alpha1.PlanChart) []string {
	switch signature := facts.Signature; {
	case signature == nil:
		return nil
	case signature.Refused():
		return []string{"the deployed chart is still maintained, but is " + signature.String()}
	case !signature.Verified:
		return []string{"the chart is " + signature.String()}
	case chart.IsOtherVersion(src, facts.Version):
		return []string{fmt.Sprintf("the tag is %s, but the signed chart has version %s", src.Version, facts.Version)}
	}
	return nil
}
