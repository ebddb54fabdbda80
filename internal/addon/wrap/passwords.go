package wrap

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/render/random"
	"zaentrum.io/zae/internal/values"
)

var passwordName = lazy.Regexp(`(?i)(password|passwd|(^|[._-])pass)(\.value)?$`)

// findPasswords returns the value that sets each generated password, as far as the chart has one.
func (s *search) findPasswords(ctx context.Context, kept []random.Field) (map[random.Field][]string, error) {
	found := map[random.Field][]string{}
	for _, path := range s.activePaths() {
		if len(found) == len(kept) {
			break
		}
		isUnset := isEmpty(values.At[any](s.defaults, path...)) && !isSet(s.chart.Defaults, path) && !isSet(s.samples, path)
		isPassword := passwordName().MatchString(withinChart(path)) && isSecret(path)
		if !isUnset || !isPassword {
			continue
		}
		fields, err := s.fieldsSetBy(ctx, path, kept)
		if err != nil {
			return nil, err
		}
		for _, field := range fields {
			if found[field] == nil {
				found[field] = path
			}
		}
	}
	return found, nil
}

// fieldsSetBy returns the random fields that contain a value once it is set, and then are no longer random.
func (s *search) fieldsSetBy(ctx context.Context, path []string, kept []random.Field) ([]random.Field, error) {
	first, err := s.probe(ctx, path, probeHost)
	if err != nil {
		return nil, err
	}
	texts := random.Fields(first.Objects)
	fields := slices.DeleteFunc(slices.Clone(kept), func(f random.Field) bool { return !strings.Contains(texts[f], probeHost) })
	if len(fields) == 0 {
		return nil, nil
	}
	second, err := s.probe(ctx, path, probeHost)
	if err != nil {
		return nil, err
	}
	again := random.Fields(second.Objects)
	return slices.DeleteFunc(fields, func(f random.Field) bool { return again[f] != texts[f] }), nil
}

// isDatabasePassword reports whether a value belongs to a database, at which no user signs in.
func isDatabasePassword(path []string) bool {
	return connectionKey(path) != "" || slices.ContainsFunc(path[1:], databaseImage().MatchString)
}

// declarePasswords makes optional inputs of the generated passwords, so that the form offers them.
func (w *wrapper) declarePasswords(s *search, kept []random.Field) error {
	return w.editSchema(func(root *values.JSONNode) {
		for _, field := range kept {
			path := s.passwords[field]
			if path == nil || isDatabasePassword(path) {
				continue
			}
			node := root
			for _, key := range parent(path) {
				node = group(node, key)
			}
			value, hasDefault := values.Get(s.defaults, path)
			setDerivedInput(propertiesOf(node), last(path), passwordInput(hasDefault && value == nil))
		}
	})
}

func passwordInput(nullable bool) *values.JSONNode {
	const input = `{"type": %s, "writeOnly": true, "description": "Generated if empty. Set it before the first start, or read it from its Secret."}`
	if nullable {
		return literal(input, `["string", "null"]`)
	}
	return literal(input, `"string"`)
}

// removePasswordInputs removes the inputs that declarePasswords wrote, and the groups that held nothing else.
func removePasswordInputs(object *values.JSONNode) {
	properties := object.Field("properties")
	if !properties.Is(values.JSONObject) {
		return
	}
	emptyGroup := newGroup()
	emptyGroup.Set("properties", literal("{}"))
	for _, key := range slices.Clone(properties.Keys) {
		input := properties.Field(key)
		if isAnyOf(input, emptyGroup) {
			continue // it held no password
		}
		removePasswordInputs(input)
		if isAnyOf(input, passwordInput(false), passwordInput(true), emptyGroup) {
			properties.Keys = slices.DeleteFunc(properties.Keys, func(other string) bool { return other == key })
			delete(properties.Fields, key)
		}
	}
}

// checkGenerated returns an open line for each kept field that may be a user's password, and the names of the other
// fields. It omits those that a bound value replaces.
func (s *search) checkGenerated(kept []random.Field, bound []string) (items []Item, keys []string) {
	for _, field := range kept {
		path := s.passwords[field]
		if slices.Contains(bound, values.JoinPath(path)) {
			continue
		}
		switch {
		case path != nil && !isDatabasePassword(path):
			items = append(items, describePassword(field, "To choose it, install with --set-secret "+values.JoinPath(path)))
		case path == nil && passwordName().MatchString(field.Key):
			items = append(items, describePassword(field, "No value was found to choose it"))
		default:
			keys = append(keys, field.String())
		}
	}
	return items, keys
}

func describePassword(field random.Field, choice string) Item {
	item := todo(topicKeys, "zae generates a password in %s, which you may need to sign in. %s", field, choice)
	isSafeInShell := len(validation.IsDNS1123Subdomain(field.Name)) == 0 && len(validation.IsConfigMapKey(field.Key)) == 0
	if !isSafeInShell {
		return item
	}
	item.Text += ". To read it after the install, in zae's namespace:"
	get := fmt.Sprintf("kubectl get %s %s -n %s", strings.ToLower(field.Kind), field.Name, values.DefaultPlatform().Namespace)
	item.Command = get + " -o yaml"
	if field.Kind == "Secret" {
		item.Command = fmt.Sprintf("%s -o jsonpath='{.data.%s}' | base64 -d", get, strings.ReplaceAll(field.Key, ".", `\.`))
	}
	return item
}
