package valueflags

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/inputs"
	"zaentrum.io/zae/internal/values"
)

// UnknownPath is a path that a flag gives and the chart does not ask for. A values file may have more than a chart declares,
// as Helm's users are used to, and is only told of.
type UnknownPath struct {
	flag, path string
	near       string // the input that may be meant; empty for none
	secret     bool   // given as a secret input
}

// UnknownPaths are the paths given by --set, --set-secret and --secret-ref that are no inputs of the schema, and are not
// allowed by it in so many words.
func (g *Values) UnknownPaths(schema *inputs.Schema) []UnknownPath {
	if g == nil {
		return nil
	}
	var out []UnknownPath
	known := InputPaths(schema, false)
	for _, path := range LeafPaths(g.FromFlags, nil) {
		if strayPlain(schema, path) {
			dotted := values.JoinPath(path)
			out = append(out, UnknownPath{g.flagOf(dotted), dotted, NearPath(dotted, known), false})
		}
	}
	known = InputPaths(schema, true)
	for _, flag := range []string{"--set-secret", "--secret-ref"} {
		for _, path := range g.secretPaths(flag) {
			if straySecret(schema, strings.Split(path, ".")) {
				out = append(out, UnknownPath{flag, path, NearPath(path, known), true})
			}
		}
	}
	return out
}

// strayPlain tells whether no flag may set a plain value there.
func strayPlain(schema *inputs.Schema, path []string) bool {
	return schema.Standing(path) == inputs.Undeclared
}

// straySecret tells whether no flag may give a secret input there.
func straySecret(schema *inputs.Schema, path []string) bool {
	standing := schema.Standing(path)
	return standing == inputs.Undeclared || standing == inputs.OfGroup
}

// secretPaths are the paths that a flag gives, sorted.
func (g *Values) secretPaths(flag string) []string {
	if flag == "--secret-ref" {
		return slices.Sorted(maps.Keys(g.Refs))
	}
	paths := append(slices.Collect(maps.Keys(g.Secrets)), g.unasked...)
	slices.Sort(paths)
	return paths
}

// InputPaths are the paths of a schema's inputs that a flag can name; of the secret ones alone, if it is for secrets.
func InputPaths(schema *inputs.Schema, secret bool) []string {
	var out []string
	for _, in := range schema.Inputs() {
		if !in.Unaddressable && (in.Secret || !secret) {
			out = append(out, in.Path)
		}
	}
	return out
}

// CheckPaths refuses what is given and no input. after says what became of it, such as "nothing was sent".
func (g *Values) CheckPaths(schema *inputs.Schema, after string) error {
	wrong := g.UnknownPaths(schema)
	if len(wrong) == 0 {
		return nil
	}
	if len(wrong) == 1 {
		return fault.New(fault.Usage, "%s %s: the chart has no such input; %s", wrong[0].flag, wrong[0].path, after).
			WithHint("%s", wrong[0].way(schema))
	}
	lines := make([]ui.Detail, len(wrong))
	for i, s := range wrong {
		lines[i] = ui.Detail{Message: s.flag + " " + s.path, Fix: s.way(schema)}
	}
	return &ui.DetailedError{Fault: fault.New(fault.Usage, "%d paths are no inputs of the chart; %s", len(wrong), after), Details: lines}
}

// NothingSent ends a refusal that comes before the first write.
const NothingSent = "nothing was sent"

// PlannedSchema is the schema that the current plan of an addon carries; nil where that is not known.
func PlannedSchema(doc *apitype.AddonChart) *inputs.Schema {
	if !doc.PlanCurrent() {
		return nil
	}
	return SchemaOf(doc)
}

// way is what to do about it.
func (s UnknownPath) way(schema *inputs.Schema) string {
	secret := s.secret
	if in, _ := schema.Input(s.near); in.Secret && !secret {
		return "did you mean the secret input " + s.near + "? give --set-secret " + s.near
	}
	if s.near != "" {
		return "did you mean " + s.near + "?"
	}
	known := InputPaths(schema, secret)
	kind := "its inputs"
	if secret {
		kind = "its secret inputs"
	}
	switch {
	case len(known) == 0 && secret:
		return "it has no secret inputs"
	case secret:
		return kind + ": " + fault.Some(known)
	case len(known) == 0:
		return "give --values FILE for what a chart does not declare"
	default:
		return kind + ": " + fault.Some(known) + "; --values FILE takes what it does not declare"
	}
}

// Corrections are the flags of an upgrade that take back what is no input, and give the input that is meant.
func (g *Values) Corrections(wrong []UnknownPath, schema *inputs.Schema) []string {
	var args []string
	for _, s := range wrong {
		in, _ := schema.Input(s.near)
		switch {
		case !s.secret:
			args = append(args, "--unset", s.path)
			if in.Secret {
				args = append(args, "--set-secret", s.near)
				continue
			}
			if v, ok := values.Get(g.FromFlags, strings.Split(s.path, ".")); ok && s.near != "" {
				if text := FormatValue(v); len(text) <= 200 {
					args = append(args, "--set", s.near+"="+text)
				}
			}
		case s.flag == "--secret-ref":
			args = append(args, "--clear-secret", s.path)
			if s.near != "" {
				ref := g.Refs[s.path]
				args = append(args, "--secret-ref", FormatRef(s.near, apitype.SecretRef{Name: ref.Name, Key: cmp.Or(ref.Key, s.path)}))
			}
		default:
			args = append(args, "--clear-secret", s.path)
			if s.near != "" {
				args = append(args, "--set-secret", s.near)
			}
		}
	}
	return args
}

// Notes tell of what is given beside what the chart declares, and allowed.
func (g *Values) Notes(schema *inputs.Schema) []string {
	if g == nil || schema == nil {
		return nil
	}
	var out, more []string
	known := InputPaths(schema, false)
	for _, path := range LeafPaths(g.FromFiles, nil) {
		dotted := values.JoinPath(path)
		standing := schema.Standing(path)
		near := NearPath(dotted, known)
		switch {
		case standing == inputs.Undeclared && near != "":
			out = append(out, dotted+" is no input of the chart; did you mean "+near+"?")
		case standing == inputs.Undeclared, standing == inputs.Allowed:
			more = append(more, dotted)
		}
	}
	for _, path := range LeafPaths(g.FromFlags, nil) {
		if schema.Standing(path) == inputs.Allowed {
			more = append(more, values.JoinPath(path))
		}
	}
	for _, flag := range []string{"--set-secret", "--secret-ref"} {
		for _, path := range g.secretPaths(flag) {
			switch schema.Standing(strings.Split(path, ".")) {
			case inputs.Allowed:
				more = append(more, path)
			case inputs.OfInput:
				if in, _ := schema.Input(path); !in.Secret && !in.HoldsSecrets {
					out = append(out, path+" is no secret input; it is kept in a Secret all the same, as text")
				}
			}
		}
	}
	slices.Sort(more)
	switch more = slices.Compact(more); {
	case len(more) == 0:
	case len(schema.Inputs()) == 0:
		out = append(out, "the chart declares no inputs, and may not read "+fault.Some(more))
	default:
		out = append(out, "the chart does not declare "+fault.Some(more)+", and does not forbid it")
	}
	return out
}

// NearPath is the path that a typing slip leads away from a dotted path, or the only one that ends with its last key, or
// nearly; empty for none.
func NearPath(path string, known []string) string {
	if near := ui.Nearest(path, known); near != "" {
		return near
	}
	last := func(p string) string { return p[strings.LastIndexByte(p, '.')+1:] }
	slips := 0 // in short keys they make another word
	if len(last(path)) >= 5 {
		slips = 2
	}
	found := ""
	for _, k := range known {
		if ui.Distance(strings.ToLower(last(path)), strings.ToLower(last(k))) > slips {
			continue
		}
		if found != "" {
			return ""
		}
		found = k
	}
	return found
}

// LeafPaths are the paths of everything in a tree that is no object, or an empty one, sorted as they are written.
func LeafPaths(tree map[string]any, at []string) [][]string {
	var out [][]string
	for _, key := range slices.Sorted(maps.Keys(tree)) {
		path := append(slices.Clone(at), key)
		if below, ok := tree[key].(map[string]any); ok && len(below) > 0 {
			out = append(out, LeafPaths(below, path)...)
			continue
		}
		out = append(out, path)
	}
	return out
}
