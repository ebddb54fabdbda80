package valueflags

import (
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/prompt"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/inputs"
	"zaentrum.io/zae/internal/values"
)

// PlainSecrets are the secret inputs among an addon's plain values.
func PlainSecrets(doc *apitype.AddonChart) []string {
	return SchemaOf(doc).PlainSecrets(doc.Values)
}

// SchemaOf is the schema of the chart that is planned; nil without a plan, or where it has none that can be read.
func SchemaOf(doc *apitype.AddonChart) *inputs.Schema {
	if doc.Plan == nil {
		return nil
	}
	schema, _ := inputs.Describe([]byte(doc.Plan.ValuesSchema))
	return schema
}

// AnyUnknown tells whether one of these flags, each with its value behind it, gives what is no input of the addon's chart: a file
// may have brought it, or a chart that was before, and no flag may.
func AnyUnknown(doc *apitype.AddonChart, flags []string) bool {
	schema := SchemaOf(doc)
	for i := 0; i+1 < len(flags); i += 2 {
		dotted, _, _ := strings.Cut(flags[i+1], "=")
		path, err := values.ParsePath(dotted)
		if err != nil {
			continue // not a path: of the chart
		}
		if flags[i] == "--set" && strayPlain(schema, path) || flags[i] == "--secret-ref" && straySecret(schema, path) {
			return true
		}
	}
	return false
}

// Diff are the --set and --unset that lead from one tree of values to another. It is false where a key has a
// dot or an equals sign in it or is empty, so that no flag leads there.
func Diff(from, to map[string]any, at []string) ([]string, bool) {
	var args []string
	keys := slices.Collect(maps.Keys(from))
	keys = slices.AppendSeq(keys, maps.Keys(to))
	slices.Sort(keys)
	for _, key := range slices.Compact(keys) {
		was, had := from[key]
		is, has := to[key]
		if had && has && reflect.DeepEqual(was, is) {
			continue
		}
		path := append(slices.Clone(at), key)
		dotted := values.JoinPath(path)
		if back, err := values.ParsePath(dotted); err != nil || !slices.Equal(back, path) || strings.Contains(key, "=") {
			return nil, false
		}
		below, isObject := is.(map[string]any)
		above, _ := was.(map[string]any)
		switch {
		case !has:
			args = append(args, "--unset", dotted)
		case isObject && len(below)+len(above) > 0:
			more, ok := Diff(above, below, path)
			if !ok {
				return nil, false
			}
			args = append(args, more...)
		default:
			args = append(args, "--set", dotted+"="+FormatValue(is))
		}
	}
	return args, true
}

// FormatValue is a value as --set takes it: text as it is where it is not read as JSON, everything else as JSON.
func FormatValue(v any) string {
	raw, err := json.Marshal(v)
	if err != nil {
		return "null" // values that came as JSON are JSON
	}
	if text, ok := v.(string); ok {
		if again, err := prompt.ParseValue(text); err == nil && again == any(text) && ui.Printable(text) == text {
			return text
		}
	}
	return ui.EscapeControls(string(raw))
}

// FormatRef is a secret reference as --secret-ref takes it.
func FormatRef(path string, ref apitype.SecretRef) string {
	text := path + "=" + ref.Name
	if ref.Key != "" && ref.Key != path {
		text += "/" + ref.Key
	}
	return text
}
