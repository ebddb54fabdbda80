package render

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"text/template/parse"

	helmchart "helm.sh/helm/v3/pkg/chart"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"

	"zaentrum.io/zae/internal/base/lru"
)

// Helm 3's engine accepts no additional functions, so calls to those of Helm 4 and of a Tape are rewritten. The
// functions reach the templates as the fields of an object that lookup returns.

// rewriteCalls replaces the calls in the templates of h and its subcharts, and reports whether there were any. tape may
// be nil.
func rewriteCalls(h *helmchart.Chart, tape *Tape) (found bool) {
	for i, file := range h.Templates {
		text := string(file.Data)
		calls := replaceableCalls(text)
		needsLoops := tape.tracksLoops() && strings.Contains(text, "range")
		if len(calls) == 0 && !needsLoops {
			continue
		}
		for _, at := range slices.Backward(slices.Sorted(maps.Keys(calls))) {
			replacement := helm4Replacement(calls[at])
			if replacement == "" {
				replacement = tape.replacement(calls[at], fmt.Sprintf("%s/%s:%d", h.ChartFullPath(), file.Name, at))
			}
			if replacement != "" {
				text = text[:at] + replacement + text[at+len(calls[at]):]
				found = true
			}
		}
		if needsLoops {
			text = rewriteLoops(text)
			found = true
		}
		h.Templates[i] = &helmchart.File{Name: file.Name, Data: []byte(text)}
	}
	for _, sub := range h.Dependencies() {
		found = rewriteCalls(sub, tape) || found
	}
	return found
}

// callsByTemplate caches replaceableCalls, because one plan renders a chart many times.
var callsByTemplate = lru.New[map[int]string](4 << 20)

// replaceableCalls is functionCalls for the functions of Helm 4 and of a Tape. The result must not be modified.
func replaceableCalls(text string) map[int]string {
	if calls, found := callsByTemplate.Get(text); found {
		return calls
	}
	calls := map[int]string{}
	if mentionsAny(text, tapeFunctions) || mentionsHelm4([]byte(text)) {
		for at, function := range functionCalls(text) {
			if slices.Contains(tapeFunctions, function) || helm4Replacement(function) != "" {
				calls[at] = function
			}
		}
	}
	const entryBytes = 256
	callsByTemplate.Put(text, calls, int64(len(text)+entryBytes*(1+len(calls))))
	return calls
}

// mentionsAny rules out most templates without parsing them.
func mentionsAny(text string, functions []string) bool {
	return slices.ContainsFunc(functions, func(function string) bool { return strings.Contains(text, function) })
}

// functionCalls returns the names of the functions that a template calls, by offset.
func functionCalls(text string) map[int]string {
	calls := map[int]string{}
	walkSource(text, func(n parse.Node) {
		if call, ok := n.(*parse.IdentifierNode); ok {
			calls[int(call.Pos)] = call.Ident
		}
	})
	return calls
}

// functionsClient is a cluster in which lookup finds nothing but the functions.
type functionsClient struct {
	dynamic.NamespaceableResourceInterface
	tape             *Tape
	apiVersion, kind string
}

func (c functionsClient) GetClientFor(apiVersion, kind string) (dynamic.NamespaceableResourceInterface, bool, error) {
	return functionsClient{tape: c.tape, apiVersion: apiVersion, kind: kind}, false, nil
}

func (c functionsClient) Get(_ context.Context, name string, _ metav1.GetOptions, _ ...string) (*unstructured.Unstructured, error) {
	if c.kind == functionsKind {
		return &unstructured.Unstructured{Object: durationFunctions()}, nil
	}
	if c.kind == loopKind && c.tape.tracksLoops() {
		return &unstructured.Unstructured{Object: c.tape.iterators()}, nil
	}
	// A template can write this lookup itself, so it must not reach Sprig's other functions, such as env.
	if c.kind == tapeKind && c.tape != nil && slices.Contains(tapeFunctions, c.apiVersion) {
		return &unstructured.Unstructured{Object: map[string]any{"function": c.tape.function(c.apiVersion, name)}}, nil
	}
	return nil, apierrors.NewNotFound(schema.GroupResource{}, name)
}

func (functionsClient) List(context.Context, metav1.ListOptions) (*unstructured.UnstructuredList, error) {
	return nil, apierrors.NewNotFound(schema.GroupResource{}, "")
}
