package registry

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"slices"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/remote"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
)

// Media types of a Helm chart in an OCI registry.
const (
	configMediaType = "application/vnd.cncf.helm.config.v1+json"
	chartMediaType  = "application/vnd.cncf.helm.chart.content.v1.tar+gzip"
	legacyMediaType = "application/tar+gzip" // the chart layer before Helm 3.7
)

// maxIndexEntries limits the manifests that are fetched to find the chart in an index.
const maxIndexEntries = 32

// fetchOCI pulls a tag. If the tag is unchanged and its archive is cached, that takes a single HEAD request.
func (f *Fetcher) fetchOCI(ctx context.Context, req request, known []record) (result, error) {
	repo, err := f.transport.loopback.repository(req.ref)
	if err != nil {
		return result{}, err
	}
	for {
		puller, fresh, err := f.pullers.get(repo, f.now(), f.newPuller)
		if err != nil {
			return result{}, err
		}
		found, err := f.pullOCI(ctx, req, known, repo, puller)
		if err == nil {
			return found, nil
		}
		f.pullers.drop(repo, puller)
		if fresh || !isDenied(statusOf(err)) {
			return result{}, err
		}
		// The credentials or the authentication scheme may have changed, so retry with a new puller.
	}
}

func (f *Fetcher) pullOCI(ctx context.Context, req request, known []record, repo name.Repository, puller *remote.Puller) (result, error) {
	tag := repo.Tag(chart.TagOf(req.version))

	if rec, data, ok := f.cache.newest(known, req); ok && rec.Manifest != "" {
		head, err := puller.Head(ctx, tag)
		switch {
		case err == nil && head.Digest.String() == rec.Manifest:
			return result{data, rec, revalidated}, nil
		case err == nil:
		default:
			// Some registries mishandle HEAD, so fall back to GET unless the registry is down.
			if _, outage := f.explain(req, err); outage && (statusOf(err) != 0 || ctx.Err() != nil || isNetwork(err)) {
				return result{}, err
			}
		}
	}

	desc, err := puller.Get(ctx, tag)
	if err != nil {
		return result{}, err
	}

	layers, err := chartLayers(ctx, req, puller, repo, desc.Manifest, true)
	if err != nil {
		return result{}, err
	}

	layer, err := singleLayer(req, layers)
	if err != nil {
		return result{}, err
	}

	rec := record{Archive: layer.Digest.String(), Manifest: chart.DigestOf(desc.Manifest)}
	if req.digest != "" && !rec.matches(req.digest) {
		return result{}, digestMismatch(req, rec) // skip the download
	}
	if data, ok := f.cache.blob(rec.Archive, req); ok {
		return result{data, rec, revalidated}, nil
	}

	data, err := pull(ctx, puller, repo.Digest(rec.Archive))
	if err != nil {
		return result{}, err
	}
	if sum := chart.DigestOf(data); sum != rec.Archive {
		return result{}, registryFault(req, "sent an archive that does not match its manifest").
			WithHint("push the chart again")
	}

	f.cache.store.putBlob(rec.Archive, data)
	return result{data, rec, downloaded}, nil
}

// chartLayers returns the chart layers of a manifest. With followIndex, it also searches one level into an index.
func chartLayers(ctx context.Context, req request, puller *remote.Puller, repo name.Repository, manifest []byte, followIndex bool) ([]v1.Descriptor, error) {
	var m struct {
		Config            struct{ MediaType string }
		Layers, Manifests []v1.Descriptor
	}
	if err := json.Unmarshal(manifest, &m); err != nil {
		return nil, fault.New(fault.Chart, "chart %s: invalid OCI manifest", req).
			WithHint("push the chart again").WithCause(err)
	}

	found := slices.DeleteFunc(m.Layers, func(l v1.Descriptor) bool {
		return l.MediaType != chartMediaType && (l.MediaType != legacyMediaType || m.Config.MediaType != configMediaType)
	})
	if !followIndex {
		return found, nil
	}
	if len(m.Manifests) > maxIndexEntries {
		return nil, notAChart(req, "is an index with too many entries")
	}

	for _, entry := range m.Manifests {
		desc, err := puller.Get(ctx, repo.Digest(entry.Digest.String()))
		if err != nil {
			return nil, err
		}
		layers, err := chartLayers(ctx, req, puller, repo, desc.Manifest, false)
		if err != nil {
			return nil, err
		}
		found = append(found, layers...)
	}

	// An index may list the same chart once per platform.
	return slices.CompactFunc(found, func(a, b v1.Descriptor) bool { return a.Digest == b.Digest }), nil
}

// singleLayer checks that there is exactly one chart layer and that it can be downloaded.
func singleLayer(req request, found []v1.Descriptor) (v1.Descriptor, error) {
	switch {
	case len(found) > 1:
		return v1.Descriptor{}, fault.New(fault.Chart, "chart %s: the artifact contains %d charts, expected one", req, len(found))
	case len(found) == 0:
		return v1.Descriptor{}, notAChart(req, "has no chart layer")
	case found[0].Digest.Algorithm != "sha256":
		return v1.Descriptor{}, notAChart(req, "uses a digest algorithm other than sha256")
	case found[0].Size > maxResponse:
		return v1.Descriptor{}, fault.New(fault.Chart, "chart %s: %s", req, chart.ArchiveTooLarge(int(found[0].Size))).
			WithHint(chart.HintSize)
	}
	return found[0], nil
}

func notAChart(req request, why string) *fault.Fault {
	return fault.New(fault.Chart, "chart %s is not a Helm chart: the artifact %s", req, why).
		WithHint("push it with helm push, which stores it as %s", chartMediaType)
}

func pull(ctx context.Context, puller *remote.Puller, ref name.Digest) ([]byte, error) {
	layer, err := puller.Layer(ctx, ref)
	if err != nil {
		return nil, err
	}
	body, err := layer.Compressed()
	if err != nil {
		return nil, err
	}
	data, err := io.ReadAll(body)
	return data, errors.Join(err, body.Close())
}
