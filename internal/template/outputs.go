package template

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/kube/manifest"
)

// Size limits that keep a status far below etcd's object size limit, in bytes.
const (
	maxOutputValue = 1 << 10
	maxOutputs     = 128 << 10
)

// Outputs reads the declared outputs from live objects and counts the values omitted for size. Objects without the
// field are skipped, and several matches are joined with spaces, as in kubectl. params may be nil.
func Outputs(defs []templatesv1.Output, live manifest.Set, params *Parameters) (outputs map[string]map[string]string, omitted int, err error) {
	if len(defs) == 0 {
		return nil, 0, nil
	}

	live = slices.Clone(live)
	slices.SortFunc(live, func(a, b manifest.Object) int { return manifest.CompareIDs(a.QualifiedID(), b.QualifiedID()) })
	outputs = map[string]map[string]string{}
	for _, def := range defs {
		path, err := outputPath(def)
		if err != nil {
			return nil, 0, err
		}

		kind := schema.FromAPIVersionAndKind(def.APIVersion, def.Kind).GroupKind()
		byObject, budget := map[string]string{}, maxOutputs/len(defs)
		for _, o := range live {
			id := o.QualifiedID()
			if id.GVK().GroupKind() != kind {
				continue
			}

			found, _ := path.find(o.Tree) // an unexpected type in a live object must not fail the instance
			if len(found) == 0 {
				continue
			}

			text := outputText(found, params)
			if budget -= len(id.Key()) + len(text); budget < 0 {
				omitted++
				continue
			}

			byObject[id.Key()] = text
		}

		outputs[def.Name] = byObject
	}

	return outputs, omitted, nil
}

func outputText(found []any, params *Parameters) string {
	texts := make([]string, len(found))
	for i, v := range found {
		texts[i] = toText(v)
	}
	return display.Truncate(params.Redact(strings.Join(texts, " ")), maxOutputValue)
}

// outputPath validates an output and parses its path.
func outputPath(def templatesv1.Output) (*fieldPath, error) {
	gvk := schema.FromAPIVersionAndKind(def.APIVersion, def.Kind)
	if def.Name == "" || gvk.Version == "" || gvk.Kind == "" {
		return nil, fmt.Errorf("output %q needs name, apiVersion and kind", def.Name)
	}
	if gvk.GroupKind() == secretKind.GroupKind() {
		return nil, fmt.Errorf("output %q: outputs cannot read Secrets", def.Name)
	}
	path, err := parsePath(def.JSONPath)
	if err != nil {
		return nil, fmt.Errorf("output %q: %w", def.Name, err)
	}
	return path, nil
}
