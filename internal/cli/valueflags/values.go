package valueflags

import (
	"bytes"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/prompt"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/inputs"
	"zaentrum.io/zae/internal/values"
)

// Values is what the flags give, read.
type Values struct {
	Merged    map[string]any // of --values and --set together; nil when neither is given
	FromFiles map[string]any // of --values alone
	FromFlags map[string]any // of --set and its like alone
	Unset     [][]string
	Secrets   map[string]string
	Refs      map[string]apitype.SecretRef
	Clear     []string
	unasked   []string // secret inputs that the person is still to be asked for

	assigned []assignment // what set is made of, in order
}

// Load reads files, variables and standard input. What the person has to be asked for waits until it is known to be
// of use; see ask.
func Load(ctx context.Context, a *cmdutil.App, ask *Parsed) (*Values, error) {
	g := &Values{Secrets: map[string]string{}, Refs: ask.refs, Clear: ask.clear, Unset: ask.unset}
	for _, name := range ask.files {
		doc, err := valuesFile(ctx, a, name)
		if err != nil {
			return nil, err
		}
		g.FromFiles = Overlay(g.FromFiles, doc)
	}
	if err := settingFiles(ctx, a, ask.Set); err != nil {
		return nil, err
	}
	g.Layer(ask.Set)
	filed, err := secretFiles(ctx, a, ask.secretFiles, ask.owner)
	if err != nil {
		return nil, err
	}
	for _, path := range slices.Sorted(maps.Keys(filed)) {
		if _, also := values.Get(g.Merged, strings.Split(path, ".")); also {
			return nil, fault.New(fault.Usage, "%s is given by --secret-values and as a plain value", path).
				WithHint("leave the secret input out of --values and --set")
		}
	}
	g.Secrets = filed
	for _, s := range ask.secrets {
		if _, also := values.Get(g.Merged, strings.Split(s.path, ".")); also {
			return nil, fault.New(fault.Usage, "%s is given by --set-secret and by --values", s.path).
				WithHint("leave the secret input out of the values file")
		}
	}
	for _, s := range ask.secrets {
		if s.kind == "ask" {
			if !a.Interactive() {
				return nil, fault.New(fault.Usage, "--set-secret %s: there is no terminal to ask on; %s", s.path, NothingSent).
					WithHint("give --set-secret %s%s", s.path, SecretSources)
			}
			g.unasked = append(g.unasked, s.path)
			continue
		}
		text, err := readSecret(ctx, a, s)
		if err != nil {
			return nil, err
		}
		g.Secrets[s.path] = text
	}
	return g, nil
}

// PromptSecrets asks the person for what is still missing of what the flags give. schema is that of the chart, as far as it is known:
// what it says may go without, may be left empty.
func PromptSecrets(ctx context.Context, a *cmdutil.App, g *Values, schema *inputs.Schema) error {
	for _, path := range g.unasked {
		in, known := schema.Input(path)
		spare := known && (in.Generate != "" || !in.Required && !in.RequiredInGroup && in.RequiredWhen == "" && !in.Conditional)
		text, err := a.AskSecret(ctx, secretQuestion(path, in, spare))
		if err != nil {
			return err
		}
		if text == "" {
			a.Err.Printf("note: %s is left as it is\n", path)
			continue
		}
		g.Secrets[path] = text
	}
	g.unasked = nil
	return nil
}

// secretQuestion asks for a secret that a flag names; in is empty where the chart's inputs are not known.
func secretQuestion(path string, in inputs.Input, spare bool) prompt.Question {
	fits := prompt.Validator(in)
	q := prompt.Question{Label: path + " (not shown):"}
	if spare {
		q.Label = path + " (not shown, empty leaves it as it is):"
	}
	q.Validate = func(text string) error {
		switch {
		case text == "" && spare:
			return nil
		case text == "":
			return errEmptySecret
		case in.Path == "":
			return nil
		default:
			return fits(text)
		}
	}
	return q
}

var errEmptySecret = errors.New("it cannot be empty: type the secret, or end with Ctrl-C")

// usable refuses a secret that cannot be sent as it is: JSON holds text, and other bytes would be replaced in it.
func usable(path, secret string) error {
	switch {
	case secret != "" && utf8.ValidString(secret):
		return nil
	case secret != "":
		return fault.New(fault.Usage, "--set-secret %s: the secret is not UTF-8 text; %s", path, NothingSent).
			WithHint("give it encoded, in base64 for example, where the chart takes it so")
	}
	return fault.New(fault.Usage, "--set-secret %s: the secret is empty; %s", path, NothingSent).
		WithHint("one that is set is cleared with --clear-secret %s", path)
}

// Layer lays what --set gives over what --values do.
func (g *Values) Layer(set []assignment) {
	g.assigned = set
	if g.FromFiles != nil {
		g.Merged = values.CloneTree(g.FromFiles)
	}
	for _, s := range set {
		for _, tree := range []*map[string]any{&g.Merged, &g.FromFlags} {
			if *tree == nil {
				*tree = map[string]any{}
			}
			values.Set(*tree, s.path, values.Clone(s.value))
		}
	}
}

// ApplyUnset is a copy of a tree without what --unset names. What is not there cannot be meant.
func (g *Values) ApplyUnset(tree map[string]any, whose string) (map[string]any, error) {
	out := values.CloneTree(tree)
	for _, path := range g.Unset {
		if values.Delete(out, path) {
			continue
		}
		dotted := values.JoinPath(path)
		refusal := fault.New(fault.Usage, "--unset %s: that is not among %s; nothing was sent", dotted, whose)
		var known []string
		for _, p := range LeafPaths(out, nil) {
			known = append(known, values.JoinPath(p))
		}
		switch near := NearPath(dotted, known); {
		case near != "":
			return nil, refusal.WithHint("did you mean %s?", near)
		case len(known) == 0:
			return nil, refusal.WithHint("there are none")
		default:
			return nil, refusal.WithHint("there are %s", fault.Some(known))
		}
	}
	return out, nil
}

// CheckPlainSecretsFor refuses values that hold a secret input, when the plan of the addon as it is tells which inputs
// of this chart are secret. For a chart that is not planned yet, the plan will say it.
func (g *Values) CheckPlainSecretsFor(before *apitype.AddonChart, ref string) error {
	if before == nil || before.Chart.Ref != ref {
		return nil
	}
	return g.CheckPlainSecrets(PlannedSchema(before), NothingSent)
}

// CheckPlainSecrets refuses values that hold a secret input of the schema. after says what became of it.
func (g *Values) CheckPlainSecrets(schema *inputs.Schema, after string) error {
	if g == nil {
		return nil
	}
	found := schema.PlainSecrets(g.Merged)
	if len(found) == 0 {
		return nil
	}
	path := found[0]
	refusal := fault.New(fault.Usage, "%s is a secret input, and --set and --values give it as a plain value; %s", path, after)
	if in, known := schema.Input(path); !known || in.Unaddressable {
		return refusal.WithHint("leave it out: the chart has it where no secret input can be given")
	}
	return refusal.WithHint("give --set-secret %s%s, and leave it out of --set and --values", path, SecretSources)
}

// valuesFile reads a file of values.
func valuesFile(ctx context.Context, a *cmdutil.App, name string) (map[string]any, error) {
	text, err := a.ReadInput(ctx, name, "values")
	return decodeValues("values file", name, text, err)
}

// decodeValues understands what was read of a file, which is called what.
func decodeValues(what, name string, text []byte, err error) (map[string]any, error) {
	if err != nil {
		return nil, cmdutil.ReadError(err, fault.New(fault.Usage, "the %s %s %s", what, shownName(name), cmdutil.ReadFailure(err)))
	}
	doc, err := values.Decode(text)
	if err != nil {
		return nil, fault.New(fault.Usage, "the %s %s: %s", what, shownName(name), fault.From(err).Message).Because(err)
	}
	if line := RoundedLine(text); line > 0 {
		return nil, fault.New(fault.Usage, "the %s %s: line %d: an integer is too large to be held exactly", what, shownName(name), line).
			WithHint("if it is text for the chart, write it in quotes")
	}
	if _, there := doc[v1alpha1.PlatformKey]; there {
		return nil, reserved("the " + what + " " + shownName(name))
	}
	return doc, nil
}

func shownName(name string) string {
	if name == "-" {
		return "on stdin"
	}
	return name
}

// readSecret reads one secret input that nobody is asked for. One line break at the end of a file is the editor's, not the
// secret's.
func readSecret(ctx context.Context, a *cmdutil.App, s source) (string, error) {
	var text string
	switch s.kind {
	case "env":
		v, ok := a.Process.Env(s.name)
		if !ok {
			return "", fault.New(fault.Usage, "--set-secret %s: the variable %s is not set", s.path, s.name)
		}
		text = v
	default:
		name := s.name
		if s.kind == "stdin" {
			name = "-"
		}
		raw, err := a.ReadSecret(ctx, name, s.path)
		if err != nil {
			return "", cmdutil.ReadError(err, fault.New(fault.Usage, "--set-secret %s: the file %s %s", s.path, shownName(name), cmdutil.ReadFailure(err)))
		}
		raw, _ = bytes.CutSuffix(raw, []byte("\n"))
		raw, _ = bytes.CutSuffix(raw, []byte("\r"))
		text = string(raw)
	}
	a.Err.Redactor.Add(text)
	return text, usable(s.path, text)
}

// Overlay lays values over values that were given before: objects key by key, everything else replaces.
// A null stays, because it is what deletes a chart's default.
func Overlay(under, over map[string]any) map[string]any {
	out := maps.Clone(under)
	if out == nil {
		out = map[string]any{}
	}
	for k, v := range over {
		below, isObject := out[k].(map[string]any)
		above, ok := v.(map[string]any)
		if ok && isObject {
			out[k] = Overlay(below, above)
			continue
		}
		if ok {
			out[k] = Overlay(nil, above)
			continue
		}
		out[k] = v
	}
	return out
}

// Normalize turns values as the client reads them (with json.Number) into what the values package works on.
func Normalize(in map[string]any) (map[string]any, error) {
	v, err := values.Normalize(in)
	if err != nil {
		return nil, err
	}
	out, _ := v.(map[string]any)
	if out == nil {
		out = map[string]any{}
	}
	return out, nil
}
