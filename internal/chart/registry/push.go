package registry

import (
	"bytes"
	"context"
	"crypto/x509"
	"encoding/json"
	"errors"
	"io"
	"maps"
	"net/http"
	"net/netip"
	"net/url"
	"strings"
	"time"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/partial"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/google/go-containerregistry/pkg/v1/static"
	"github.com/google/go-containerregistry/pkg/v1/types"
	helmchart "helm.sh/helm/v3/pkg/chart"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
)

// pushTimeout allows for 10 MiB over a slow connection.
const pushTimeout = 10 * time.Minute

// PushOptions configure Push.
type PushOptions struct {
	// AllowLoopback lists loopback registries (host:port) that may use plain HTTP.
	AllowLoopback []string
	// Keychain provides credentials. It defaults to the user's Helm login, then their Docker login.
	Keychain authn.Keychain
	// NoOverwrite refuses to replace another archive under the same tag. Registries cannot make that atomic.
	NoOverwrite bool

	// Test overrides.
	roots *x509.CertPool
	proxy func(*http.Request) (*url.URL, error)
}

// Pushed is the result of a push.
type Pushed struct {
	Reference string // oci://…/name:tag
	Manifest  string // sha256:… of the manifest
	Archive   string // sha256:… of the archive, which is what a plan reports
	// Replaced is the digest of a different manifest that the tag pointed to before, if known.
	Replaced string
}

// Push uploads an archive to <to>/<name>:<version>, like helm push. The destination has the form oci://registry[/path].
// Error codes are Invalid (bad destination), Chart, Conflict and Registry.
func Push(ctx context.Context, a *chart.Archive, to string, o PushOptions) (*Pushed, error) {
	if chart.DigestOf(a.Bytes) != a.Digest {
		return nil, errors.New("the archive does not match its digest")
	}

	image, err := newArtifact(a)
	if err != nil {
		return nil, err
	}

	ref, err := chart.PushReference(to, image.name, image.version)
	if err != nil {
		return nil, err
	}

	ctx, cancel := context.WithTimeout(ctx, pushTimeout)
	defer cancel()

	target, err := newPushTarget(ctx, ref, o)
	if err != nil {
		return nil, err
	}
	defer target.close()

	out := &Pushed{Reference: ref.String() + ":" + ref.Tag, Manifest: chart.DigestOf(image.manifest), Archive: a.Digest}
	before, err := remote.Get(target.tag, target.options...)
	if err != nil && o.NoOverwrite && statusOf(err) != http.StatusNotFound {
		return nil, explainUnknownTag(ref, err)
	}
	if err == nil && before.Digest.String() != out.Manifest {
		if o.NoOverwrite {
			return target.keepPublished(ref, before, a)
		}
		out.Replaced = before.Digest.String()
	}

	pushed, err := partial.CompressedToImage(image)
	if err != nil {
		return nil, err
	}
	if err := remote.Write(target.tag, pushed, target.options...); err != nil {
		return nil, explainPush(request{ref: ref}, err)
	}
	return out, nil
}

// explainUnknownTag describes a failure to read a tag. A 403 may hide a published version, so it cannot count as a 404.
func explainUnknownTag(ref chart.Reference, err error) error {
	explained := explainPush(request{ref: ref}, err)
	if statusOf(err) != http.StatusForbidden {
		return explained
	}
	return fault.From(explained).WithHint("--no-overwrite must read the tag; check that your login may pull. " +
		"A virtual repository can also return 403 for a new tag; push to the repository behind it")
}

// keepPublished returns the published chart if it has the archive's files. Its digest can differ, because compression
// depends on the version of Go.
func (t *pushTarget) keepPublished(ref chart.Reference, published *remote.Descriptor, a *chart.Archive) (*Pushed, error) {
	reference := ref.String() + ":" + ref.Tag
	conflict := fault.New(fault.Conflict, "%s is already published with other content; nothing was pushed", reference).
		WithHint("increase the version in Chart.yaml")
	manifest, err := v1.ParseManifest(bytes.NewReader(published.Manifest))
	if err != nil {
		return nil, conflict
	}
	for _, layer := range manifest.Layers {
		digest := layer.Digest.String()
		same := digest == a.Digest
		if !same && layer.MediaType == chartMediaType {
			data, err := t.readLayer(digest)
			if err != nil {
				return nil, explainPush(request{ref: ref}, err)
			}
			same = chart.SameFiles(a, &chart.Archive{Bytes: data})
		}
		if same {
			return &Pushed{Reference: reference, Manifest: published.Digest.String(), Archive: digest}, nil
		}
	}
	return nil, conflict
}

func (t *pushTarget) readLayer(digest string) ([]byte, error) {
	layer, err := remote.Layer(t.tag.Digest(digest), t.options...)
	if err != nil {
		return nil, err
	}
	body, err := layer.Compressed()
	if err != nil {
		return nil, err
	}
	defer body.Close()
	return io.ReadAll(io.LimitReader(body, chart.MaxArchiveBytes+1))
}

// artifact is a chart as an OCI artifact.
type artifact struct {
	name, version    string
	config, manifest []byte
	layer            v1.Layer
}

func newArtifact(a *chart.Archive) (*artifact, error) {
	meta, err := a.HelmMetadata()
	if err != nil {
		return nil, err
	}
	config, err := json.Marshal(meta)
	if err != nil {
		return nil, fault.New(fault.Chart, "chart: Chart.yaml cannot be converted to JSON")
	}
	out := &artifact{name: meta.Name, version: meta.Version, config: config, layer: static.NewLayer(a.Bytes, chartMediaType)}
	digest, err := out.layer.Digest()
	if err != nil {
		return nil, err
	}
	hash, size, err := v1.SHA256(bytes.NewReader(config))
	if err != nil {
		return nil, err
	}
	out.manifest, err = json.Marshal(v1.Manifest{
		SchemaVersion: 2,
		MediaType:     types.OCIManifestSchema1,
		Annotations:   ociAnnotations(meta),
		Config:        v1.Descriptor{MediaType: configMediaType, Size: size, Digest: hash},
		Layers:        []v1.Descriptor{{MediaType: chartMediaType, Size: int64(len(a.Bytes)), Digest: digest}},
	})
	return out, err
}

// RawConfigFile returns Chart.yaml as JSON.
func (a *artifact) RawConfigFile() ([]byte, error) { return a.config, nil }

// RawManifest implements partial.CompressedImageCore.
func (a *artifact) RawManifest() ([]byte, error) { return a.manifest, nil }

// MediaType implements partial.CompressedImageCore.
func (a *artifact) MediaType() (types.MediaType, error) { return types.OCIManifestSchema1, nil }

// LayerByDigest returns the archive, which is the only layer.
func (a *artifact) LayerByDigest(v1.Hash) (partial.CompressedLayer, error) { return a.layer, nil }

// ociAnnotations returns the annotations that Helm sets, without the creation time so that pushes are reproducible.
func ociAnnotations(meta *helmchart.Metadata) map[string]string {
	const prefix = "org.opencontainers.image."
	authors := make([]string, len(meta.Maintainers))
	for i, m := range meta.Maintainers {
		if authors[i] = m.Name; m.Email != "" {
			authors[i] += " (" + m.Email + ")"
		}
	}
	out := map[string]string{prefix + "description": meta.Description, prefix + "url": meta.Home, prefix + "authors": strings.Join(authors, ", ")}
	if len(meta.Sources) > 0 {
		out[prefix+"source"] = meta.Sources[0]
	}
	maps.DeleteFunc(out, func(_, v string) bool { return strings.TrimSpace(v) == "" })
	maps.Copy(out, meta.Annotations)
	out[prefix+"title"], out[prefix+"version"] = meta.Name, meta.Version
	return out
}

// pushTarget is a tag and the options for writing to it.
type pushTarget struct {
	tag     name.Tag
	options []remote.Option
	close   func()
}

// newPushTarget allows any address and uses the environment's proxy, because a push runs on the user's own machine.
func newPushTarget(ctx context.Context, ref chart.Reference, o PushOptions) (*pushTarget, error) {
	t, err := newGuardedTransport(FetcherOptions{AllowLoopback: o.AllowLoopback, roots: o.roots, outside: func(netip.Addr) bool { return true }})
	if err != nil {
		return nil, err
	}
	if o.proxy == nil {
		o.proxy = http.ProxyFromEnvironment
	}
	t.base.ResponseHeaderTimeout = 0 // committing an upload can be slow

	t.base.Proxy = func(req *http.Request) (*url.URL, error) {
		if t.loopback[hostport(req.URL)] {
			return nil, nil // nil means no proxy
		}
		return o.proxy(req)
	}

	repo, err := t.loopback.repository(ref)
	if err != nil {
		return nil, err
	}
	if o.Keychain == nil {
		o.Keychain = loginKeychain{}
	}

	secure := roundTripperFunc(func(req *http.Request) (*http.Response, error) {
		return t.base.RoundTrip(t.loopback.upgrade(req))
	})
	options := []remote.Option{
		remote.WithContext(ctx), remote.WithTransport(secure), remote.WithUserAgent(userAgent), remote.WithAuthFromKeychain(o.Keychain),
	}
	return &pushTarget{repo.Tag(ref.Tag), options, t.base.CloseIdleConnections}, nil
}
