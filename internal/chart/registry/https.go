package registry

import (
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"net/url"
	"path"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
)

const userAgent = "zae"

// fetchHTTPS downloads an archive, with a conditional request if it is cached.
func (f *Fetcher) fetchHTTPS(ctx context.Context, src request, known []record) (result, error) {
	header := map[string]string{"Accept": "*/*"}
	last, data, conditional := f.cache.newest(known, src)
	conditional = conditional && (last.ETag != "" || last.LastModified != "")
	if conditional {
		header["If-None-Match"], header["If-Modified-Since"] = last.ETag, last.LastModified
	}

	resp, err := f.get(ctx, src.ref, header)
	if err != nil {
		return result{}, err
	}
	defer func() { _ = resp.Body.Close() }()
	switch {
	case resp.StatusCode == http.StatusNotModified && conditional:
		return result{data, last, revalidated}, nil
	case resp.StatusCode != http.StatusOK:
		return result{}, &statusError{resp.StatusCode}
	}

	body, err := io.ReadAll(resp.Body)
	if err != nil {
		return result{}, err
	}
	if len(body) == 0 {
		return result{}, fault.New(fault.Chart, "chart %s: the archive is empty", src).
			WithHint("check that the URL points to a chart archive")
	}

	rec := record{
		Archive:      chart.DigestOf(body),
		ETag:         resp.Header.Get("ETag"),
		LastModified: resp.Header.Get("Last-Modified"),
	}
	if src.digest == "" || rec.matches(src.digest) {
		f.cache.store.putBlob(rec.Archive, body)
	}

	return result{body, rec, downloaded}, nil
}

// get sends a request to an HTTPS repository, with the headers that are not empty. If anonymous access fails, it retries
// with the credentials for that URL. Sending them at once would break presigned URLs. Some servers answer 404 for a
// private file.
func (f *Fetcher) get(ctx context.Context, ref chart.Reference, header map[string]string) (*http.Response, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, ref.URL(), nil)
	if err != nil {
		return nil, chart.BadReference("is not a valid URL")
	}
	req.Header.Set("User-Agent", userAgent)

	for key, value := range header {
		if value != "" {
			req.Header.Set(key, value)
		}
	}

	resp, err := f.transport.client.Do(req)
	if err != nil || (!isDenied(resp.StatusCode) && resp.StatusCode != http.StatusNotFound) {
		return resp, err
	}

	auths, err := f.keychain.load()
	if err != nil {
		_ = resp.Body.Close()
		return nil, err
	}

	req = req.Clone(req.Context())
	switch auth := findAuth(auths, urlResource{req.URL}); {
	case auth.RegistryToken != "":
		req.Header.Set("Authorization", "Bearer "+auth.RegistryToken)
	case auth.Username != "" || auth.Password != "":
		req.SetBasicAuth(auth.Username, auth.Password)
	default:
		return resp, nil
	}

	_ = resp.Body.Close()
	return f.transport.client.Do(req)
}

// urlResource is a URL as an authn.Resource. Its path is cleaned, so that ".." cannot leave the path of a config key.
type urlResource struct{ *url.URL }

func (u urlResource) String() string      { return u.Host + path.Clean(u.Path) }
func (u urlResource) RegistryStr() string { return u.Host }

// isNetwork distinguishes a connection failure from a malformed response.
func isNetwork(err error) bool {
	var ne net.Error
	var ue *url.Error
	return errors.As(err, &ne) || errors.As(err, &ue)
}
