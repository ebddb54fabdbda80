package wrap

import (
	"fmt"
	"reflect"
	"slices"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/values"
)

// setting is a value that zae sets in the wrapper's values.yaml.
type setting struct {
	Path  []string `yaml:"path,flow"`
	Value any      `yaml:"value"`
	// reason is the value's comment.
	reason string
}

func (s setting) String() string {
	if s.Value == nil {
		return values.JoinPath(s.Path) + "=null"
	}
	return fmt.Sprintf("%s=%v", values.JoinPath(s.Path), s.Value)
}

func (s setting) isIn(tree map[string]any) bool {
	value, found := values.Get(tree, s.Path)
	return found && reflect.DeepEqual(value, s.Value)
}

// withSettings returns a copy of a tree, which may be nil, with the settings applied.
func withSettings(tree map[string]any, settings []setting) map[string]any {
	tree = values.CloneTree(tree)
	for _, s := range settings {
		values.Set(tree, s.Path, s.Value)
	}
	return tree
}

// withoutSettings returns a copy of a tree that lacks the settings.
func withoutSettings(tree map[string]any, settings []setting) map[string]any {
	tree = values.CloneTree(tree)
	for _, s := range settings {
		values.Delete(tree, s.Path)
	}
	return tree
}

// except returns the settings that are not among the others.
func except(settings, others []setting) []setting {
	tree := withSettings(nil, others)
	return slices.DeleteFunc(slices.Clone(settings), func(s setting) bool { return s.isIn(tree) })
}

func (f files) values() (map[string]any, error) {
	tree, err := values.Decode(f[valuesFile])
	if err != nil {
		return nil, fault.New(fault.Chart, "the wrapper's %s is invalid: %s; nothing was written", valuesFile, err)
	}
	return tree, nil
}

// editValues replaces settings in values.yaml, and keeps the author's values and comments.
func (w *wrapper) editValues(before, after []setting) error {
	dropped := except(before, after)
	added := except(after, before)
	if len(dropped)+len(added) == 0 {
		return nil
	}

	current, err := w.files.values()
	if err != nil {
		return err
	}

	document, root, err := w.files.parseMapping(valuesFile)
	if err != nil {
		return err
	}

	for _, s := range dropped {
		deleteField(root, s.Path...)
	}

	for _, s := range added {
		node := ensureField(root, s.Path...)
		if err := node.Encode(s.Value); err != nil {
			return err
		}
		node.LineComment = s.reason
	}

	w.files[valuesFile], err = encode(document)
	if err != nil {
		return err
	}

	want := withSettings(withoutSettings(current, dropped), added)
	if got, err := w.files.values(); err == nil && reflect.DeepEqual(got, want) {
		return nil
	}

	w.notes = append(w.notes, valuesFile+" was rewritten without its anchors and comments, because a derived value is inside an anchor or alias")
	w.files[valuesFile], err = encode(want)
	return err
}
