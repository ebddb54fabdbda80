package helmrelease

import (
	"context"

	"helm.sh/helm/v3/pkg/action"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/kube"
	"helm.sh/helm/v3/pkg/release"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/types"

	"zaentrum.io/zae/internal/base/lru"
	"zaentrum.io/zae/internal/kube/manifest"
)

// Rendered is the content of a revision, excluding hooks.
type Rendered struct {
	Objects manifest.Set
	// CRDs come from the chart's crds directory.
	CRDs manifest.Set
	// Manifest is the source text of Objects.
	Manifest string
	// Values are the user's values, without the chart's defaults.
	Values            map[string]any
	Notes, AppVersion string
}

// Preview validates the values and renders a release without a cluster, like helm template. The chart must be trusted:
// it renders in this process, its schema can refer to any URL, and errors are not redacted.
func Preview(spec Spec) (*Rendered, error) {
	loaded, vals, err := load(spec)
	if err != nil {
		return nil, err
	}
	install := action.NewInstall(&action.Configuration{Log: func(string, ...any) {}})
	install.ReleaseName, install.Namespace = spec.Release.Name, spec.Release.Namespace
	install.DryRun, install.ClientOnly = true, true
	loaded.Metadata.KubeVersion = "" // Apply checks it against the cluster
	rel, err := install.Run(loaded, vals)
	if err != nil {
		return nil, err
	}
	return rendered(rel)
}

// Stored returns the newest revision of a release. It fails if the release does not exist.
func (c *Client) Stored(ctx context.Context, key types.NamespacedName) (*Rendered, error) {
	var rel *release.Release
	err := c.run(ctx, Spec{Release: key}, func(cfg *action.Configuration) (err error) {
		rel, err = cfg.Releases.Last(key.Name)
		return err
	})
	if err != nil {
		return nil, err
	}
	return rendered(rel)
}

// Revision returns a revision of a release. It fails if Helm has pruned it.
func (c *Client) Revision(ctx context.Context, key types.NamespacedName, revision int) (*Rendered, error) {
	var rel *release.Release
	err := c.run(ctx, Spec{Release: key}, func(cfg *action.Configuration) (err error) {
		rel, err = cfg.Releases.Get(key.Name, revision)
		return err
	})
	if err != nil {
		return nil, err
	}
	return rendered(rel)
}

// Kept reports whether Helm leaves an object in place when it is removed from its release.
func Kept(o manifest.Object) bool {
	return o.Unstructured().GetAnnotations()[kube.ResourcePolicyAnno] == kube.KeepPolicy
}

func rendered(rel *release.Release) (*Rendered, error) {
	objects, err := parseObjects(rel.Name, rel.Manifest)
	if err != nil {
		return nil, err
	}
	crds, err := parseCRDs(rel)
	if err != nil {
		return nil, err
	}
	return &Rendered{
		Objects:    objects,
		CRDs:       crds,
		Manifest:   rel.Manifest,
		Values:     rel.Config,
		Notes:      rel.Info.Notes,
		AppVersion: rel.Chart.AppVersion(),
	}, nil
}

// parsedCRDs is keyed and weighted by the source text. CRDs are most of a chart, and the same in most of its revisions.
var parsedCRDs = lru.New[manifest.Set](1 << 20)

func parseCRDs(rel *release.Release) (manifest.Set, error) {
	text := crdManifest(rel.Chart)
	key := rel.Name + "/" + text
	if crds, ok := parsedCRDs.Get(key); ok {
		return crds.Clone(), nil
	}
	crds, err := parseObjects(rel.Name, text)
	if err != nil {
		return nil, err
	}
	parsedCRDs.Put(key, crds.Clone(), int64(len(key)))
	return crds, nil
}

func parseObjects(source, text string) (objects manifest.Set, err error) {
	docs, err := parse(text)
	for _, doc := range docs {
		objects = append(objects, manifest.Object{Source: source, Tree: doc.Object})
	}
	return objects, err
}

// CRDs returns the CRDs that installing a release would apply. It changes nothing.
func (c *Client) CRDs(ctx context.Context, spec Spec) ([]*apiextensionsv1.CustomResourceDefinition, error) {
	loaded, vals, err := load(spec)
	if err != nil {
		return nil, err
	}

	var rel *release.Release
	err = c.run(ctx, spec, func(cfg *action.Configuration) error {
		discovery, err := cfg.RESTClientGetter.ToDiscoveryClient()
		if err != nil {
			return err
		}

		version, err := discovery.ServerVersion()
		if err != nil {
			return err
		}

		install := action.NewInstall(cfg)
		install.ReleaseName, install.Namespace = spec.Release.Name, spec.Release.Namespace

		// ClientOnly skips the ownership check, which orphaned CRDs fail. The server option keeps lookup working.
		install.DryRun, install.ClientOnly, install.DryRunOption, install.SkipSchemaValidation = true, true, "server", true
		install.KubeVersion = &chartutil.KubeVersion{Version: version.GitVersion, Major: version.Major, Minor: version.Minor}
		if install.APIVersions, err = action.GetVersionSet(discovery); err != nil {
			return err
		}

		rel, err = install.Run(loaded, vals)
		return err
	})
	if err != nil {
		return nil, err
	}

	return decodeCRDs(rel.Manifest + separator + crdManifest(loaded))
}
