package valueflags

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/spf13/pflag"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
	"zaentrum.io/zae/internal/values/valuecheck"
)

const (
	flagSet        = "--set"
	flagSetString  = "--set-string"
	flagSetLiteral = "--set-literal"
	flagSetJSON    = "--set-json"
	flagSetFile    = "--set-file"
)

var setFlags = map[string]struct{ form, example, usage string }{
	flagSet:        {"PATH=VALUE", "worker.replicas=2", "in Helm's syntax or as JSON"},
	flagSetString:  {"PATH=VALUE", "image.tag=2", "like --set, but as a string"},
	flagSetLiteral: {"PATH=VALUE", "'hosts=a,b'", "as a string, exactly as typed"},
	flagSetJSON:    {"PATH=JSON", `'worker.labels={"a":"b"}'`, "without type conversion"},
	flagSetFile:    {"PATH=FILE", "motd=motd.txt", "to its content; - is stdin"},
}

// setting is a flag with its raw argument.
type setting struct{ flag, text string }

// registerSettings collects all --set flags in one list, so that the last one on the command line wins.
func registerSettings(flags *pflag.FlagSet, all *[]setting) {
	for name, f := range setFlags {
		flags.Func(strings.TrimPrefix(name, "--"), "set `"+f.form+"` "+f.usage, func(text string) error {
			*all = append(*all, setting{name, text})
			return nil
		})
	}
}

// assignment is one PATH=VALUE pair of a setting.
type assignment struct {
	flag  string
	path  values.IndexedPath
	value any
	file  string // replaces value for --set-file
	note  string // how an ambiguous value was read
	loss  string // see decodeJSON
	// guessed is set if a chart is likely to read the value differently: it may hold more pairs, or be a version.
	guessed bool
}

var (
	pairStart   = lazy.Regexp(`(?s)^((?:[^\\=]|\\.)*)=`)
	nextPair    = lazy.Regexp(`^,((?:[^\\=,]|\\.)+)=`)
	helmList    = lazy.Regexp(`(?s)^\{(?:[^\\}]|\\.)*\}`)
	listItem    = lazy.Regexp(`(?s)((?:[^\\,}]|\\.)*)[,}]`)
	objectStart = lazy.Regexp(`^\{\s*"[^"]*"\s*:`)
	valueEscape = lazy.Regexp(`\\([\\,{}])`)
	// imagePart matches keys for the parts of a container image reference, such as image.tag and initImageTag.
	imagePart = lazy.Regexp(`(?i)image\.?(registry|repository|tag|digest|pullPolicy)$`)
	// intOrString matches keys for Kubernetes fields that take a number even if the default is "http" or "25%".
	intOrString = lazy.Regexp(`((^|\.)port|Port|maxSurge|maxUnavailable|minAvailable)$`)
)

// parseSettings splits settings into typed assignments. schema is nil if the chart is not known yet. Errors are the
// same with or without a schema, and never quote a value.
func parseSettings(settings []setting, schema *inputs.Schema, move Relocation) ([]assignment, error) {
	var out []assignment
	for _, s := range settings {
		for rest, more := s.text, true; more; more = rest != "" {
			start := pairStart().FindStringSubmatch(rest)
			if f := setFlags[s.flag]; start == nil {
				return nil, fault.New(fault.Usage, "%s needs %s", s.flag, f.form).
					WithHint("for example %s %s", s.flag, f.example)
			}
			path, err := parsePath(s.flag, start[1])
			if err != nil {
				return nil, err
			}
			if !utf8.ValidString(rest) && s.flag != flagSetFile {
				return nil, fault.New(fault.Usage, "%s %s: the value is not UTF-8 text", s.flag, path)
			}
			p := valueParser{assignment{flag: s.flag, path: move.path(path)}, schema, move}
			rest = rest[len(start[0]):]
			n, err := p.parse(rest)
			if err != nil {
				return nil, err
			}
			out, rest = append(out, p.assignment), strings.TrimPrefix(rest[n:], ",")
		}
	}
	return out, nil
}

// valueParser fills in the value of one assignment.
type valueParser struct {
	assignment
	schema *inputs.Schema
	move   Relocation
}

// parse reads the value at the start of text and returns its length.
func (p *valueParser) parse(text string) (int, error) {
	n := len(text)
	switch p.flag {
	case flagSetLiteral:
		p.value = text
	case flagSetFile:
		n = p.scalarEnd(text, true)
		if p.file = text[:n]; n == 0 {
			return 0, fault.New(fault.Usage, "%s %s: missing file name", p.flag, p.path)
		}
	case flagSetJSON:
		end := jsonEnd(text)
		if n -= len(strings.TrimLeft(text[end:], " \t\r\n")); end == 0 || !endsValue(text[n:]) {
			return 0, fault.New(fault.Usage, "%s %s: the value is not JSON", p.flag, p.path).
				WithHint(`quote strings, as in %s %s='"text"', or use %s`, p.flag, p.path, flagSetString)
		}
		if p.value, p.loss = decodeJSON(text[:end]); p.loss != "" {
			return 0, fault.New(fault.Usage, "%s %s: %s", p.flag, p.path, p.loss)
		}
	default:
		n = p.parseHelm(text)
	}
	return n, nil
}

// parseHelm reads the value of --set or --set-string: JSON (--set only), a {list} or a scalar.
func (p *valueParser) parseHelm(text string) int {
	kind := p.typeAt(p.path)
	if n := jsonEnd(text); p.flag == flagSet && n > 0 && strings.ContainsAny(text[:1], `{["`) && endsValue(text[n:]) {
		switch {
		case kind == inputs.TypeString && text[0] != '"':
			p.value = text[:n]
		case kind == "array" && text[:n] == "{}":
			p.value = []any{}
		default:
			p.value, p.loss = decodeJSON(text[:n])
		}
		return n
	}

	if kind != inputs.TypeString && strings.HasPrefix(text, "{") {
		if n := len(helmList().FindString(text)); n > 0 && endsValue(text[n:]) && !objectStart().MatchString(text) {
			var list []any
			for i, item := range listItem().FindAllStringSubmatch(text[1:n], -1) {
				list = append(list, p.scalar(append(slices.Clone(p.path), i), item[1]))
			}
			p.value = list
			return n
		}
		p.note = "read as a string, not as an object or a list"
	}

	// These values cannot contain a comma, so what follows one is a key, even if it is misspelled.
	noComma := kind == inputs.TypeInteger || kind == inputs.TypeNumber || kind == inputs.TypeBoolean || imagePart().MatchString(p.path.String())
	n := p.scalarEnd(text, noComma)
	p.value = p.scalar(p.path, text[:n])
	return n
}

// scalarEnd finds the comma that starts the next pair. Unless anyPath is set, the chart must know that pair's path,
// so that a value such as host=a,port=5 stays whole.
func (p *valueParser) scalarEnd(text string, anyPath bool) int {
	for i := 0; i < len(text); i++ {
		if text[i] == '\\' {
			i++
			continue
		}
		switch next := nextPath(text[i:]); {
		case anyPath && endsValue(text[i:]):
			return i
		case next != nil && p.knows(next):
			if strings.Contains(text[:i], "=") {
				p.note = next.String() + ` was read as a separate key; write \, to keep it in the value`
			}
			return i
		case text[i:] == "," || nextPair().MatchString(text[i:]):
			p.guessed = true
			p.note = "the comma was read as part of the value, because it is not followed by a known chart key; repeat the flag to set another key"
		}
	}
	return len(text)
}

// knows reports whether the chart has a path or, for a nested path, its top-level object. The latter lets a typo
// in a nested key be reported, instead of becoming part of the previous value.
func (p *valueParser) knows(path values.IndexedPath) bool {
	path = p.move.path(path)
	_, hasDefault := p.schema.Outline()[path.Keys()[0]]
	kind := p.schema.PathKind(path.Keys()[:1])
	return hasDefault || kind == inputs.PathInput || kind == inputs.PathGroup
}

// typeAt returns the type from the schema, else from the chart's default, else "". An empty string default has no
// type, because charts use it as a placeholder for numbers and booleans too.
func (p *valueParser) typeAt(path values.IndexedPath) string {
	if kind := p.schema.TypeAt(path); kind != "" {
		return kind
	}
	switch v := valuecheck.DefaultAt(p.schema.Outline(), path).(type) {
	case bool:
		return inputs.TypeBoolean
	case float64:
		return inputs.TypeNumber
	case []any:
		return "array"
	case string:
		if v != "" && !intOrString().MatchString(path.String()) {
			return inputs.TypeString
		}
	}
	return ""
}

// scalar unescapes a value and converts it to the type for path. Unlike Helm, it keeps a backslash that escapes
// nothing, as in \d or C:\dir.
func (p *valueParser) scalar(path values.IndexedPath, raw string) any {
	text := valueEscape().ReplaceAllString(raw, "$1")
	if p.note == "" && strings.Contains(text, `\`) {
		p.note = `\\ was read as \ and a backslash that escapes nothing was kept; use --set-literal to disable escapes`
	}

	switch {
	case p.flag == flagSetString:
		return text
	case text == "null":
		return nil
	case p.typeAt(path) == inputs.TypeString:
		return text
	}

	v := guessType(text)
	in, _ := p.schema.Input(values.JoinPath(path.Keys()))
	_, isFloat := v.(float64)
	p.guessed = p.guessed || (isFloat && p.schema == nil)
	switch kind, number := p.schema.TypeAt(path), strings.TrimPrefix(text, "+"); {
	case slices.Contains(in.Enum, any(text)) && !slices.Contains(in.Enum, v):
		return text
	case (kind == inputs.TypeInteger || kind == inputs.TypeNumber) && json.Valid([]byte(number)):
		var loss string
		if v, loss = decodeJSON(number); loss != "" {
			v, p.loss = text, loss
		}
	case isFloat && kind == "" && valuecheck.DefaultAt(p.schema.Outline(), path) == "":
		return text // keep the string, as Helm does; the default is "", so this is typically an image tag
	}

	return v
}

// guessType converts booleans, null, and numbers that format back to the same text. 1.30 and 007 stay strings.
func guessType(text string) any {
	switch lower := strings.ToLower(text); lower {
	case "true", "false":
		return lower == "true"
	case "null":
		return nil
	}
	if i, err := strconv.ParseInt(text, 10, 64); err == nil && strconv.FormatInt(i, 10) == text {
		return i
	}
	if f, err := strconv.ParseFloat(text, 64); err == nil && strings.Contains(text, ".") && strconv.FormatFloat(f, 'f', -1, 64) == text {
		return f
	}
	return text
}

// jsonEnd returns the length of the JSON value at the start of text, or 0.
func jsonEnd(text string) int {
	dec := json.NewDecoder(strings.NewReader(text))
	if dec.Decode(new(json.RawMessage)) != nil {
		return 0
	}
	return int(dec.InputOffset())
}

func endsValue(rest string) bool { return rest == "" || rest == "," || nextPath(rest) != nil }

// nextPath returns the path if rest starts with ",PATH=", and nil otherwise.
func nextPath(rest string) (path values.IndexedPath) {
	if match := nextPair().FindStringSubmatch(rest); match != nil {
		path, _ = parsePath("", match[1])
	}
	return path
}
