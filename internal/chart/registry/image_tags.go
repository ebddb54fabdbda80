package registry

import (
	"context"

	"github.com/google/go-containerregistry/pkg/name"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
)

// ImageTags lists the tags of a container image's repository, which is spelled as in a pod.
func (f *Fetcher) ImageTags(ctx context.Context, repository string) ([]string, error) {
	ctx, cancel := context.WithTimeout(f.transport.retries.withDeadline(ctx, f.timeout), f.timeout)
	defer cancel()
	repo, err := name.NewRepository(repository)
	if err != nil {
		return nil, fault.New(fault.Invalid, "image %s: invalid repository name", chart.Printable(repository))
	}
	ref := chart.Reference{Scheme: chart.SchemeOCI, Host: repo.RegistryStr(), Path: repo.RepositoryStr()}
	tags, truncated, err := f.listTags(ctx, ref)
	switch {
	case statusOf(err) != 0:
		return nil, fault.New(fault.Registry, "image %s: the registry responded with status %d", repository, statusOf(err)).WithCause(err)
	case err != nil:
		explained, _ := f.explain(request{ref: ref, image: repository}, err)
		return nil, explained
	case truncated:
		return nil, fault.New(fault.Registry, "image %s has more than %d tags", repository, maxTags)
	}
	return tags, nil
}
