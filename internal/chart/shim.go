package chart

import "context"

// Versions is ListVersions without the truncation flag.
func (f *Fetcher) Versions(ctx context.Context, ref string) ([]string, error) {
	versions, _, err := f.ListVersions(ctx, ref)
	return versions, err
}
