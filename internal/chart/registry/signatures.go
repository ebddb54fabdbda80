package registry

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"slices"
	"strings"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/remote"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/chart/trust"
)

// Media types of signatures in an OCI registry.
const (
	provenanceMediaType    = "application/vnd.cncf.helm.chart.provenance.v1.prov"
	simpleSigningMediaType = "application/vnd.dev.cosign.simplesigning.v1+json"
	bundleMediaTypePrefix  = "application/vnd.dev.sigstore.bundle"
)

const (
	maxSignatureBytes = 1 << 20
	// maxSignatureReads limits the signature manifests and layers that are downloaded for one archive.
	maxSignatureReads = 100
)

// signatureSearch downloads the signatures of one archive until one is accepted. Its methods report whether one was. A
// failed request does not end the search, because registries reject the formats that they lack in many ways.
type signatureSearch struct {
	f       *Fetcher
	rule    *trust.Rule
	archive string // digest
	accept  func(trust.Signature) bool

	source request // where the archive is stored
	repo   name.Repository
	puller *remote.Puller
	reads  int
	// skipped is true if a limit kept a signature from being read.
	skipped bool
	outage  bool // a request failed for a reason that may be temporary
}

func (s *signatureSearch) run(ctx context.Context, req request) bool {
	s.source = req
	if req.name != "" {
		entry, err := s.f.findEntry(ctx, req)
		if s.failed(err) {
			return false
		}
		ref, err := chart.ResolveURL(req.ref, entry.URLs[0])
		if s.failed(err) {
			return false
		}
		s.source = request{ref: ref, version: cmp.Or(ref.Tag, entry.Version)}
	}
	if s.source.ref.Scheme == chart.SchemeOCI {
		return s.inRegistry(ctx, s.f.cache.records(req.key()))
	}
	return s.rule.AcceptsProvenance() && s.besideArchive(ctx)
}

// missing describes the absence of signatures in the formats that the rule accepts.
func (s *signatureSearch) missing() string {
	isOCI := s.source.ref.Scheme == chart.SchemeOCI
	switch {
	case !isOCI && !s.rule.AcceptsProvenance():
		return "an archive URL can only be verified with a keyring, and the rule has none"
	case !isOCI || !s.rule.AcceptsCosign():
		return "it has no provenance file"
	case s.rule.AcceptsProvenance():
		return "it has no cosign signature or provenance file"
	default:
		return "it has no cosign signature"
	}
}

// failed reports whether err is set, and records an outage.
func (s *signatureSearch) failed(err error) bool {
	if err == nil {
		return false
	}
	if refused, ok := errors.AsType[*refusal](err); ok && refused.oversized {
		s.skipped = true
		return true
	}
	_, outage := s.f.explain(s.source, err)
	s.outage = s.outage || outage
	if s.puller != nil && (outage || isDenied(statusOf(err))) {
		s.f.pullers.drop(s.repo, s.puller)
	}
	return true
}

// mayRead counts a download, and reports whether it is within the limits.
func (s *signatureSearch) mayRead(size int64) bool {
	s.reads++
	allowed := s.reads <= maxSignatureReads && size <= maxSignatureBytes
	s.skipped = s.skipped || !allowed
	return allowed
}

// besideArchive reads the provenance file at the archive's URL plus .prov.
func (s *signatureSearch) besideArchive(ctx context.Context) bool {
	ref := s.source.ref
	ref.Path += ".prov"
	resp, err := s.f.get(withResponseLimit(ctx, maxSignatureBytes), ref, nil)
	if s.failed(err) {
		return false
	}
	defer func() { _ = resp.Body.Close() }()
	if resp.StatusCode != http.StatusOK {
		s.failed(&statusError{resp.StatusCode})
		return false
	}
	data, err := io.ReadAll(resp.Body)
	return !s.failed(err) && s.accept(trust.Signature{Format: trust.Provenance, Digest: s.archive, Data: data})
}

// inRegistry searches the manifest that the tag points to, and the earlier ones that listed the archive.
func (s *signatureSearch) inRegistry(ctx context.Context, known []record) bool {
	var err error
	if s.repo, err = s.f.transport.loopback.repository(s.source.ref); s.failed(err) {
		return false
	}
	if s.puller, _, err = s.f.pullers.get(s.repo, s.f.now(), s.f.newPuller); s.failed(err) {
		return false
	}

	manifests := []name.Reference{s.repo.Tag(chart.TagOf(s.source.version))}
	for _, r := range known {
		if r.Archive == s.archive && r.Manifest != "" {
			manifests = append(manifests, s.repo.Digest(r.Manifest))
		}
	}

	searched := map[string]bool{}
	for _, ref := range manifests {
		if searched[ref.Identifier()] || s.outage {
			continue
		}
		desc, err := s.puller.Get(ctx, ref)
		if s.failed(err) {
			continue
		}
		searched[chart.DigestOf(desc.Manifest)] = true
		if s.listsArchive(ctx, desc.Manifest) && s.ofManifest(ctx, desc.Manifest) {
			return true
		}
	}

	return false
}

// listsArchive reports whether the archive is the manifest's only chart, so that signing the manifest signs the archive.
func (s *signatureSearch) listsArchive(ctx context.Context, manifest []byte) bool {
	layers, err := chartLayers(ctx, s.source, s.puller, s.repo, manifest, true)
	return !s.failed(err) && len(layers) == 1 && layers[0].Digest.String() == s.archive
}

// ofManifest searches the provenance layer of a chart's manifest, its referrers and its signature tag.
func (s *signatureSearch) ofManifest(ctx context.Context, manifest []byte) bool {
	digest := chart.DigestOf(manifest)
	if s.inLayers(ctx, manifest, digest) {
		return true
	}
	if !s.rule.AcceptsCosign() {
		return false
	}
	return s.inReferrers(ctx, digest) || s.inManifest(ctx, s.repo.Tag(strings.Replace(digest, ":", "-", 1)+".sig"), digest)
}

func (s *signatureSearch) inReferrers(ctx context.Context, subject string) bool {
	index, err := remote.Referrers(s.repo.Digest(subject), remote.WithContext(ctx), remote.Reuse(s.puller))
	if s.failed(err) {
		return false
	}
	listed, err := index.IndexManifest()
	if s.failed(err) {
		return false
	}
	// Some registries report the wrong artifactType, so it does not select the referrers.
	for _, referrer := range slices.Backward(listed.Manifests) {
		if s.inManifest(ctx, s.repo.Digest(referrer.Digest.String()), subject) {
			return true
		}
	}
	return false
}

func (s *signatureSearch) inManifest(ctx context.Context, ref name.Reference, subject string) bool {
	if !s.mayRead(0) {
		return false
	}
	desc, err := s.puller.Get(ctx, ref)
	return !s.failed(err) && s.inLayers(ctx, desc.Manifest, subject)
}

// inLayers offers the layers that are signatures, newest first. subject is the digest of the chart's manifest.
func (s *signatureSearch) inLayers(ctx context.Context, manifest []byte, subject string) bool {
	var m struct{ Layers []v1.Descriptor }
	if json.Unmarshal(manifest, &m) != nil {
		return false
	}
	for _, layer := range slices.Backward(m.Layers) {
		signature := trust.Signature{Digest: subject}
		switch mediaType := string(layer.MediaType); {
		case mediaType == provenanceMediaType && s.rule.AcceptsProvenance():
			signature.Format, signature.Digest = trust.Provenance, s.archive
		case mediaType == simpleSigningMediaType && s.rule.AcceptsCosign():
			signature.Format, signature.Annotations = trust.SimpleSigning, layer.Annotations
		case strings.HasPrefix(mediaType, bundleMediaTypePrefix) && s.rule.AcceptsCosign():
			signature.Format = trust.Bundle
		default:
			continue
		}
		if !s.mayRead(layer.Size) {
			continue
		}
		var err error
		if signature.Data, err = pull(ctx, s.puller, s.repo.Digest(layer.Digest.String())); !s.failed(err) && s.accept(signature) {
			return true
		}
	}
	return false
}
