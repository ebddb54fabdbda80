package values

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"strconv"
	"strings"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/manifest"
)

// maxDepth limits recursion over untrusted trees.
const maxDepth = 200

// Decode parses a single YAML or JSON values document. Empty input is an empty object, and integers are int64.
// Errors report the line and the cause, never a value.
func Decode(data []byte) (map[string]any, error) { return decode(data, false) }

// DecodeFile is like Decode, but merges multiple documents in order, as Helm 4 does.
func DecodeFile(data []byte) (map[string]any, error) { return decode(data, true) }

// Documents parses any YAML or JSON file that a user supplies. Errors report the line and the cause, never a value.
func Documents(data []byte) ([]any, error) {
	data, err := ToYAML(data)
	if err != nil {
		return nil, err
	}
	docs, err := manifest.Decode(data)
	if err != nil {
		manifest.Locate(err)
		malformed := fault.New(fault.Malformed, "%s%s%s", err, manifest.SyntaxCause(data), pasteError(data)).WithCause(err)
		if decodeErr, ok := errors.AsType[*manifest.DecodeError](err); ok {
			malformed.Position.Line = decodeErr.Line
		}
		return nil, malformed
	}
	return docs, nil
}

// AsWritten returns the tree of a valid values file with the text of each unquoted scalar, and nil for any other scalar.
func AsWritten(data []byte) map[string]any {
	out := map[string]any{}
	for _, doc := range DocumentsAsWritten(data) {
		tree, _ := doc.(map[string]any)
		Overlay(out, tree)
	}
	return out
}

// DocumentsAsWritten is like AsWritten, for any file that Documents accepts.
func DocumentsAsWritten(data []byte) []any {
	data, _ = ToYAML(data)
	docs, _ := manifest.DecodeAsWritten(data)
	return docs
}

// DecodeJSON parses one JSON value, with the types that Normalize returns.
func DecodeJSON(data []byte) (any, error) {
	dec := json.NewDecoder(bytes.NewReader(data))
	dec.UseNumber()
	var v any
	if dec.Decode(&v) != nil { // the error may quote a value
		return nil, fault.New(fault.Malformed, "not valid JSON")
	}
	return Normalize(v)
}

func decode(data []byte, multiple bool) (map[string]any, error) {
	docs, err := Documents(data)
	if err != nil {
		return nil, err
	}
	if len(docs) > 1 && !multiple {
		return nil, fault.New(fault.Malformed, "expected one document, found %d", len(docs))
	}
	out := map[string]any{}
	for _, doc := range docs {
		tree, ok := doc.(map[string]any)
		if !ok {
			text, _ := ToUTF8(data) // Documents has accepted it
			return nil, fault.New(fault.Malformed, "not an object%s", pasteError(text)).
				WithHint("values must be a mapping, such as key: value")
		}
		Overlay(out, tree)
	}
	return out, nil
}

var jsonString = lazy.Regexp(`"(?:[^"\\]|\\.)*"(\s*:)?`)

// ToYAML converts YAML or JSON to UTF-8 YAML with the same line numbers. JSON needs rewriting because the YAML
// parser rejects some of it: \/, surrogate pairs, leading tabs and long keys.
func ToYAML(data []byte) ([]byte, error) {
	data, err := ToUTF8(data)
	if err != nil || !json.Valid(data) {
		return data, err
	}
	data = bytes.ReplaceAll(data, []byte("\t"), []byte(" "))
	return jsonString().ReplaceAllFunc(data, func(match []byte) []byte {
		var s string
		end := bytes.LastIndexByte(match, '"') + 1
		_ = json.Unmarshal(match[:end], &s) // validated above
		if end < len(match) {
			return fmt.Appendf(nil, "? %+q%s ", s, match[end:])
		}
		return strconv.AppendQuoteToASCII(nil, s)
	}), nil
}

// pasteError points out a common copy-and-paste mistake in a document that failed to decode.
func pasteError(data []byte) string {
	for i, line := range strings.Split(string(data), "\n") {
		switch line = strings.TrimLeft(line, " \t"); {
		case strings.HasPrefix(line, "```"):
			return fmt.Sprintf(" (line %d is a Markdown code fence)", i+1)
		case strings.HasPrefix(line, "//"):
			return fmt.Sprintf(" (line %d starts with //, but comments start with #)", i+1)
		case strings.HasPrefix(line, "\u00a0"), strings.Contains(line, ":\u00a0"):
			return fmt.Sprintf(" (line %d has a no-break space)", i+1)
		}
	}
	return ""
}

// Normalize returns a copy of a tree that contains only map[string]any, []any, string, bool, int64, float64 and nil.
// Whole numbers become int64, so that 10737418240 renders as written. Non-JSON values are an error.
func Normalize(v any) (any, error) {
	return normalize(v, nil)
}

func normalize(v any, at []string) (any, error) {
	if len(at) > maxDepth {
		return nil, fault.New(fault.Invalid, "values are nested deeper than %d levels", maxDepth)
	}

	switch v := v.(type) {
	case nil, string, bool, int64:
		return v, nil
	case map[string]any:
		out := make(map[string]any, len(v))
		for key, item := range v {
			n, err := normalize(item, append(at, key))
			if err != nil {
				return nil, err
			}
			out[key] = n
		}
		return out, nil
	case []any:
		out := make([]any, len(v))
		for i, item := range v {
			n, err := normalize(item, append(at, strconv.Itoa(i)))
			if err != nil {
				return nil, err
			}
			out[i] = n
		}
		return out, nil
	case json.Number:
		if i, err := v.Int64(); err == nil {
			return i, nil
		}
		f, err := v.Float64()
		if err != nil {
			return nil, notJSON(at, "number is out of range for JSON")
		}
		return normalizeFloat(f, at)
	case float64:
		return normalizeFloat(v, at)
	case float32:
		return normalizeFloat(float64(v), at)
	case int:
		return int64(v), nil
	case int32:
		return int64(v), nil
	case uint32:
		return int64(v), nil
	case uint64:
		if v > math.MaxInt64 {
			return float64(v), nil
		}
		return int64(v), nil
	default:
		return nil, notJSON(at, fmt.Sprintf("%T is not a JSON value", v))
	}
}

// maxExact is the limit up to which float64 represents every integer.
const maxExact = 1 << 53

func normalizeFloat(f float64, at []string) (any, error) {
	if math.IsNaN(f) || math.IsInf(f, 0) {
		return nil, notJSON(at, "number is out of range for JSON")
	}
	if f == math.Trunc(f) && math.Abs(f) <= maxExact {
		return int64(f), nil
	}
	return f, nil
}

func notJSON(at []string, what string) error {
	if len(at) == 0 {
		return fault.New(fault.Invalid, "%s", what)
	}
	return fault.New(fault.Invalid, "%q: %s", JoinPath(at), what)
}
