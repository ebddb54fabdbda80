package template

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"k8s.io/client-go/util/jsonpath"
)

// fieldPath is a single JSONPath expression in kubectl's syntax. It is not safe for concurrent use.
type fieldPath struct {
	text      string // without braces
	compiled  *jsonpath.JSONPath
	multiple  bool // it can match several values
	unordered bool // it iterates over maps, so matches come in random order
}

func parsePath(text string) (*fieldPath, error) {
	invalid := fmt.Errorf("invalid jsonPath %q: expected one expression, such as .spec or .items[*].metadata.name", text)
	p := &fieldPath{text: strings.TrimSpace(text), compiled: jsonpath.New("").AllowMissingKeys(true)}
	if strings.HasPrefix(p.text, "{") && strings.HasSuffix(p.text, "}") {
		p.text = p.text[1 : len(p.text)-1]
	}
	if p.text == "." {
		p.text = "$"
	}

	parsed, err := jsonpath.Parse("", "{"+p.text+"}")
	if err != nil || p.text == "" || len(parsed.Root.Nodes) != 1 {
		return nil, invalid
	}

	steps, ok := parsed.Root.Nodes[0].(*jsonpath.ListNode)
	if !ok {
		return nil, invalid
	}

	for _, step := range steps.Nodes {
		switch n := step.(type) {
		case *jsonpath.FieldNode:
		case *jsonpath.ArrayNode:
			p.multiple = p.multiple || !n.Params[1].Derived
		case *jsonpath.FilterNode, *jsonpath.UnionNode:
			p.multiple = true
		case *jsonpath.WildcardNode, *jsonpath.RecursiveNode:
			p.multiple, p.unordered = true, true
		default:
			return nil, invalid
		}
	}

	return p, p.compiled.Parse("{" + p.text + "}")
}

// errPathType replaces the errors of the JSONPath library, which quote values.
var errPathType = errors.New("has an unexpected type")

// find returns the matches that are not null, in a stable order.
func (p *fieldPath) find(tree map[string]any) (found []any, err error) {
	defer func() {
		if recover() != nil { // the library panics on some combinations of path and data
			found, err = nil, errPathType
		}
	}()
	results, err := p.compiled.FindResults(tree)
	if err != nil && (p.multiple || !strings.HasPrefix(err.Error(), "array index out of bounds")) {
		return nil, errPathType
	}
	for _, v := range slices.Concat(results...) {
		if v.Interface() != nil {
			found = append(found, v.Interface())
		}
	}
	if p.unordered {
		slices.SortFunc(found, func(a, b any) int { return cmp.Compare(toText(a), toText(b)) })
	}
	return found, nil
}

// value returns the match, or a list if the path can match several values. If nothing matches, it returns errAbsent, so
// that a misspelled field is not mistaken for an empty list.
func (p *fieldPath) value(tree map[string]any) (any, error) {
	found, err := p.find(tree)
	switch {
	case err != nil:
		return nil, err
	case p.multiple && (len(found) > 0 || p.overEmptyList(tree)):
		return append([]any{}, found...), nil
	case len(found) == 0:
		return nil, fmt.Errorf("%w or is null", errAbsent)
	}
	return found[0], nil
}

// overEmptyList reports whether the first list that the path indexes exists and is empty.
func (p *fieldPath) overEmptyList(tree map[string]any) bool {
	prefix, _, _ := strings.Cut(p.text, "[")
	list, err := parsePath(prefix)
	if err != nil {
		return false
	}
	found, _ := list.find(tree)
	return len(found) == 1 && reflect.DeepEqual(found[0], []any{})
}

// toText returns a string as it is and any other value as JSON.
func toText(v any) string {
	if s, ok := v.(string); ok {
		return s
	}
	text, _ := json.Marshal(v) // decoded JSON always encodes
	return string(text)
}
