package registry

import (
	"context"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
)

// CheckImage fetches the manifest of a container image, to check that the registry allows pulling it.
func (f *Fetcher) CheckImage(ctx context.Context, ref chart.Reference) error {
	ctx, cancel := context.WithTimeout(f.transport.retries.withDeadline(ctx, f.timeout), f.timeout)
	defer cancel()
	repo, err := f.transport.loopback.repository(ref)
	if err != nil {
		return err
	}
	puller, err := f.newPuller()
	if err != nil {
		return err
	}
	if _, err = puller.Get(ctx, repo.Tag(ref.Tag)); err == nil {
		return nil
	}
	if status := statusOf(err); status != 0 {
		return fault.New(fault.Registry, "cannot pull %s: the registry responded with status %d", repo.Tag(ref.Tag), status).WithCause(err)
	}
	explained, _ := f.explain(request{ref: ref, version: ref.Tag}, err)
	return explained
}
