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

const (
	hookAnnotation = "helm.sh/hook"
	notesSuffix    = "NOTES.txt"
)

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
			errs = append(errs, layers.Error{Path: display.Name(source), Message: describeYAMLError(err, in)})
			continue
		}
		for _, doc := range docs {
			if set, err = appendObjects(set, source, doc); err != nil {
				errs = append(errs, layers.Error{Path: display.Name(source), Message: err.Error()})
				break
			}
		}
	}
	if len(errs) > 0 {
		return nil, errs.Sorted()
	}
	return set, nil
}

// describeYAMLError makes clear that the line number refers to the output, not the template. It names a duplicate key
// only if the key is written in the templates or plain values, because any other key may derive from a secret.
func describeYAMLError(err error, in Input) string {
	var d *manifest.DecodeError
	if !errors.As(err, &d) || d.Line == 0 {
		return err.Error()
	}
	message := d.Message
	if d.Key != "" && (in.Verbatim || isTemplateKey(in, d.Key) || hasKey(in.Chart.Defaults, d.Key) || hasKey(in.PlainValues, d.Key)) {
		message = strings.Replace(message, "key", fmt.Sprintf("key %q", display.TruncateRunes(d.Key, maxShown)), 1)
	}
	return fmt.Sprintf("line %d of its output: %s", d.Line, message)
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
		return set, errors.New("a rendered YAML document is not an object")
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

func isTestHook(tree map[string]any) bool {
	hooks, _ := asMap(lookup(tree, "metadata.annotations"))[hookAnnotation].(string)
	for _, hook := range strings.Split(hooks, ",") {
		switch strings.ToLower(strings.TrimSpace(hook)) {
		case "test", "test-success":
			return true
		}
	}
	return false
}
