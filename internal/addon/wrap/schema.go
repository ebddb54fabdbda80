package wrap

import (
	"bytes"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"

	"go.yaml.in/yaml/v3"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

var (
	validRepository = lazy.Regexp(`^[A-Za-z0-9][A-Za-z0-9_.-]*((:[0-9]+)?(/[A-Za-z0-9_.-]+)+)?$`)
	validTag        = lazy.Regexp(`^[A-Za-z0-9_][A-Za-z0-9_.-]*(@sha256:[a-f0-9]{64})?$`)
)

// literal parses JSON that is written in this package.
func literal(format string, args ...any) *values.JSONNode {
	node, _ := values.ParseJSON(fmt.Appendf(nil, format, args...))
	return node
}

func repositoryInput() *values.JSONNode {
	return literal(`{"type": "string", "title": "Image", "pattern": %q, "description": "The repository of the application's image."}`, validRepository())
}

// tagInput returns an input that accepts the chart's default, or nil. Without a tag, charts use their appVersion.
func tagInput(defaultTag any) *values.JSONNode {
	const input = `{"type": %s, "title": "Version", "pattern": %q, "description": "The tag of the application's image."}`
	switch tag, _ := defaultTag.(string); {
	case defaultTag == nil:
		return literal(input, `["string", "null"]`, validTag())
	case defaultTag == "":
		return literal(input, `"string"`, validTag().String()+"|^$")
	case validTag().MatchString(tag):
		return literal(input, `"string"`, validTag())
	}
	return nil
}

// isDerivedInput reports whether an input is exactly as declareImage writes it. Any other is the author's.
func isDerivedInput(input *values.JSONNode) bool {
	return isAnyOf(input, repositoryInput(), tagInput(nil), tagInput(""), tagInput("1"))
}

func isAnyOf(input *values.JSONNode, forms ...*values.JSONNode) bool {
	return slices.ContainsFunc(forms, func(form *values.JSONNode) bool { return reflect.DeepEqual(form.Value(), input.Value()) })
}

// declareImage makes inputs of the chart's image.repository and image.tag, if it has such values.
func (w *wrapper) declareImage() error {
	image := values.At[map[string]any](render.Defaults(w.Upstream.Chart), "image")
	tag := tagInput(image["tag"])
	hasImage := tag != nil && validRepository().MatchString(values.At[string](image, "repository"))
	err := w.editSchema(func(root *values.JSONNode) {
		if !hasImage {
			removeImageInputs(root.Field("properties").Field(w.key).Field("properties"))
			return
		}
		properties := propertiesOf(group(group(root, w.key), "image"))
		setDerivedInput(properties, "repository", repositoryInput())
		setDerivedInput(properties, "tag", tag)
	})
	if err != nil {
		return err
	}
	return w.files.editMetadata(w.Upstream.Name, func(root, _ *yaml.Node) error {
		annotation := []string{"annotations", v1alpha1.ChartAnnotationImageInputs}
		switch current := field(root, annotation...).Value; {
		case hasImage && current == "":
			ensureField(root, annotation...).SetString(w.key + ".image")
		case image == nil && current == w.key+".image":
			deleteField(root, annotation...)
		}
		return nil
	})
}

func setDerivedInput(properties *values.JSONNode, name string, input *values.JSONNode) {
	if current := properties.Field(name); current == nil || isDerivedInput(current) {
		properties.Set(name, input)
	}
}

func removeImageInputs(chartProperties *values.JSONNode) {
	properties := chartProperties.Field("image").Field("properties")
	if properties == nil {
		return
	}
	properties.Keys = slices.DeleteFunc(properties.Keys, func(key string) bool { return isDerivedInput(properties.Fields[key]) })
	if len(properties.Keys) == 0 {
		chartProperties.Keys = slices.DeleteFunc(chartProperties.Keys, func(key string) bool { return key == "image" })
	}
}

// declareRequired adds a required string input, which is the author's from then on.
func (w *wrapper) declareRequired(path []string) error {
	input := literal(`{"type": "string", "minLength": 1}`)
	if isSecret(path) || isDatabaseURL(path) {
		input.Set("writeOnly", literal("true"))
	}
	err := w.editSchema(func(node *values.JSONNode) {
		for _, key := range parent(path) {
			require(node, key)
			node = group(node, key)
		}
		require(node, last(path))
		setDerivedInput(propertiesOf(node), last(path), input)
	})
	if err != nil {
		return err
	}
	if values.At[any](render.Defaults(w.Upstream.Chart), path[1:]...) == nil {
		return nil
	}
	return w.editValues(nil, []setting{{Path: path, reason: "a required input"}}) // null deletes the chart's empty default
}

func require(object *values.JSONNode, key string) {
	if !slices.Contains(slices.Collect(object.StringsOf("required")), key) {
		items := append(object.ItemsOf("required"), &values.JSONNode{Kind: values.JSONString, Text: key})
		object.Set("required", &values.JSONNode{Kind: values.JSONArray, Items: items})
	}
}

func propertiesOf(object *values.JSONNode) *values.JSONNode {
	if !object.Field("properties").Is(values.JSONObject) {
		object.Set("properties", literal("{}"))
	}
	return object.Field("properties")
}

// group returns the schema of a nested object. A new one allows other keys, because public charts read many that their
// values.yaml mentions only in comments.
func group(object *values.JSONNode, key string) *values.JSONNode {
	properties := propertiesOf(object)
	if !properties.Field(key).Is(values.JSONObject) {
		properties.Set(key, newGroup())
	}
	return properties.Field(key)
}

func newGroup() *values.JSONNode { return literal(`{"type": "object", "additionalProperties": true}`) }

func withoutBOM(text []byte) []byte { return bytes.TrimPrefix(text, []byte("\ufeff")) }

// isSameSchema reports whether two schemas are valid, and differ at most in order and format.
func isSameSchema(a, b []byte) bool {
	first, err := values.ParseJSON(withoutBOM(a))
	if err != nil {
		return false
	}
	second, err := values.ParseJSON(withoutBOM(b))
	return err == nil && isAnyOf(first, second)
}

// editSchema creates or reformats values.schema.json only if edit changes it.
func (w *wrapper) editSchema(edit func(root *values.JSONNode)) error {
	text := withoutBOM(w.files[schemaFile])
	if len(bytes.TrimSpace(text)) == 0 {
		text = []byte(`{"type": "object"}`)
	}
	if _, err := inputs.Describe(text); err != nil {
		return fault.New(fault.Chart, "the wrapper's %s; nothing was written", err)
	}
	root, err := values.ParseJSON(text)
	if err != nil || !root.Is(values.JSONObject) {
		return fault.New(fault.Chart, "the wrapper's %s is not a JSON object; nothing was written", schemaFile)
	}
	before := encodeJSON(root)
	edit(root)
	after := encodeJSON(root)
	if bytes.Equal(before, after) {
		return nil
	}
	var out bytes.Buffer
	if err := json.Indent(&out, after, "", "  "); err != nil {
		return err
	}
	w.files[schemaFile] = append(out.Bytes(), '\n')
	return nil
}

// encodeJSON keeps the order of keys, which is the order of the prompts.
func encodeJSON(node *values.JSONNode) []byte {
	var parts [][]byte
	switch node.Kind {
	case values.JSONObject:
		for _, key := range node.Keys {
			name := encodeJSON(&values.JSONNode{Kind: values.JSONString, Text: key})
			parts = append(parts, fmt.Appendf(nil, "%s:%s", name, encodeJSON(node.Fields[key])))
		}
		return fmt.Appendf(nil, "{%s}", bytes.Join(parts, []byte(",")))
	case values.JSONArray:
		for _, item := range node.Items {
			parts = append(parts, encodeJSON(item))
		}
		return fmt.Appendf(nil, "[%s]", bytes.Join(parts, []byte(",")))
	default:
		text, _ := json.Marshal(node.Raw()) // a scalar that was parsed from JSON
		return text
	}
}
