package render

import (
	"bytes"
	"context"
	"errors"
	"maps"
	"math"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"text/template/parse"
	"time"

	helmchart "helm.sh/helm/v3/pkg/chart"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"

	"zaentrum.io/zae/internal/base/lazy"
)

// Helm 3's engine accepts no additional functions, so calls to those of Helm 4 are rewritten. The duration functions
// reach the templates as the fields of an object that lookup returns.

const (
	functionsKind = "Helm4Functions"
	callPrefix    = `call (lookup "" "` + functionsKind + `" "" "-").`
)

var helm4Names = lazy.Regexp(`\b(mustTo(Yaml|Toml|Duration)|duration(Nanoseconds|Microseconds|Milliseconds|Seconds|Minutes|Hours|Days|Weeks|RoundTo|TruncateTo))\b`)

// helm3Equivalents differ only for values that cannot be encoded, which no values file can hold.
var helm3Equivalents = map[string]string{"mustToYaml": "toYaml", "mustToToml": "toToml"}

// rewriteHelm4Calls replaces the calls in the templates of h and its subcharts, and reports whether there were any.
func rewriteHelm4Calls(h *helmchart.Chart) (found bool) {
	for i, file := range h.Templates {
		if text, changed := rewriteCalls(file.Data); changed {
			h.Templates[i], found = &helmchart.File{Name: file.Name, Data: text}, true
		}
	}
	for _, sub := range h.Dependencies() {
		found = rewriteHelm4Calls(sub) || found
	}
	return found
}

func rewriteCalls(source []byte) (_ []byte, changed bool) {
	// Most templates have neither prefix, and the search for them is far faster than the regular expression.
	hasPrefix := bytes.Contains(source, []byte("mustTo")) || bytes.Contains(source, []byte("duration"))
	if !hasPrefix || !helm4Names().Match(source) {
		return source, false
	}
	text, trees := string(source), map[string]*parse.Tree{}
	tree := parse.New("")
	tree.Mode = parse.SkipFuncCheck
	if _, err := tree.Parse(text, "", "", trees); err != nil {
		return source, false // Helm reports it
	}
	calls := map[int]string{}
	for _, t := range trees {
		WalkTemplate(t.Root, func(n parse.Node) {
			if call, ok := n.(*parse.IdentifierNode); ok && helm4Names().MatchString(call.Ident) {
				calls[int(call.Pos)] = call.Ident
			}
		})
	}
	for _, at := range slices.Backward(slices.Sorted(maps.Keys(calls))) {
		name := calls[at]
		replacement, ok := helm3Equivalents[name]
		if !ok {
			replacement = callPrefix + name
		}
		text = text[:at] + replacement + text[at+len(name):]
	}
	return []byte(text), len(calls) > 0
}

// functionsClient is a cluster in which lookup finds nothing but the functions.
type functionsClient struct {
	dynamic.NamespaceableResourceInterface
	kind string
}

func (functionsClient) GetClientFor(_, kind string) (dynamic.NamespaceableResourceInterface, bool, error) {
	return functionsClient{kind: kind}, false, nil
}

func (c functionsClient) Get(_ context.Context, name string, _ metav1.GetOptions, _ ...string) (*unstructured.Unstructured, error) {
	if c.kind != functionsKind {
		return nil, apierrors.NewNotFound(schema.GroupResource{}, name)
	}
	return &unstructured.Unstructured{Object: map[string]any{
		"mustToDuration":       toDuration,
		"durationNanoseconds":  func(v any) int64 { return durationOrZero(v).Nanoseconds() },
		"durationMicroseconds": func(v any) int64 { return durationOrZero(v).Microseconds() },
		"durationMilliseconds": func(v any) int64 { return durationOrZero(v).Milliseconds() },
		"durationSeconds":      func(v any) float64 { return durationOrZero(v).Seconds() },
		"durationMinutes":      func(v any) float64 { return durationOrZero(v).Minutes() },
		"durationHours":        func(v any) float64 { return durationOrZero(v).Hours() },
		"durationDays":         func(v any) float64 { return durationOrZero(v).Hours() / 24 },
		"durationWeeks":        func(v any) float64 { return durationOrZero(v).Hours() / 24 / 7 },
		"durationRoundTo":      func(v, unit any) time.Duration { return durationOrZero(v).Round(durationOrZero(unit)) },
		"durationTruncateTo":   func(v, unit any) time.Duration { return durationOrZero(v).Truncate(durationOrZero(unit)) },
	}}, nil
}

func (functionsClient) List(context.Context, metav1.ListOptions) (*unstructured.UnstructuredList, error) {
	return nil, apierrors.NewNotFound(schema.GroupResource{}, "")
}

func durationOrZero(v any) time.Duration {
	d, _ := toDuration(v)
	return d
}

// toDuration accepts a duration, a string such as 1h30m, or a number of seconds.
func toDuration(v any) (time.Duration, error) {
	const most = math.MaxInt64 / int64(time.Second)
	if d, ok := v.(time.Duration); ok {
		return d, nil
	}
	if text, ok := v.(string); ok {
		text = strings.TrimSpace(text)
		if d, err := time.ParseDuration(text); err == nil {
			return d, nil
		}
		if seconds, err := strconv.ParseFloat(text, 64); err == nil {
			v = seconds
		}
	}
	switch n := reflect.ValueOf(v); {
	case n.CanInt() && n.Int() <= most && n.Int() >= -most:
		return time.Duration(n.Int()) * time.Second, nil
	case n.CanFloat() && math.Abs(n.Float()) <= float64(most):
		return time.Duration(n.Float() * float64(time.Second)), nil
	}
	return 0, errors.New("not a duration")
}
