package valueflags

import (
	"cmp"
	"context"
	"encoding/json"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/spf13/pflag"
	"go.yaml.in/yaml/v3"

	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/configfile"
	"zaentrum.io/zae/internal/cli/prompt"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/inputs"
	"zaentrum.io/zae/internal/lazy"
	"zaentrum.io/zae/internal/values"
)

// setting is one --set, --set-json or --set-file as typed.
type setting struct{ flag, text string }

// The flags that give plain inputs one by one.
const (
	flagSet     = "--set"
	flagSetJSON = "--set-json"
	flagSetFile = "--set-file"
)

// settingFlag is one of these flags. Together they keep the order in which they were typed: of two that give the same path,
// the later one counts.
type settingFlag struct {
	name string
	all  *[]setting
}

// String is nothing: these flags have no default.
func (s settingFlag) String() string { return "" }

// Type says what the value should be.
func (s settingFlag) Type() string { return "setting" }

// Set takes one more.
func (s settingFlag) Set(text string) error {
	*s.all = append(*s.all, setting{s.name, text})
	return nil
}

func registerSettings(flags *pflag.FlagSet, all *[]setting) {
	for _, f := range []struct{ name, usage string }{
		{flagSet, "set `PATH=VALUE`, such as worker.replicas=2: of the type that the chart's schema says, else JSON when it parses as JSON, else text; wins over --values"},
		{flagSetJSON, "set `PATH=JSON`, whatever the schema says"},
		{flagSetFile, "set `PATH=FILE`: the text of the file, - for stdin"},
	} {
		flags.Var(settingFlag{f.name, all}, strings.TrimPrefix(f.name, "--"), f.usage)
	}
}

// assignment is a setting, understood.
type assignment struct {
	flag string
	path []string
	text string // of --set, as typed
	file string // of --set-file
	// value is what the path gets; of --set-file once the file is read.
	value any
}

// parse understands a setting. No fault repeats its value.
func (s setting) parse() (assignment, error) {
	dotted, value, ok := strings.Cut(s.text, "=")
	if !ok {
		want, example := "PATH=VALUE", "worker.replicas=2"
		switch s.flag {
		case flagSetJSON:
			want, example = "PATH=JSON", `'worker.labels={"a":"b"}'`
		case flagSetFile:
			want, example = "PATH=FILE", "motd=motd.txt"
		}
		return assignment{}, fault.New(fault.Usage, "%s needs %s", s.flag, want).WithHint("for example %s %s", s.flag, example)
	}
	path, err := inputPath(s.flag, dotted)
	if err != nil {
		return assignment{}, err
	}
	out := assignment{flag: s.flag, path: path, text: value}
	switch s.flag {
	case flagSetFile:
		if value == "" {
			return assignment{}, fault.New(fault.Usage, "%s %s: no file is named", s.flag, dotted)
		}
		out.file = value
		return out, nil
	case flagSetJSON:
		if !json.Valid([]byte(value)) {
			return assignment{}, fault.New(fault.Usage, "%s %s: the value is not JSON", s.flag, dotted).
				WithHint("texts are in double quotes, as in %s %s='\"text\"'; --set takes them without", s.flag, dotted)
		}
		value = strings.TrimSpace(value)
		if what := unheld(value); what != "" {
			return assignment{}, fault.New(fault.Usage, "%s %s: %s", s.flag, dotted, what)
		}
	}
	if out.value, err = prompt.ParseValue(value); err != nil {
		return assignment{}, fault.New(fault.Usage, "%s %s: the value cannot be held in JSON", s.flag, dotted)
	}
	return out, nil
}

// unheld says what of a JSON text would not come back as it was typed: a key twice, of which one would win, and an integer
// that is rounded. It is empty for nothing.
func unheld(text string) string {
	dec := json.NewDecoder(strings.NewReader(text))
	dec.UseNumber()
	var keys []map[string]bool // of the objects around; nil for a list
	key := false               // what comes next is a key
	for {
		token, err := dec.Token()
		if err != nil {
			return ""
		}
		switch t := token.(type) {
		case json.Delim:
			switch t {
			case '{':
				keys = append(keys, map[string]bool{})
			case '[':
				keys = append(keys, nil)
			default:
				keys = keys[:len(keys)-1]
			}
			key = len(keys) > 0 && keys[len(keys)-1] != nil
			continue
		case json.Number:
			if rounded(t.String()) {
				return "a number is too large to be held exactly"
			}
		case string:
			if key {
				here := keys[len(keys)-1]
				if here[t] {
					return "the key " + ui.Printable(t) + " is given twice"
				}
				here[t] = true
				key = false
				continue
			}
		}
		key = len(keys) > 0 && keys[len(keys)-1] != nil
	}
}

// unheld is unheld of what --set gives and is no text.
func (one assignment) unheld() string {
	if _, text := one.value.(string); text || one.flag != flagSet {
		return ""
	}
	return unheld(one.text)
}

// CheckLossless refuses what would not come back as it was typed, where it is not known what the chart takes: for a text it may be the text.
func (g *Values) CheckLossless(after string) error {
	for _, one := range g.assigned {
		what := one.unheld()
		if what == "" {
			continue
		}
		path := values.JoinPath(one.path)
		return fault.New(fault.Usage, "%s %s: %s; %s", one.flag, path, what, after).
			WithHint("if it is text for the chart, give it in double quotes: %s %s='\"…\"'", one.flag, path)
	}
	return nil
}

// RoundedLine is the line of the first integer in a YAML or JSON text that would be rounded; 0 for none.
func RoundedLine(text []byte) int {
	docs, err := configfile.Documents(text)
	if err != nil {
		return 0 // who reads it says so
	}
	line := 0
	for _, doc := range docs {
		configfile.WalkNodes(doc, func(n *yaml.Node) {
			plain := n.Kind == yaml.ScalarNode && n.Style&(yaml.SingleQuotedStyle|yaml.DoubleQuotedStyle|yaml.LiteralStyle|yaml.FoldedStyle|yaml.TaggedStyle) == 0
			if plain && line == 0 && wholeNumber().MatchString(n.Value) && rounded(strings.TrimPrefix(strings.ReplaceAll(n.Value, "_", ""), "+")) {
				line = n.Line
			}
		})
	}
	return line
}

var wholeNumber = lazy.Regexp(`^[-+]?[0-9][0-9_]*$`)

// rounded tells whether a number in JSON is an integer that is held as a fraction.
func rounded(number string) bool {
	_, err := strconv.ParseInt(number, 10, 64)
	return err != nil && !strings.ContainsAny(number, ".eE")
}

// settingFiles reads the files of --set-file.
func settingFiles(ctx context.Context, a *cmdutil.App, set []assignment) error {
	for i := range set {
		one := &set[i]
		if one.file == "" {
			continue
		}
		bad := func(why string) *fault.Fault {
			return fault.New(fault.Usage, "%s %s: the file %s %s", one.flag, values.JoinPath(one.path), shownName(one.file), why)
		}
		text, err := a.ReadInput(ctx, one.file, values.JoinPath(one.path))
		switch {
		case err != nil:
			return cmdutil.ReadError(err, bad(cmdutil.ReadFailure(err)))
		case !utf8.Valid(text):
			return bad("is no text in UTF-8, which JSON cannot hold")
		}
		one.value = string(text)
	}
	return nil
}

// Retype reads what --set gives as the schema has its inputs: where it says string, what was typed stays the text. It is the
// paths whose values that changes. What is given in two ways stays JSON in objects and lists.
func (g *Values) Retype(schema *inputs.Schema) [][]string {
	if g == nil || schema == nil {
		return nil
	}
	var changed [][]string
	for i := range g.assigned {
		one := &g.assigned[i]
		in, known := schema.Input(values.JoinPath(one.path))
		if one.flag != flagSet || !known || in.Unaddressable {
			continue
		}
		v, err := asInput(in, one.text)
		if err != nil || reflect.DeepEqual(v, one.value) {
			continue
		}
		one.value = v
		changed = append(changed, one.path)
	}
	if len(changed) > 0 {
		g.Merged, g.FromFlags = nil, nil
		g.Layer(g.assigned)
	}
	return changed
}

// asInput is what --set means by a text for an input. A text in JSON's quotes and null are what JSON says, in any case.
func asInput(in inputs.Input, text string) (any, error) {
	v, err := prompt.ParseValue(text)
	if err != nil {
		return nil, err
	}
	if _, isText := v.(string); isText || v == nil {
		return v, nil
	}
	listed := func(v any) bool {
		return slices.ContainsFunc(in.Enum, func(e any) bool { return reflect.DeepEqual(e, v) })
	}
	if in.Type == inputs.TypeString || !listed(v) && listed(text) {
		return text, nil
	}
	return v, nil
}

// Validate reads what is given as the inputs of a schema, and refuses what is none and what does not fit, before anything is sent.
func (g *Values) Validate(schema *inputs.Schema) error {
	if err := g.CheckPaths(schema, NothingSent); err != nil {
		return err
	}
	g.Retype(schema)
	return g.misfits(schema, NothingSent)
}

// misfits refuses what --set and its like give and an input does not take, as far as its own limits go: an enum's members, a
// type, a bound. What other inputs have to do with it, the plan tells. after says what became of it.
func (g *Values) misfits(schema *inputs.Schema, after string) error {
	var lines []ui.Detail
	for _, one := range g.assigned {
		at := one.flag + " " + values.JoinPath(one.path)
		if what := one.unheld(); what != "" {
			lines = append(lines, ui.Detail{Message: at + ": " + what, Fix: "give it as it is to be held"})
		}
		if inside := groupOf(schema, one); len(inside) > 0 {
			lines = append(lines, ui.Detail{Message: at + ": that is a group of inputs, and no value of its own", Fix: "in it are " + fault.Some(inside)})
		}
	}
	for _, in := range schema.Inputs() {
		v, there := values.Get(g.FromFlags, strings.Split(in.Path, "."))
		if !there || v == nil || in.Secret || in.Unaddressable {
			continue
		}
		if what := prompt.ValidateValue(in, v); what != "" {
			lines = append(lines, ui.Detail{Message: g.flagOf(in.Path) + " " + in.Path + ": " + what, Fix: "it takes " + takes(in)})
		}
	}
	switch len(lines) {
	case 0:
		return nil
	case 1:
		return fault.New(fault.Usage, "%s; %s", lines[0].Message, after).WithHint("%s", lines[0].Fix)
	default:
		return &ui.DetailedError{Fault: fault.New(fault.Usage, "%d values do not fit the chart's inputs; %s", len(lines), after), Details: lines}
	}
}

// groupOf are the inputs inside of what an assignment gives a single value, where it is a group of some; else nil.
func groupOf(schema *inputs.Schema, one assignment) []string {
	switch one.value.(type) {
	case nil, map[string]any:
		return nil
	}
	at := values.JoinPath(one.path)
	if _, is := schema.Input(at); is {
		return nil
	}
	var inside []string
	for _, in := range schema.Inputs() {
		if strings.HasPrefix(in.Path, at+".") {
			inside = append(inside, in.Path)
		}
	}
	return inside
}

// takes is what an input takes, in words.
func takes(in inputs.Input) string {
	kind := map[string]string{
		inputs.TypeString: "text", inputs.TypeInteger: "an integer", inputs.TypeNumber: "a number", inputs.TypeBoolean: "true or false",
	}[in.Type]
	limits := prompt.Constraints(in)
	limits[0] = cmp.Or(kind, prompt.CollectionText(in), "JSON")
	return strings.Join(limits, ", ")
}

// flagOf is the flag that gives a path, or an object around it.
func (g *Values) flagOf(dotted string) string {
	for _, one := range slices.Backward(g.assigned) {
		if at := values.JoinPath(one.path); at == dotted || strings.HasPrefix(dotted, at+".") {
			return one.flag
		}
	}
	return flagSet
}
