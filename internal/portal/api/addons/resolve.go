package addons

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/httpx"
)

// origin is a chart name in a repository or, without a repository, a chart reference.
type origin chart.Origin

// originOf returns where the other versions of the addon's chart are listed.
func originOf(a *v1alpha1.ZaentrumAddon) origin {
	return cmp.Or(recordedOrigin(a, a.Spec.Chart.Ref), origin{Chart: a.Spec.Chart.Ref})
}

// recordedOrigin returns the repository that lists the other versions of a reference, or the zero value.
func recordedOrigin(a *v1alpha1.ZaentrumAddon, ref string) origin {
	if isOCI(ref) { // its tags are its versions
		return origin{}
	}
	return origin(chart.OriginsOf(a).Of(ref))
}

// record notes that the archive at ref came from o, so that an upgrade needs only a version and the repository's trust
// rule applies.
func (o origin) record(r *cluster.Resource, ref string) {
	if o.Repo == "" {
		return
	}
	all := chart.Origins{}
	maps.Copy(all, chart.OriginsOf(&r.Addon))
	maps.DeleteFunc(all, func(known string, _ chart.Origin) bool {
		return !v1alpha1.SameRef(known, r.Addon.Spec.Chart.Ref) &&
			!slices.ContainsFunc(r.Addon.Status.History, func(i v1alpha1.Installation) bool { return v1alpha1.SameRef(i.Chart.Ref, known) })
	})
	all[ref] = chart.Origin(o)
	encoded, _ := json.Marshal(all) // cannot fail
	r.SetAnnotation(chart.AnnotationOrigins, string(encoded))
}

func isOCI(ref string) bool { return strings.HasPrefix(ref, chart.SchemeOCI+"://") }

// resolve returns the source of an exact version. It contacts the registry only for a range, an omitted version or an
// index.yaml repository.
func (s *Service) resolve(ctx context.Context, from origin, version, digest string) (v1alpha1.ChartSource, error) {
	var zero v1alpha1.ChartSource
	if from.Repo != "" && strings.Contains(from.Chart, "://") {
		return zero, httpx.Invalid("with repo, chart must be a chart name, not a URL")
	}
	if isOCI(from.Repo) {
		from = origin{Chart: strings.TrimSuffix(from.Repo, "/") + "/" + from.Chart}
	}
	if from.Repo == "" {
		ref, err := chart.ParseReference(from.Chart)
		listable := err == nil && ref.Scheme == chart.SchemeOCI && ref.Tag == ""
		if !listable && version == apitype.LatestVersion {
			version = "" // an archive or a tag is its own latest version
		}
		exact := version != "" && !chart.IsRange(version)
		if !listable || exact {
			return chart.Source(from.Chart, version, digest)
		}
	}
	source, err := s.VersionCache.selectVersion(ctx, from, version)
	if f := fault.From(err); f != nil && f.Code == fault.Registry && from.Repo == "" {
		return zero, f.WithHint("%s; with an exact version, only the operator contacts the registry", f.Hint)
	}
	if err != nil {
		return zero, err
	}
	return chart.Source(source.Ref, source.Version, cmp.Or(digest, source.Digest))
}

// resolvePatch replaces a patch's repository or version range with an exact chart and version.
func (s *Service) resolvePatch(ctx context.Context, a *v1alpha1.ZaentrumAddon, in apitype.PatchRequest) (apitype.PatchRequest, origin, error) {
	from, err := patchedOrigin(a, in)
	if err != nil {
		return in, origin{}, err
	}
	version := ptr.Deref(in.Version, "")
	needsRepoLookup := in.Repo != "" || (from.Repo != "" && version != "")
	if !needsRepoLookup && !chart.IsRange(version) {
		return in, origin{}, nil
	}
	source, err := s.resolve(ctx, from, version, "")
	if err != nil {
		return in, origin{}, err
	}
	in.Chart = &source.Ref
	in.Version = &source.Version
	if source.Digest != "" && ptr.Deref(in.Digest, "") == "" {
		in.Digest = &source.Digest
	}
	return in, from, nil
}

// patchedOrigin returns where the addon's chart is listed after a patch.
func patchedOrigin(a *v1alpha1.ZaentrumAddon, in apitype.PatchRequest) (origin, error) {
	from := originOf(a)
	switch {
	case in.Chart != nil:
		return origin{Repo: in.Repo, Chart: *in.Chart}, nil
	case in.Repo == "":
		return from, nil
	case from.Repo != "":
		from.Repo = in.Repo
		return from, nil
	case a.Status.Plan != nil:
		return origin{Repo: in.Repo, Chart: a.Status.Plan.Chart.Name}, nil
	}
	return origin{}, httpx.Invalid("chart is required with repo, because addon %s has no plan", a.Name)
}

// Installed returns the names of the installed addons, by where their charts are listed. It is empty if the cluster is
// unavailable, because the catalog works without it.
func (s *Service) Installed(ctx context.Context) map[chart.Origin]string {
	if s.Cluster.API == nil {
		return nil
	}
	all, _ := s.Cluster.List(ctx)
	names := map[chart.Origin]string{}
	for _, a := range all {
		if from, _, ok := deployedOrigin(a); ok {
			listed := chart.OriginsOf(a).Of(a.Status.LastAppliedChart.Ref) // an index can list an OCI chart
			names[cmp.Or(listed, chart.Origin(from))] = a.Name
		}
	}
	return names
}
