package addons

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/validation"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/values"
)

const (
	maxSecretInputs = 64
	maxInputPath    = 250
	maxValuesDepth  = 100
)

// inputPath matches paths that are also valid Secret keys.
var inputPath = lazy.Regexp(`^[-._a-zA-Z0-9]+$`)

// secretChanges holds one request's changes to an addon's secret inputs.
type secretChanges struct {
	addon string
	set   map[string]string // values for the new Secret, by path
	refs  map[string]apitype.SecretRef
	clear []string
}

// newSecretChanges validates a request's secret inputs. Errors never quote a value, or a malformed path, which could be
// a misplaced value.
func newSecretChanges(addon string, set map[string]string, refs map[string]apitype.SecretRef, clear []string) (secretChanges, error) {
	in := secretChanges{addon: addon, set: set, refs: map[string]apitype.SecretRef{}, clear: clear}
	seen := map[string]string{}
	check := func(field, path string) error {
		if err := checkPath(field, path); err != nil {
			return err
		}
		if other, ok := seen[path]; ok {
			if other == field {
				return httpx.Invalid("%s lists %s twice", field, path)
			}
			return httpx.Invalid("%s is in both %s and %s", path, other, field).WithHint("list each path only once")
		}
		seen[path] = field
		return nil
	}

	for _, path := range slices.Sorted(maps.Keys(set)) {
		if err := check("secretValues", path); err != nil {
			return in, err
		}
		if set[path] == "" {
			return in, httpx.Invalid("secretValues: %s is empty", path).
				WithHint("to remove it, list it in clearSecrets")
		}
		// An unpaired surrogate decodes to U+FFFD, which would corrupt the secret.
		if strings.ContainsRune(set[path], utf8.RuneError) {
			return in, httpx.Invalid("secretValues: %s is not valid Unicode", path)
		}
	}

	for _, path := range slices.Sorted(maps.Keys(refs)) {
		if err := check("secretRefs", path); err != nil {
			return in, err
		}
		ref := refs[path]
		ref.Key = cmp.Or(ref.Key, path)
		if err := checkRef(addon, path, ref); err != nil {
			return in, err
		}
		in.refs[path] = ref
	}

	for _, path := range clear {
		if err := check("clearSecrets", path); err != nil {
			return in, err
		}
	}

	if len(set)+len(refs) > maxSecretInputs {
		return in, tooManySecrets()
	}
	return in, nil
}

func tooManySecrets() error {
	return httpx.Invalid("an addon can have at most %d secret inputs", maxSecretInputs)
}

func checkPath(field, path string) error {
	if len(path) > maxInputPath {
		return httpx.Invalid("%s: a path is longer than %d characters", field, maxInputPath)
	}
	if !inputPath().MatchString(path) {
		return httpx.Invalid("%s: a path may only contain letters, digits, '-', '_' and '.'", field)
	}
	segments, err := values.ParsePath(path)
	if err != nil {
		return httpx.Invalid("%s: path %s has an empty segment", field, path)
	}
	if segments[0] == v1alpha1.PlatformKey {
		return httpx.Invalid("%s: %s is reserved: only the operator sets values under %s", field, path, v1alpha1.PlatformKey)
	}
	return nil
}

func checkRef(addon, path string, ref apitype.SecretRef) error {
	prefix := v1alpha1.ValuesObjectPrefix(addon)
	if len(validation.IsDNS1123Subdomain(ref.Name)) > 0 || !strings.HasPrefix(ref.Name, prefix) || ref.Name == prefix {
		return httpx.Invalid("secretRefs: the Secret for %s does not belong to the addon", path).
			WithHint("its name must start with %s and it must have the label %s: %s", prefix, v1alpha1.LabelAddon, addon)
	}
	if len(validation.IsConfigMapKey(ref.Key)) > 0 {
		return httpx.Invalid("secretRefs: the key for %s is not a valid Secret key", path)
	}
	return nil
}

// apply returns the new valuesFrom. Existing and replaced entries keep their position, and new ones are appended in
// path order. secret is the name of the new Secret.
func (in secretChanges) apply(old []v1alpha1.ValuesSource, secret string) ([]v1alpha1.ValuesSource, error) {
	desired := map[string]v1alpha1.ValuesSource{}
	for path := range in.set {
		desired[path] = secretSource(secret, path, path)
	}

	for path, ref := range in.refs {
		desired[path] = secretSource(ref.Name, ref.Key, path)
	}

	for _, path := range in.clear {
		if !slices.ContainsFunc(old, func(v v1alpha1.ValuesSource) bool { return v.IsSecretInput() && v.TargetPath == path }) {
			return nil, httpx.Invalid("clearSecrets: %s is not set", path).
				WithHint("see secretKeys for the secret inputs that are set")
		}
	}

	// The last entry for a path wins, so that is the position to keep.
	last := map[string]int{}
	for i, v := range old {
		last[v.TargetPath] = i
	}

	var updated []v1alpha1.ValuesSource
	for i, v := range old {
		replacement, replaced := desired[v.TargetPath]
		cleared := v.IsSecretInput() && slices.Contains(in.clear, v.TargetPath)
		switch {
		case v.TargetPath == "":
			updated = append(updated, v)
		case replaced && last[v.TargetPath] == i:
			updated = append(updated, replacement)
		case !replaced && !cleared:
			updated = append(updated, v)
		}
	}

	for _, path := range slices.Sorted(maps.Keys(desired)) {
		if _, exists := last[path]; !exists {
			updated = append(updated, desired[path])
		}
	}

	keys := cluster.SecretKeys(updated)
	if len(desired) > 0 && len(keys) > maxSecretInputs {
		return nil, tooManySecrets()
	}

	for _, path := range slices.Sorted(maps.Keys(desired)) {
		if outer, inner := nested(keys, path); outer != "" {
			return nil, httpx.Invalid("secret input %s is nested inside secret input %s", inner, outer).
				WithHint("clear %s or omit %s", outer, inner)
		}
	}
	return updated, nil
}

// nested finds an ancestor or descendant of path in paths. Secrets are strings, so only one of the two could apply.
func nested(paths []string, path string) (outer, inner string) {
	for _, other := range paths {
		switch {
		case strings.HasPrefix(path, other+"."):
			return other, path
		case strings.HasPrefix(other, path+"."):
			return path, other
		}
	}
	return "", ""
}

func secretSource(secret, key, path string) v1alpha1.ValuesSource {
	return v1alpha1.ValuesSource{Kind: v1alpha1.ValuesFromSecret, Name: secret, ValuesKey: key, TargetPath: path}
}

// secret returns an unnamed Secret holding only this request's values.
func (in secretChanges) secret(namespace string) *corev1.Secret {
	data := make(map[string][]byte, len(in.set))
	for path, value := range in.set {
		data[path] = []byte(value)
	}
	return &corev1.Secret{
		Namespace: namespace, Labels: map[string]string{v1alpha1.LabelAddon: in.addon},
		Type: corev1.SecretTypeOpaque,
		Data: data,
	}
}

// checkValues validates plain values and encodes them for spec.values.
func checkValues(tree map[string]any) (*runtime.RawExtension, error) {
	if _, ok := tree[v1alpha1.PlatformKey]; ok {
		return nil, httpx.Invalid("values: the top-level key %s is reserved for the operator", v1alpha1.PlatformKey)
	}
	if len(tree) == 0 {
		return nil, nil
	}
	if depth(tree) > maxValuesDepth {
		return nil, httpx.Invalid("values are nested deeper than %d levels", maxValuesDepth)
	}
	raw, err := json.Marshal(tree)
	if err != nil {
		return nil, httpx.Invalid("values cannot be encoded as JSON")
	}
	return &runtime.RawExtension{Raw: raw}, nil
}

func depth(v any) (deepest int) {
	switch v := v.(type) {
	case map[string]any:
		for _, item := range v {
			deepest = max(deepest, depth(item))
		}
	case []any:
		for _, item := range v {
			deepest = max(deepest, depth(item))
		}
	default:
		return 0
	}
	return deepest + 1
}
