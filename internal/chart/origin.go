package chart

import (
	"cmp"
	"context"
	"encoding/json"
	"net/url"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
)

// AnnotationOrigins holds an addon's Origins as JSON. It covers the history too, which keeps it correct after a rollback
// or a canceled change.
const AnnotationOrigins = "zaentrum.io/repositories"

// Origin is a chart name in a Helm repository.
type Origin struct {
	Repo  string `json:"repo"`
	Chart string `json:"chart"`
}

// Origins maps chart references to the repositories whose index listed them.
type Origins map[string]Origin

// Of returns the origin of a reference, whose query may be hidden, or the zero value.
func (all Origins) Of(ref string) Origin {
	for known, origin := range all {
		if v1alpha1.SameRef(known, ref) {
			return origin
		}
	}
	return Origin{}
}

// OriginsOf returns the origins that are recorded on an addon.
func OriginsOf(a *v1alpha1.ZaentrumAddon) (all Origins) {
	_ = json.Unmarshal([]byte(a.Annotations[AnnotationOrigins]), &all) // an invalid value counts as none
	return all
}

type originsKey struct{}

// WithOrigins makes the fetches in ctx also apply the trust rule of the repository that listed a chart.
func WithOrigins(ctx context.Context, all Origins) context.Context {
	return context.WithValue(ctx, originsKey{}, all)
}

// OriginsIn returns the origins that were passed to WithOrigins.
func OriginsIn(ctx context.Context) Origins {
	all, _ := ctx.Value(originsKey{}).(Origins)
	return all
}

// Location returns the URL that trust rules are matched against.
func (o Origin) Location() string {
	index, err := IndexReference(o.Repo)
	if err != nil {
		return ""
	}
	return strings.TrimSuffix(index.String(), "index.yaml") + o.Chart
}

// IndexReference returns the reference of an HTTPS repository's index.
func IndexReference(repository string) (Reference, error) {
	base, query, _ := strings.Cut(repository, "?")
	return ParseReference(strings.TrimSuffix(strings.TrimSuffix(base, "/"), "/index.yaml") + "/index.yaml?" + query)
}

// ResolveURL resolves an archive URL against the index. Only a relative URL inherits the query, which may be a token.
func ResolveURL(index Reference, archive string) (Reference, error) {
	base, baseErr := url.Parse(index.String())
	target, err := url.Parse(archive)
	if baseErr != nil || err != nil {
		return Reference{}, BadReference("is not a valid URL")
	}
	if target.Host == "" {
		target.RawQuery = cmp.Or(target.RawQuery, index.query)
	}
	return ParseReference(base.ResolveReference(target).String())
}
