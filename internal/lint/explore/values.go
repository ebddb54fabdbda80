package explore

import (
	"encoding/json"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/render/worker"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

// ValueSet holds a scenario's values, split into plain, secret and generated ones.
type ValueSet struct {
	Spec      map[string]any
	From      []values.From
	generated map[string]string
	Secrets   map[string]string // every secret by path, for leak detection
	Missing   []string          // required inputs for which no sample was found
	File      map[string]any    // the values from a file in ci/, if any
}

// Values returns a scenario's values, with samples for missing required inputs.
func (s *Space) Values(r Scenario) ValueSet {
	vals := s.complete(r, r.File == "")
	if r.File == "" || len(s.Validate(vals)) == 0 {
		return vals
	}
	return s.complete(r, true) // the file may not select a required alternative
}

// complete applies a scenario to the base values and adds missing required inputs.
func (s *Space) complete(r Scenario, picked bool) ValueSet {
	spec := values.CloneTree(s.Base)
	for _, a := range Flatten(nil, r.Tree) {
		values.Set(spec, a.Path, values.Clone(a.Value))
	}

	delete(spec, v1alpha1.PlatformKey)
	var nulls []string
	for _, a := range s.assignments(r) {
		if _, found := values.Get(spec, a.Path); !picked || (found && r.File != "") {
			continue
		}
		values.Set(spec, a.Path, values.Clone(a.Value))
		if a.Value == nil {
			nulls = append(nulls, strings.Join(a.Path, "."))
		}
	}

	var missing []string
	add := func(in inputs.Input) bool {
		if in.Unaddressable || in.Generate != "" || slices.Contains(missing, in.Path) || slices.Contains(nulls, in.Path) {
			return false
		}
		v, ok := s.Sampler.Value(in)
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
		for _, state := range s.Schema.States(s.Defaults, lookup) {
			if in, ok := s.Schema.Input(state.Path); ok && state.State == v1alpha1.InputMissing && add(in) {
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
		for _, problem := range s.Validate(vals) {
			if in, ok := s.Schema.Input(problem.Path); ok && problem.ID == v1alpha1.DetailRequired && add(in) {
				added = true
			}
		}
		if !added {
			break
		}
		vals = s.splitSecrets(spec)
	}

	vals.Missing = missing
	vals.File = r.Tree
	return vals
}

// assignments returns everything that a scenario sets explicitly.
func (s *Space) assignments(r Scenario) []Assignment {
	out := slices.Clone(s.Overrides)
	for i, pick := range r.Picks {
		out = append(out, s.Params[i].choices[pick].Set...)
	}
	for _, c := range r.Extra {
		out = append(out, c.Set...)
	}
	return out
}

// splitSecrets moves secrets out of the plain values and adds samples for generated inputs.
func (s *Space) splitSecrets(spec map[string]any) ValueSet {
	vals := ValueSet{Spec: values.CloneTree(spec), generated: map[string]string{}, Secrets: map[string]string{}}
	for _, in := range s.Schema.Inputs() {
		if in.Unaddressable {
			continue
		}

		path := strings.Split(in.Path, ".")
		v, found := values.Get(vals.Spec, path)
		found = found && v != nil
		switch {
		case in.Generate != "" && (!found || v == ""):
			values.Delete(vals.Spec, path)
			vals.generated[in.Path] = s.Sampler.Generated(in)
			vals.Secrets[in.Path] = vals.generated[in.Path]
		case found && (in.Secret || in.Generate != ""):
			text, ok := v.(string)
			if !ok {
				text = Label(v)
			}
			values.Delete(vals.Spec, path)
			vals.From = append(vals.From, values.From{TargetPath: in.Path, Text: text})
			vals.Secrets[in.Path] = text
		case found && in.HoldsSecrets:
			document := map[string]any{}
			values.Set(document, path, v)
			values.Delete(vals.Spec, path)
			vals.From = append(vals.From, values.From{Document: document})
			for at, secret := range s.Schema.PlainSecretValues(document) {
				if text, ok := secret.(string); ok {
					vals.Secrets[at] = text
				}
			}
		}
	}

	return vals
}

// Key returns a string that is the same for equal value sets.
func (vals ValueSet) Key() string {
	text, err := json.Marshal([]any{vals.Spec, vals.From, vals.generated})
	if err != nil {
		return ""
	}
	return string(text)
}

// Validate merges values over the chart's defaults and returns the schema errors.
func (s *Space) Validate(vals ValueSet) values.Errors {
	if s.Exhausted || s.schemaless {
		return nil
	}
	layers := values.Layers{Defaults: s.Defaults, Subcharts: s.Subcharts, Generated: vals.generated, Spec: vals.Spec, From: vals.From}
	out := s.Schema.Validate(layers.Merged())
	s.Exhausted = slices.ContainsFunc(out, func(e values.Error) bool { return e.ID == v1alpha1.DetailTooComplex })
	return out
}

// Job returns the render job for the values.
func (vals ValueSet) Job(name string, platform map[string]any) worker.Job {
	namespace, _ := platform["namespace"].(string)
	return worker.Job{Name: name, Namespace: namespace, Spec: vals.Spec, From: vals.From, Generated: vals.generated, Platform: platform}
}

// Get returns the value of an input that is not itself a secret.
func (vals ValueSet) Get(path string) (any, bool) {
	keys := strings.Split(path, ".")
	if v, ok := values.Get(vals.Spec, keys); ok {
		return v, true
	}
	for _, from := range vals.From {
		if v, ok := values.Get(from.Document, keys); ok && from.TargetPath == "" {
			return v, true
		}
	}
	return nil, false
}

// Effective returns a plain value, falling back to the chart's default.
func (s *Space) Effective(vals ValueSet, path []string) (any, bool) {
	if v, ok := values.Get(vals.Spec, path); ok {
		return v, true
	}
	return values.Get(s.Defaults, path)
}

// Replace returns a copy of the values in which strings are replaced according to the map.
func (vals ValueSet) Replace(other map[string]string) ValueSet {
	out := vals
	out.Spec, _ = values.ReplaceStrings(vals.Spec, other).(map[string]any)
	out.From = nil
	for _, from := range vals.From {
		from.Text, _ = values.ReplaceStrings(from.Text, other).(string)
		from.Document, _ = values.ReplaceStrings(from.Document, other).(map[string]any)
		out.From = append(out.From, from)
	}
	return out
}

// WithOtherSecrets replaces every secret, with one of a different length if the schema allows it.
func (s *Space) WithOtherSecrets(vals ValueSet) ValueSet {
	m := s.Sampler
	m.Salt, m.long, m.variant = "second", true, 1
	out := ValueSet{Spec: vals.Spec, generated: map[string]string{}, Secrets: map[string]string{}}
	others := map[string]string{} // old secret to new secret
	for path, text := range vals.Secrets {
		other := m.Sentinel(path)
		if in, ok := s.Schema.Input(path); ok {
			if _, generated := vals.generated[path]; generated {
				other = m.Generated(in)
				out.generated[path] = other
			} else if v, ok := m.Value(in); ok {
				other, _ = v.(string)
			}
		}
		out.Secrets[path], others[text] = other, other
	}
	for _, from := range vals.From {
		if from.TargetPath != "" {
			from.Text = out.Secrets[from.TargetPath]
		}
		from.Document, _ = values.ReplaceStrings(from.Document, others).(map[string]any)
		out.From = append(out.From, from)
	}
	return out
}
