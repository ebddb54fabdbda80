package values

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
)

// From is the content of one valuesFrom entry.
type From struct {
	// TargetPath, if not empty, is the dotted path to set to Text.
	TargetPath string
	// Text is the raw, unparsed content of the key.
	Text string
	// Document is the parsed content, used when TargetPath is empty.
	Document map[string]any
	// Secret marks Text or Document as coming from a Secret. It is then sensitive even if the schema does not mark it
	// as a secret.
	Secret bool
	// Identifier marks a secret Text that only names something, such as a bound database. A chart may render it anywhere.
	Identifier bool
}

// Layers are the sources of an addon's values, in increasing precedence.
type Layers struct {
	// Defaults are the chart's values.yaml.
	Defaults map[string]any
	// Generated are generated values by dotted path.
	Generated map[string]string
	// Spec is spec.values.
	Spec map[string]any
	// From are the spec.valuesFrom entries in order.
	From []From
	// Platform is the block under the key zaentrum.
	Platform map[string]any
	// Subcharts are the top-level keys that hold subchart values. A null under one of them is kept, because it may
	// delete one of the subchart's own defaults.
	Subcharts []string
}

// Merged returns the values to render the chart with, as a deep copy. Invalid target paths and generated paths are
// skipped, so callers must validate them first. A generated value is used only where the user set nothing.
func (l Layers) Merged() map[string]any {
	user := l.userValues()
	for _, dotted := range slices.Sorted(maps.Keys(l.Generated)) {
		path, err := ParsePath(dotted)
		if err == nil && isUnset(user, path) {
			Set(user, path, l.Generated[dotted])
		}
	}
	merged := merge(l.Defaults, user, l.Subcharts, true)
	delete(merged, v1alpha1.PlatformKey)
	if l.Platform != nil {
		merged[v1alpha1.PlatformKey] = CloneTree(l.Platform)
	}
	if secret := l.Generated[ClientSecretPath]; secret != "" && l.Platform[OIDCKey] != nil {
		Set(merged, strings.Split(ClientSecretPath, "."), secret)
	}
	return merged
}

// IsSet reports whether Spec or From sets the path, or replaces one of its parents with a non-object. Null and the
// empty string count as unset.
func (l Layers) IsSet(path string) bool {
	keys, err := ParsePath(path)
	return err == nil && !isUnset(l.userValues(), keys)
}

// Lookup returns a function that reads a path from the merged Spec and From, including nulls.
func (l Layers) Lookup() func(path []string) (any, bool) {
	user := l.userValues()
	return func(path []string) (any, bool) { return Get(user, path) }
}

// userValues merges Spec and From into a new tree, keeping nulls.
func (l Layers) userValues() map[string]any {
	out := CloneTree(l.Spec)
	for _, f := range l.From {
		if f.TargetPath == "" {
			Overlay(out, f.Document)
			continue
		}
		if path, err := ParsePath(f.TargetPath); err == nil {
			Set(out, path, f.Text)
		}
	}
	return out
}

// isUnset reports whether the path can be set without overwriting a value.
func isUnset(tree map[string]any, path []string) bool {
	for _, key := range path[:len(path)-1] {
		v, ok := tree[key]
		if !ok || empty(v) {
			return true
		}
		if tree, ok = v.(map[string]any); !ok {
			return false
		}
	}
	return empty(tree[path[len(path)-1]])
}

func empty(v any) bool { return v == nil || v == "" }

// Checksum returns the hex SHA-256 of the values as JSON with sorted keys, or "" if they cannot be encoded.
//
// The result must not change between releases, because a new checksum restarts an addon's pods. JSON replaces each byte that
// is not valid UTF-8 with U+FFFD, so two binary values that differ only in such bytes have the same checksum.
func Checksum(merged map[string]any) string {
	text, err := json.Marshal(merged)
	if err != nil {
		return ""
	}
	sum := sha256.Sum256(text)
	return hex.EncodeToString(sum[:])
}
