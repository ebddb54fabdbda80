package lint

import (
	"encoding/json"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/inputs"
	"zaentrum.io/zae/internal/values"
)

// valueSet holds a scenario's values, split into plain, secret and generated ones.
type ValueSet struct {
	spec      map[string]any
	from      []values.From
	generated map[string]string
	secrets   map[string]string // every secret by path, for leak detection
	missing   []string          // required inputs for which no sample was found
}

// values returns a scenario's values, with samples for missing required inputs.
func (s *Space) values(r Scenario) ValueSet {
	vals := s.complete(values.CloneTree(r.tree), r, r.file == "")
	if r.file == "" || len(s.validate(vals)) == 0 {
		return vals
	}
	return s.complete(values.CloneTree(r.tree), r, true) // the file may not select a required alternative
}

// complete applies a scenario's choices to spec and adds missing required inputs.
func (s *Space) complete(spec map[string]any, r Scenario, picked bool) ValueSet {
	delete(spec, v1alpha1.PlatformKey)
	var nulls []string
	for _, a := range s.assignments(r) {
		if _, found := values.Get(spec, a.path); !picked || found && r.file != "" {
			continue
		}
		values.Set(spec, a.path, values.Clone(a.value))
		if a.value == nil {
			nulls = append(nulls, strings.Join(a.path, "."))
		}
	}
	var missing []string
	add := func(in inputs.Input) bool {
		if in.Unaddressable || in.Generate != "" || slices.Contains(missing, in.Path) || slices.Contains(nulls, in.Path) {
			return false
		}
		v, ok := s.sampler.value(in)
		if !ok {
			missing = append(missing, in.Path)
			return false
		}
		values.Set(spec, strings.Split(in.Path, "."), v)
		return true
	}
	lookup := func(path []string) (any, bool) { return values.Get(spec, path) }
	for range 4 { // one value can make others required
		added := false
		for _, state := range s.schema.States(s.defaults, lookup) {
			if in, ok := s.schema.Input(state.Path); ok && state.State == v1alpha1.InputMissing && add(in) {
				added = true
			}
		}
		if !added {
			break
		}
	}
	vals := s.splitSecrets(spec)
	for range 4 { // some conditions show up only in validation
		added := false
		for _, problem := range s.validate(vals) {
			path, what, _ := strings.Cut(problem, ": ")
			if in, ok := s.schema.Input(path); ok && strings.HasPrefix(what, "is required") && add(in) {
				added = true
			}
		}
		if !added {
			break
		}
		vals = s.splitSecrets(spec)
	}
	vals.missing = missing
	return vals
}

// assignments returns everything that a scenario sets explicitly.
func (s *Space) assignments(r Scenario) []assignment {
	out := slices.Clone(s.overrides)
	for i, pick := range r.picks {
		out = append(out, s.params[i].choices[pick].set...)
	}
	for _, c := range r.extra {
		out = append(out, c.set...)
	}
	return out
}

// splitSecrets moves secrets out of the plain values and adds samples for generated inputs.
func (s *Space) splitSecrets(spec map[string]any) ValueSet {
	vals := ValueSet{spec: values.CloneTree(spec), generated: map[string]string{}, secrets: map[string]string{}}
	for _, in := range s.schema.Inputs() {
		if in.Unaddressable {
			continue
		}
		path := strings.Split(in.Path, ".")
		v, found := values.Get(vals.spec, path)
		found = found && v != nil
		switch {
		case in.Generate != "" && (!found || v == ""):
			values.Delete(vals.spec, path)
			vals.generated[in.Path] = s.sampler.generated(in)
			vals.secrets[in.Path] = vals.generated[in.Path]
		case found && (in.Secret || in.Generate != ""):
			text, ok := v.(string)
			if !ok {
				text = Label(v)
			}
			values.Delete(vals.spec, path)
			vals.from = append(vals.from, values.From{TargetPath: in.Path, Text: text})
			vals.secrets[in.Path] = text
		case found && in.HoldsSecrets:
			document := map[string]any{}
			values.Set(document, path, v)
			values.Delete(vals.spec, path)
			vals.from = append(vals.from, values.From{Document: document})
			for at, secret := range s.schema.PlainSecretValues(document) {
				if text, ok := secret.(string); ok {
					vals.secrets[at] = text
				}
			}
		}
	}
	return vals
}

// key is equal for equal value sets.
func (vals ValueSet) key() string {
	text, err := json.Marshal([]any{vals.spec, vals.from, vals.generated})
	if err != nil {
		return ""
	}
	return string(text)
}

// validate merges values over the chart's defaults and returns the schema errors.
func (s *Space) validate(vals ValueSet) []string {
	if s.exhausted {
		return nil
	}
	layers := values.Layers{Defaults: s.defaults, Subcharts: s.subcharts, Generated: vals.generated, Spec: vals.spec, From: vals.from}
	out := s.schema.Validate(layers.Merged())
	s.exhausted = slices.ContainsFunc(out, func(p string) bool { return strings.HasSuffix(p, "takes too long") })
	return out
}
