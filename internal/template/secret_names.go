package template

import (
	"context"
	"encoding/base64"
	"fmt"
	"maps"
	"slices"
	"strings"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/redact"
	"zaentrum.io/zae/internal/values"
)

func identity(o manifest.Object) string { return o.ID().APIVersion + " " + o.QualifiedID().String() }

// checkNames refuses an object whose name, namespace or kind depends on a secret. Containing one is not proof, since a
// registry's user name can also occur in a namespace. So it renders again with that secret altered, and accepts the
// names that stay the same.
func (r Renderer) checkNames(ctx context.Context, spec templatesv1.TemplateSpec, instance *templatesv1.TemplateInstance, params *Parameters, set manifest.Set) error {
	var suspects []string
	for _, o := range set {
		if params.Sensitive() && params.reveals(identity(o)) {
			suspects = append(suspects, identity(o))
		}
	}
	if len(suspects) == 0 {
		return nil
	}
	decoy, err := r.execute(ctx, spec, instance, params.altered(strings.Join(suspects, "\n")), nil)
	if ctx.Err() != nil {
		return err
	}
	independent := map[string]bool{} // stays empty if the template rejects the altered secret
	for _, o := range decoy.Objects {
		independent[identity(o)] = true
	}
	for i, o := range set {
		if params.reveals(identity(o)) && !independent[identity(o)] {
			return fmt.Errorf("%s: object %d has a value from a Secret in its name, namespace or kind; check its use of %s",
				o.Source, i+1, strings.Join(params.secretNames, ", "))
		}
	}
	return nil
}

// altered returns the parameters with other values for the secrets that occur in text. It changes as little as it can,
// so that a secret which is a document can still be parsed.
func (p *Parameters) altered(text string) *Parameters {
	var pairs []string
	for _, secret := range p.plain {
		if !slices.ContainsFunc(encodings(secret), func(s string) bool { return len(s) >= minDistinct && strings.Contains(text, s) }) {
			continue
		}
		pairs = append(pairs, secret, scramble(secret))
	}
	replace := strings.NewReplacer(pairs...).Replace
	for i := 0; i < len(pairs); i += 2 {
		if !p.holds(pairs[i]) { // it is escaped in a document, or in a key that no parameter selects
			replace = scramble
		}
	}
	out := *p
	out.Values = p.mapSecrets(replace)
	return &out
}

// holds reports whether a secret occurs literally in the parameters that came from Secrets.
func (p *Parameters) holds(secret string) (found bool) {
	p.mapSecrets(func(s string) string {
		found = found || strings.Contains(s, secret)
		return s
	})
	return found
}

// mapSecrets returns a copy of the values, with the strings replaced in those that came from Secrets.
func (p *Parameters) mapSecrets(replace func(string) string) map[string]any {
	out := maps.Clone(p.Values)
	for _, name := range p.secretNames {
		out[name] = values.MapStrings(p.Values[name], func(s string) string {
			if data, err := base64.StdEncoding.DecodeString(s); err == nil && slices.Contains(p.plain, string(data)) { // a Secret's data
				return base64.StdEncoding.EncodeToString([]byte(replace(string(data))))
			}
			return replace(s)
		})
	}
	return out
}

func scramble(s string) string { return strings.Map(redact.Substitute, s) }
