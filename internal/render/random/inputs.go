package random

import (
	"context"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
)

const (
	// maxProbes limits the renders that search for inputs.
	maxProbes  = 12
	probeValue = "zaeProbeValue0123456789abcdefghi"
)

// valuesReference also matches the path that Bitnami's password helper takes.
var valuesReference = lazy.Regexp(`(?:\.Values\.|"providedValues" \(list ")(\w+(?:\.\w+)*)`)

// likelyInputs returns the values that the templates read on the lines with one of the words, and then those with the
// field's name.
func (k *Keeper) likelyInputs(field Field, words ...string) (paths []string) {
	name := field.Key
	if _, variable, found := strings.Cut(name, ".env."); found {
		name = variable
	}
	sources := render.Sources(k.Input.Chart)
	for _, word := range append([]string{name + ":"}, words...) {
		for _, source := range sources {
			for line := range strings.Lines(source.Text) {
				if word == "" || !strings.Contains(line, word) {
					continue
				}
				for _, match := range valuesReference().FindAllStringSubmatch(line, -1) {
					paths = append(paths, values.JoinPath(append(slices.Clone(source.Values), match[1])))
				}
			}
		}
	}
	simplify := strings.NewReplacer("_", "", "-", "").Replace
	for _, path := range values.LeafPaths(render.Defaults(k.Input.Chart)) {
		if strings.EqualFold(simplify(path[len(path)-1]), simplify(name)) {
			paths = append(paths, values.JoinPath(path))
		}
	}
	return paths
}

// inputOf finds the value that sets a key by rendering with it. It returns "" if no likely input reaches the key's setting
// unchanged.
func (k *Keeper) inputOf(ctx context.Context, field Field, key *result) string {
	for _, path := range k.likelyInputs(field, key.Function, key.Label) {
		if _, tried := k.probes[path]; !tried && len(k.probes) < maxProbes {
			in := k.Input
			in.Values = values.CloneTree(in.Values)
			values.Set(in.Values, strings.Split(path, "."), probeValue)
			in.Tape = &render.Tape{Now: k.Now, StandIns: true}
			in.Warn = nil
			objects, _ := render.Render(ctx, in) // a value that fails is not the input
			k.probes[path] = Fields(objects)
		}
		if parse(k.probes[path][field], nil).has(key.setting, probeValue) {
			return path
		}
	}
	return ""
}
