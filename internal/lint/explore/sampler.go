package explore

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/lint/source"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

// Sampler creates deterministic sample values that satisfy a schema.
type Sampler struct {
	Schema  *inputs.Schema
	doc     *source.SchemaDoc // nil if there is no schema
	Salt    string            // different salts give different samples
	Word    string            // if set, used in place of sentinels
	long    bool              // use longer sentinels
	variant int               // selects among the strings that match a pattern
	parsers map[string]string // by path, the template function that parses the input
}

// Sentinel returns an alphanumeric string that is unique to path and recognizable in rendered output.
func (m Sampler) Sentinel(path string) string {
	if m.Word != "" {
		return m.Word
	}
	sum := sha256.Sum256([]byte("zae lint\x00" + m.Salt + "\x00" + path))
	n := 16
	if m.long {
		n = 23
	}
	return "Zs" + hex.EncodeToString(sum[:])[:n] + "Qx"
}

// letters returns a sentinel without digits.
func (m Sampler) letters(path string) string {
	return strings.ToLower(strings.Map(func(r rune) rune {
		if r >= '0' && r <= '9' {
			return 'a' + (r-'0')%6
		}
		return r
	}, m.Sentinel(path)))
}

func (m Sampler) digits(path string) string {
	sum := sha256.Sum256([]byte("zae lint\x00" + m.Salt + "\x00" + path))
	return "7" + strconv.Itoa(100_000_000+int(binary.BigEndian.Uint32(sum[:]))%900_000_000)
}

// containsSentinel reports whether any key or string in v contains a sentinel.
func containsSentinel(v any) bool {
	return SentinelPattern().MatchString(fmt.Sprint(v))
}

// Generated returns a stand-in for the value that the operator would generate.
func (m Sampler) Generated(in inputs.Input) string {
	sum := sha256.Sum256([]byte("zae lint\x00" + m.Salt + "\x00" + in.Path))
	text, err := values.Generate(in.Generate, strings.NewReader(string(sum[:])))
	if err != nil {
		return base64.StdEncoding.EncodeToString(sum[:])
	}
	return text
}

// Value returns a sample that the schema accepts for the input.
func (m Sampler) Value(in inputs.Input) (any, bool) {
	for _, v := range m.candidates(in) {
		if m.Accepts(in, v) {
			return v, true
		}
	}
	return nil, false
}

// Accepts reports whether v is valid for the input, ignoring errors about other inputs.
func (m Sampler) Accepts(in inputs.Input, v any) bool {
	tree := map[string]any{}
	values.Set(tree, strings.Split(in.Path, "."), v)
	for _, problem := range m.Schema.Validate(tree) {
		if after, ok := strings.CutPrefix(problem.Path, in.Path); ok && (after == "" || strings.ContainsAny(after[:1], ".[")) {
			return false
		}
	}
	return true
}

func (m Sampler) candidates(in inputs.Input) []any {
	out := append([]any(nil), in.Enum...)
	switch in.Type {
	case inputs.TypeBoolean:
		return append(out, true, false)
	case inputs.TypeInteger, inputs.TypeNumber:
		for _, n := range []string{in.Minimum.String(), in.Maximum.String(), in.MultipleOf.String(), "1", "0", "8080", "100"} {
			if v, ok := parseNumber(n, in.Type); ok {
				out = append(out, v)
			}
		}

		for _, beside := range []struct {
			bound string
			by    float64
		}{{in.ExclusiveMinimum.String(), 1}, {in.ExclusiveMaximum.String(), -1}} {
			if f, err := strconv.ParseFloat(beside.bound, 64); err == nil {
				v, ok := parseNumber(strconv.FormatFloat(f+beside.by, 'f', -1, 64), in.Type)
				if ok {
					out = append(out, v)
				}
			}
		}

		return out
	case inputs.TypeString:
		for _, text := range m.stringCandidates(in) {
			out = append(out, FitLength(text, in))
		}
		return out
	default:
		s := m.Sentinel(in.Path)
		out = append(out, m.shapes(in)...)
		if in.Default != nil {
			out = append(out, in.Default)
		}
		return append(out, []any{}, map[string]any{}, []any{s}, map[string]any{"zae": s}, s, int64(1), true)
	}
}

// enumerated returns every const and enum value for a path, including those in alternatives and conditions.
func (m Sampler) enumerated(path []string) []any {

	var out []any
	for _, declared := range m.doc.Properties(path) {
		for _, n := range m.doc.Expand(declared) {
			if c := n.Fields["const"]; c != nil {
				out = append(out, c.Value())
			}
			for _, item := range n.ItemsOf("enum") {
				out = append(out, item.Value())
			}
		}
	}
	return slices.DeleteFunc(out, func(v any) bool { return v == nil })
}

// shapes returns a populated and an empty value for each shape that the schema describes.
func (m Sampler) shapes(in inputs.Input) []any {

	nodes := m.doc.Properties(strings.Split(in.Path, "."))
	b := &builder{doc: m.doc, sampler: m}
	out := b.candidates(nodes, in.Path)
	for i := range nodes {
		if len(nodes) > 1 && i < maxBranches { // declared in several alternatives
			out = append(out, b.candidates(nodes[i:i+1], in.Path)...)
		}
	}
	return out
}

// variants returns copies of a populated list or map that each change one enum, boolean or optional property.
func (m Sampler) variants(in inputs.Input) []Choice {

	path := strings.Split(in.Path, ".")
	nodes := m.doc.Properties(path)
	var out []Choice
	for branch := range maxBranches {
		full := &builder{doc: m.doc, sampler: m, full: true, branch: branch, variants: &[]variant{}}
		applied := full.apply(nodes...)
		kinds := slices.DeleteFunc(source.Types(applied), func(kind string) bool { return kind != "array" && kind != "object" })
		if len(kinds) == 0 {
			break
		}
		_, _ = full.value(applied, kinds[0], in.Path, 0)
		for _, v := range *full.variants {
			for _, once := range []bool{false, true} { // the schema may require unique items
				one := &builder{doc: m.doc, sampler: m, full: true, branch: branch, variant: &v, once: once}
				if value, ok := one.value(applied, kinds[0], in.Path, 0); ok && m.Accepts(in, value) {
					out = append(out, Choice{v.label(), []Assignment{{path, value}}})
					break
				}
			}
		}
		if !slices.ContainsFunc(applied, func(n *source.JSONNode) bool { return n.Fields["oneOf"] != nil || n.Fields["anyOf"] != nil }) {
			break
		}
	}
	return out[:min(len(out), maxVariants)]
}

// nullable reports whether the schema explicitly allows null for the input.
func (m Sampler) nullable(in inputs.Input) bool {
	if in.Secret || m.doc == nil || !m.Accepts(in, nil) {
		return false
	}
	b := &builder{doc: m.doc, sampler: m}
	nodes := b.apply(m.doc.Properties(strings.Split(in.Path, "."))...)
	for _, name := range []string{"type", "enum"} {
		if list := source.Keyword(nodes, name); list != nil && slices.ContainsFunc(list.Items, func(n *source.JSONNode) bool {
			return n.Value() == nil || (n.Text == "null" && name == "type")
		}) {
			return true
		}
	}
	return false
}

func parseNumber(text, kind string) (any, bool) {
	if i, err := strconv.ParseInt(text, 10, 64); err == nil {
		return i, true
	}
	f, err := strconv.ParseFloat(text, 64)
	return f, err == nil && kind == inputs.TypeNumber
}

// formatSamples are valid strings for the formats that cannot contain a sentinel.
var formatSamples = map[string]string{
	"ipv4":      "192.0.2.17",
	"ipv6":      "2001:db8::17",
	"uuid":      "5b3ce2a1-0d4f-4c57-9a51-000000000000",
	"date-time": "2021-01-02T03:04:05Z",
	"date":      "2021-01-02",
	"time":      "03:04:05Z",
}

// stringCandidates returns the strings to try, most specific first.
func (m Sampler) stringCandidates(in inputs.Input) []string {
	s := m.Sentinel(in.Path)
	host := strings.ToLower(s) + ".example.org"
	if !in.Secret {
		s = strings.ToLower(s) // valid in object names
	}

	var out []string
	switch in.Format {
	case "uri", "iri", "uri-reference", "iri-reference":
		out = append(out, "https://"+host+"/"+s)
	case "email", "idn-email":
		out = append(out, s+"@example.org")
	case "hostname", "idn-hostname":
		out = append(out, host)
	}

	if text, ok := formatSamples[in.Format]; ok {
		out = append(out, text)
	}
	if function := m.parsers[in.Path]; function != "" {
		out = append(out, m.parsableSample(function, in.Path))
	}

	if text := quantityFor(in.Path); text != "" && !in.Secret {
		// A schema cannot set a minimum for a quantity, so its examples are better than a guess.
		for _, example := range in.Examples {
			out = append(out, fmt.Sprint(example))
		}
		out = append(out, text)
	}

	if in.Pattern != "" {
		out = append(out, s, strings.ToLower(s), m.letters(in.Path), m.digits(in.Path), "https://"+host, "postgres://"+s+"@"+host+"/zae", host, host+":8080", "1Gi", "100m", "30s", "1")
		if text, ok := matching(in.Pattern, m.variant); ok {
			out = append(out, text)
		}
	}

	out = append(out, s)
	if text, ok := in.Default.(string); ok {
		out = append(out, text)
	}
	return out
}

// quantityFor returns a resource quantity if the input's name suggests one.
func quantityFor(path string) string {
	name := strings.ToLower(path[strings.LastIndexByte(path, '.')+1:])
	for _, one := range []struct{ end, text string }{{"cpu", "100m"}, {"memory", "64Mi"}, {"size", "1Gi"}, {"storage", "1Gi"}, {"capacity", "1Gi"}} {
		if strings.HasSuffix(name, one.end) {
			return one.text
		}
	}
	return ""
}

// FitLength pads or truncates text to the input's minLength and maxLength.
func FitLength(text string, in inputs.Input) string {
	if smallest, err := strconv.Atoi(in.MinLength.String()); err == nil && smallest > len(text) && smallest < 1<<16 {
		text += strings.Repeat("x", smallest-len(text))
	}
	if limit, err := strconv.Atoi(in.MaxLength.String()); err == nil && limit >= 0 && limit < len(text) {
		text = text[:limit]
	}
	return text
}

// SentinelPattern matches a sentinel in any letter case.
var SentinelPattern = lazy.Regexp(`(?i)zs[0-9a-f]{8,23}(?:qx)?`)

// ElideSentinels hides sample values, which mean nothing to the user.
func ElideSentinels(text string) string { return SentinelPattern().ReplaceAllString(text, "…") }

// Example returns a readable, valid value for an input: its default, its first enum member, or a sample of its type.
// The schema must be compiled for validation.
func Example(schema *inputs.Schema, in inputs.Input) (any, bool) {
	m := Sampler{Schema: schema, Word: "example"}
	if in.Default != nil && m.Accepts(in, in.Default) {
		return in.Default, true
	}
	return m.Value(in)
}
