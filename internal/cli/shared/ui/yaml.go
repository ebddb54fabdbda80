package ui

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"

	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/fault"
)

// YAML encodes JSON values with sorted keys and escaped control characters. YAML 1.1 and 1.2 read the result
// identically.
func YAML(tree any) (string, error) {
	n, err := yamlNode(tree)
	if err != nil {
		return "", err
	}
	var out bytes.Buffer
	enc := yaml.NewEncoder(&out)
	enc.SetIndent(2)
	if err := enc.Encode(n); err != nil {
		return "", fault.New(fault.Internal, "cannot encode output as YAML").WithCause(err)
	}
	return EscapeControls(out.String()), nil
}

// plainWord matches strings that need no quotes, except for reservedWords.
var plainWord = lazy.Regexp(`^[A-Za-z_/]([A-Za-z0-9_./:@-]*[A-Za-z0-9_/])?$`)

// reservedWords are booleans or null in some YAML versions.
var reservedWords = []string{"y", "n", "yes", "no", "on", "off", "true", "false", "null"}

func yamlNode(v any) (*yaml.Node, error) {
	switch v := v.(type) {
	case nil:
		return scalar("!!null", "null"), nil
	case bool:
		return scalar("!!bool", strconv.FormatBool(v)), nil
	case int64:
		return scalar("!!int", strconv.FormatInt(v, 10)), nil
	case float64:
		text, err := json.Marshal(v)
		if err != nil {
			return nil, fault.New(fault.Internal, "cannot encode a number as YAML").WithCause(err)
		}
		return scalar("!!float", string(text)), nil
	case json.Number:
		return scalar("", v.String()), nil
	case string:
		return yamlString(v), nil
	case []any:
		n := &yaml.Node{Kind: yaml.SequenceNode, Tag: "!!seq"}
		for _, item := range v {
			child, err := yamlNode(item)
			if err != nil {
				return nil, err
			}
			n.Content = append(n.Content, child)
		}
		return n, nil
	case map[string]any:
		n := &yaml.Node{Kind: yaml.MappingNode, Tag: "!!map"}
		for _, key := range slices.Sorted(maps.Keys(v)) {
			child, err := yamlNode(v[key])
			if err != nil {
				return nil, err
			}
			n.Content = append(n.Content, yamlKey(key), child)
		}
		return n, nil
	default:
		return nil, fault.New(fault.Internal, "cannot encode %T as YAML", v)
	}
}

func scalar(tag, text string) *yaml.Node {
	return &yaml.Node{Kind: yaml.ScalarNode, Tag: tag, Value: text}
}

// yamlString chooses plain, literal block or double-quoted style. Only the last can escape every character.
func yamlString(text string) *yaml.Node {
	n := scalar("!!str", text)
	hasControls := strings.ContainsFunc(text, func(r rune) bool { return r != '\n' && display.IsControl(r) })
	switch {
	case !hasControls && strings.Contains(strings.TrimRight(text, "\n"), "\n") && !strings.HasPrefix(text, " ") && !strings.HasPrefix(text, "\n"):
		n.Style = yaml.LiteralStyle
	case plainWord().MatchString(text) && !slices.Contains(reservedWords, strings.ToLower(text)):
	default:
		n.Style = yaml.DoubleQuotedStyle
	}
	return n
}

func yamlKey(text string) *yaml.Node {
	n := yamlString(text)
	if n.Style == yaml.LiteralStyle {
		n.Style = yaml.DoubleQuotedStyle
	}
	return n
}
