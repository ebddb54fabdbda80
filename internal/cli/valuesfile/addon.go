package valuesfile

import (
	"maps"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/cli/valueflags"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/inputs"
	"zaentrum.io/zae/internal/values"
)

// CheckNoSecrets refuses to write an addon's plain values into a file when a secret input is among them.
func CheckNoSecrets(doc *apitype.AddonChart) error {
	found := valueflags.PlainSecrets(doc)
	if len(found) == 0 {
		return nil
	}
	f := fault.New(fault.Invalid, "%s is among the plain values, and is a secret input: it does not belong into a file", found[0])
	tree, err := valueflags.Normalize(doc.Values)
	if err != nil {
		return f
	}
	switch gone := RemoveSecret(tree, found[0]); gone {
	case "":
		return f
	case found[0]:
		return f.WithHint("%s", ui.CommandLine("zae addon values", doc.Name, "--unset", gone, "--set-secret", gone))
	default:
		return f.WithHint("%s", ui.CommandLine("zae addon values", doc.Name, "--unset", gone))
	}
}

// ForAddon is the file with an addon's plain values: what is set as it is, and in comments what else the chart asks
// for. Nothing that is set is left out. The first line ends with more.
func ForAddon(doc *apitype.AddonChart, tree map[string]any, more string) (string, error) {
	state := map[string]v1alpha1.InputState{}
	var list []inputs.Input
	for _, in := range doc.Inputs {
		list = append(list, in.Input)
		state[in.Path] = in.State
	}
	if list == nil { // an older instance, or a chart without a schema
		list = valueflags.PlannedSchema(doc).Inputs()
	}
	set := func(in inputs.Input) bool {
		_, there := values.Get(tree, strings.Split(in.Path, "."))
		return there
	}
	s := &Skeleton{
		Enabled:  set,
		Required: func(in inputs.Input) bool { return state[in.Path] == v1alpha1.InputMissing },
		Value: func(in inputs.Input) any {
			if v, there := values.Get(tree, strings.Split(in.Path, ".")); there {
				return v
			}
			return suggested(in)
		},
	}
	s.Comment(0, "The plain values of "+strings.Join(ui.NonEmpty(doc.Name, doc.Chart.Version), " ")+"."+more)
	s.Comment(0, `A line behind "# " is not set, and shows what the chart suggests, or a value of the kind. "## " explains.`)
	root := &Node{}
	s.AddInputs(root, list)
	root.addValues(tree)
	if err := s.Write(root, 0); err != nil {
		return "", err
	}
	return s.Out.String(), nil
}

// addValues puts what is set and is no input's below a root.
func (b *Node) addValues(tree map[string]any) {
	for _, key := range slices.Sorted(maps.Keys(tree)) {
		v := tree[key]
		kid := b.child(key)
		switch below, isObject := v.(map[string]any); {
		case kid.input != nil: // it is shown as the input's
		case isObject && len(kid.children) > 0:
			kid.addValues(below)
		default: // also where there are inputs below, and what is set stands in their way
			kid.extra = &v
		}
	}
}

// suggested is a value that an input may have.
func suggested(in inputs.Input) any {
	switch {
	case in.Default != nil:
		return in.Default
	case len(in.Enum) > 0:
		return in.Enum[0]
	case in.Type == inputs.TypeString:
		return ""
	case in.Type == inputs.TypeInteger, in.Type == inputs.TypeNumber:
		return int64(0)
	case in.Type == inputs.TypeBoolean:
		return false
	default:
		return nil
	}
}

// RemoveSecret takes a secret out of plain values by its path, as a schema tells it, and is the path of what went: where no path leads
// to the secret, as into a list, that is what is around it, and where none leads even there it is empty, and all went.
func RemoveSecret(tree map[string]any, path string) string {
	for at := path; at != ""; at = at[:max(strings.LastIndexAny(at, ".["), 0)] {
		if values.Delete(tree, strings.Split(at, ".")) {
			return at
		}
	}
	clear(tree)
	return ""
}
