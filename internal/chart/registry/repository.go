package registry

import (
	"cmp"
	"compress/gzip"
	"context"
	"errors"
	"io"
	"net/http"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
)

var chartNamePattern = lazy.Regexp(`^[A-Za-z0-9][A-Za-z0-9._-]{0,249}$`)

// FetchFromRepository is like Fetch for a chart in a repository, which is an https:// URL that serves an index.yaml or
// an oci:// prefix. The version must be exact, and the digest is optional.
func (f *Fetcher) FetchFromRepository(ctx context.Context, repository, name, version, digest string) (*chart.Archive, error) {
	ref, err := locate(repository, name)
	if err != nil {
		return nil, err
	}
	source := v1alpha1.ChartSource{Ref: ref.URL(), Version: version, Digest: digest}
	if ref.Scheme == chart.SchemeOCI {
		return f.Fetch(ctx, source)
	}
	req, err := newRequest(source)
	if err != nil {
		return nil, err
	}
	if version == "" {
		return nil, fault.New(fault.Invalid, "chart %s needs a version", name)
	}
	req.name, req.version = name, version
	return f.await(ctx, req)
}

// locate returns the reference of a chart in an OCI repository, or of an HTTPS repository's index.
func locate(repository, name string) (chart.Reference, error) {
	if !chartNamePattern().MatchString(name) {
		return chart.Reference{}, fault.New(fault.Invalid, "invalid chart name: use letters, digits, '_', '.' and '-'")
	}
	if base, _, _ := strings.Cut(repository, "?"); strings.HasPrefix(base, chart.SchemeOCI+"://") {
		return chart.ParseReference(strings.TrimSuffix(base, "/") + "/" + name)
	}
	return chart.IndexReference(repository)
}

// fetchIndexed finds a chart in a repository index and downloads it, unless the cached archive has the digest that the
// index lists.
func (f *Fetcher) fetchIndexed(ctx context.Context, req request, known []record) (result, error) {
	entry, err := f.findEntry(ctx, req)
	if err != nil {
		return result{}, err
	}
	listed := entry.digest()
	if last, data, ok := f.cache.newest(known, req); ok && last.Archive == listed {
		return result{data, last, revalidated}, nil
	}
	ref, err := chart.ResolveURL(req.ref, entry.URLs[0])
	if err != nil {
		return result{}, fault.New(fault.Chart, "chart %s: the index has an unusable URL: %v", req, err)
	}
	download, fetch := request{ref: ref, digest: cmp.Or(req.digest, listed)}, f.fetchHTTPS
	if ref.Scheme == chart.SchemeOCI {
		download.version, fetch = cmp.Or(ref.Tag, entry.Version), f.fetchOCI
	}
	got, err := fetch(ctx, download, nil)
	if err == nil && download.digest != "" && !got.record.matches(download.digest) {
		return result{}, digestMismatch(download, got.record)
	}
	return got, err
}

// readIndex downloads an index and returns the versions of the requested chart.
func (f *Fetcher) readIndex(ctx context.Context, req request) (entries []indexEntry, _ error) {
	err := f.streamIndex(ctx, req, func(body io.Reader) (err error) {
		entries, err = parseIndex(body, req.name)
		return err
	})
	return entries, err
}

// streamIndex downloads an index and passes it to parse.
func (f *Fetcher) streamIndex(ctx context.Context, req request, parse func(io.Reader) error) error {
	resp, err := f.get(withResponseLimit(ctx, maxIndex), req.ref, map[string]string{"Accept-Encoding": "gzip"})
	if err != nil {
		return err
	}
	defer func() { _ = resp.Body.Close() }()
	if isMissing(resp.StatusCode) || isDenied(resp.StatusCode) { // the index is missing, not the chart
		flt, _ := f.explain(request{ref: req.ref, index: true}, &statusError{resp.StatusCode})
		return flt
	}
	if resp.StatusCode != http.StatusOK {
		return &statusError{resp.StatusCode}
	}
	var body io.Reader = resp.Body
	if resp.Header.Get("Content-Encoding") == "gzip" {
		unzipped, err := gzip.NewReader(body)
		if err != nil {
			return err
		}
		body = limitBody(unzipped, maxIndex)
	}
	if err = parse(body); errors.Is(err, errInvalidIndex) {
		return registryFault(req, "returned an invalid index.yaml").WithHint("check that the URL is a Helm repository")
	}
	return err
}

// findEntry downloads an index and returns the entry for the requested version. It ignores a leading v, as Helm does.
func (f *Fetcher) findEntry(ctx context.Context, req request) (indexEntry, error) {
	entries, err := f.readIndex(ctx, req)
	if err != nil {
		return indexEntry{}, err
	}
	var available []string
	for _, entry := range entries {
		if len(entry.URLs) == 0 {
			continue
		}
		if chart.SameVersion(entry.Version, req.version) {
			return entry, nil
		}
		available = append(available, entry.Version)
	}
	if available = chart.SortVersions(available); len(available) > 0 {
		return indexEntry{}, fault.New(fault.ChartMissing, "chart %s: version not found; available: %s", req, fault.JoinFirst(available))
	}
	return indexEntry{}, fault.New(fault.ChartMissing, "chart %s not found", req).
		WithHint("check the chart name and the repository URL")
}
