package render

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/kube/manifest"
	layers "zaentrum.io/zae/internal/values"
)

const notesSuffix = "NOTES.txt"

// decodeObjects decodes the engine's output, keyed by template name.
func decodeObjects(ctx context.Context, in Input, files map[string]string) (manifest.Set, layers.Errors) {
	set := manifest.Set{}
	var errs layers.Errors
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if ctx.Err() != nil {
			return nil, contextError(ctx)
		}
		if strings.HasSuffix(name, notesSuffix) || strings.TrimSpace(files[name]) == "" {
			continue
		}
		source := strings.TrimPrefix(name, in.Chart.Helm().Name()+"/")
		docs, err := manifest.DecodeRendered(files[name])
		if err != nil {
			errs = append(errs, outputError(source, files[name], err, in))
			continue
		}
		for _, doc := range docs {
			if set, err = appendObjects(set, source, doc); err != nil {
				errs = append(errs, outputError(source, files[name], err, in))
				break
			}
		}
	}
	if len(errs) > 0 {
		return nil, errs.Sorted()
	}
	return set, nil
}

var errNotObject = errors.New("a rendered YAML document is not an object")

// outputError describes invalid output. It makes clear that a line number refers to the output, not the template.
func outputError(source, text string, err error, in Input) layers.Error {
	manifest.Locate(err)
	e := layers.Error{Path: display.Name(source), Message: err.Error()}
	if errors.Is(err, errNotObject) {
		e.Output = layers.OutputError{Cause: e.Message, NotObject: true}
	}
	d, ok := errors.AsType[*manifest.DecodeError](err)
	if !ok {
		return e
	}
	e.Output = layers.OutputError{Cause: d.Message, Line: d.Line, FirstLine: d.FirstLine}
	if in.Verbatim {
		e.Output.Text = text
	}
	if d.FirstLine > 0 {
		e.Output.Cause = describeDuplicate(d.Key, in)
		e.Message = fmt.Sprintf("line %d of its output: %s, first set on line %d", d.Line, e.Output.Cause, d.FirstLine)
	} else if d.Line > 0 {
		e.Message = fmt.Sprintf("line %d of its output: %s", d.Line, d.Message)
	}
	return e
}

// describeDuplicate names a key only if it is written in the templates or plain values, because any other key may
// derive from a secret.
func describeDuplicate(key string, in Input) string {
	isPublic := in.Verbatim || isTemplateKey(in, key) || hasKey(in.Chart.Defaults, key) || hasKey(in.PlainValues, key)
	if key == "" || !isPublic {
		return "duplicate key"
	}
	return fmt.Sprintf("duplicate key %q", display.TruncateRunes(key, maxShown))
}

func isTemplateKey(in Input, key string) bool {
	pattern, err := regexp.Compile(`(^|[\s{,"'])` + regexp.QuoteMeta(key) + `["']?:`)
	return err == nil && slices.ContainsFunc(Sources(in.Chart), func(s Source) bool { return pattern.MatchString(s.Text) })
}

// hasKey reports whether any map in v has the key.
func hasKey(v any, key string) bool {
	for k, item := range asMap(v) {
		if k == key || hasKey(item, key) {
			return true
		}
	}
	return slices.ContainsFunc(asList(v), func(item any) bool { return hasKey(item, key) })
}

// appendObjects appends doc, or its items if it is a List. It skips test hooks.
func appendObjects(set manifest.Set, source string, doc any) (manifest.Set, error) {
	tree, ok := doc.(map[string]any)
	if !ok {
		return set, errNotObject
	}
	if isTestHook(tree) {
		return set, nil
	}
	if tree["kind"] != "List" {
		return append(set, manifest.Object{Source: source, Tree: tree}), nil
	}

	if v := tree["apiVersion"]; v != nil && v != "v1" {
		return set, errors.New("a List must have apiVersion v1")
	}
	for key, v := range tree {
		if v != nil && !slices.Contains([]string{"apiVersion", "kind", "metadata", "items"}, key) {
			return set, errors.New("a List has an unknown field")
		}
	}

	items, ok := tree["items"].([]any)
	if !ok && tree["items"] != nil {
		return set, errors.New("the items of a List must be a list")
	}
	for _, item := range items {
		var err error
		if set, err = appendObjects(set, source, item); err != nil {
			return set, errors.New("a List item is not an object")
		}
	}

	return set, nil
}

// isTestHook reports whether an object is a Helm test, which Render skips.
func isTestHook(tree map[string]any) bool {
	hooks := manifest.Object{Tree: tree}.Hooks()
	return slices.Contains(hooks, "test") || slices.Contains(hooks, "test-success")
}
