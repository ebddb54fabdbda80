package render

import (
	"encoding/base64"
	"errors"
	"maps"
	"regexp"
	"slices"
	"strings"
	"text/template"

	"github.com/Masterminds/sprig/v3"
	"k8s.io/utils/lru"
	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/internal/kube/manifest"
)

// nilCheck is the name under which checkNotNil is registered.
const nilCheck = "_checkNotNil"

var errNilPrinted = errors.New("cannot print nil; check the value with if, or set a default")

// failError is the argument of a template's call to fail.
type failError string

func (e failError) Error() string { return string(e) }

// goTemplateFuncs returns Helm's functions for data, and the Sprig functions that use neither the environment nor the
// network. fromJson remains Sprig's, which also accepts lists.
func goTemplateFuncs() template.FuncMap {
	funcs := sprig.TxtFuncMap()
	for _, name := range []string{"env", "expandenv", "getHostByName"} {
		delete(funcs, name)
	}
	maps.Copy(funcs, template.FuncMap{
		nilCheck:         checkNotNil,
		"toYaml":         toYAML,
		"fromYaml":       fromYAML,
		"required":       required,
		"fail":           func(message string) (string, error) { return "", failError(message) },
		"keys":           sortedKeys,
		"values":         valuesByKey,
		"b64dec":         decodeBase64,
		"mustRegexMatch": matchRegexp,
		"regexMatch": func(pattern, s string) bool {
			ok, _ := matchRegexp(pattern, s) // as in Sprig, an invalid pattern matches nothing
			return ok
		},
	})
	return funcs
}

func checkNotNil(v any) (any, error) {
	if v == nil {
		return nil, errNilPrinted
	}
	return v, nil
}

func toYAML(v any) (string, error) {
	text, err := yaml.Marshal(v)
	return strings.TrimSuffix(string(text), "\n"), err
}

// fromYAML parses the first document of text. As in Helm, a failure is returned under the key Error, so that a template
// can skip a tenant's invalid text. Unlike in Helm, integers do not become floats.
func fromYAML(text string) map[string]any {
	docs, err := manifest.Decode([]byte(text))
	if err != nil {
		return map[string]any{"Error": err.Error()}
	}
	if len(docs) == 0 || docs[0] == nil {
		return map[string]any{}
	}
	if fields, ok := docs[0].(map[string]any); ok {
		return fields
	}
	return map[string]any{"Error": "the document is not a mapping"}
}

func required(message string, v any) (any, error) {
	if v == nil || v == "" {
		return nil, failError(message)
	}
	return v, nil
}

// sortedKeys replaces Sprig's keys, whose random order would update objects on every render.
func sortedKeys(dicts ...map[string]any) []string {
	keys := []string{}
	for _, dict := range dicts {
		keys = append(keys, slices.Sorted(maps.Keys(dict))...)
	}
	return keys
}

func valuesByKey(dict map[string]any) []any {
	values := []any{}
	for _, key := range sortedKeys(dict) {
		values = append(values, dict[key])
	}
	return values
}

// decodeBase64 replaces Sprig's b64dec, which returns its error message as the value.
func decodeBase64(s string) (string, error) {
	data, err := base64.StdEncoding.DecodeString(s)
	return string(data), err
}

// regexps caches compiled patterns, because a parent template matches every namespace against the same few patterns.
var regexps = lru.New(256)

func matchRegexp(pattern, s string) (bool, error) {
	cached, _ := regexps.Get(pattern)
	re, ok := cached.(*regexp.Regexp)
	if !ok {
		var err error
		if re, err = regexp.Compile(pattern); err != nil {
			return false, err
		}
		regexps.Add(pattern, re)
	}
	return re.MatchString(s), nil
}
