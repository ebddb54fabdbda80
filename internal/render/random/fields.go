package random

import (
	"cmp"
	"encoding/base64"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
)

// argumentSeparator joins the arguments of a container, which cannot contain it, into one field.
const argumentSeparator = "\x00"

var apiVersions = map[string]string{"Secret": "v1", "ConfigMap": "v1", "Deployment": "apps/v1", "Job": "batch/v1"}

// Field is a string that a container reads. Key is a key of a Secret or ConfigMap. In a workload, it is
// CONTAINER.env.NAME, CONTAINER.args or CONTAINER.command.
type Field struct{ Kind, Name, Key string }

func (f Field) String() string {
	if f.Name == "" {
		return display.Name(f.Key) + " in a " + f.Kind + " with a random name"
	}
	return f.Kind + "/" + display.Name(f.Name) + " " + display.Name(f.Key)
}

// Object identifies the object that has the field.
func (f Field) Object() manifest.ID {
	return manifest.ID{APIVersion: apiVersions[f.Kind], Kind: f.Kind, Name: f.Name}
}

// Fields returns the decoded fields of objects.
func Fields(objects manifest.Set) map[Field]string {
	fields := map[Field]string{}
	editFields(objects, func(f Field, value string) string {
		fields[f] = value
		return value
	})
	return fields
}

// PodChecksums returns the annotations of pod templates that contain a digest. Key is the annotation's.
func PodChecksums(workloads manifest.Set) map[Field]string {
	checksums := map[Field]string{}
	for _, o := range workloads {
		for key, value := range podAnnotations(o) {
			if text, _ := value.(string); fullDigestPattern().MatchString(text) {
				checksums[Field{o.ID().Kind, o.ID().Name, key}] = text
			}
		}
	}
	return checksums
}

func podAnnotations(o manifest.Object) map[string]any {
	tree, _ := values.Get(o.Tree, []string{"spec", "template", "metadata", "annotations"})
	annotations, _ := tree.(map[string]any)
	return annotations
}

type editor func(key, value string) string

// editFields replaces each decoded field. It writes only the values that change.
func editFields(objects manifest.Set, edit func(Field, string) string) {
	for _, o := range objects {
		id := o.ID()
		editKey := func(key, value string) string { return edit(Field{id.Kind, id.Name, key}, value) }
		switch id.Kind {
		case "Secret":
			editMap(o.Tree["data"], inBase64(editKey))
			editMap(o.Tree["stringData"], editKey) // last, because it takes precedence
		case "ConfigMap":
			editMap(o.Tree["binaryData"], inBase64(editKey))
			editMap(o.Tree["data"], editKey)
		case "Deployment", "Job":
			for _, list := range []string{"initContainers", "containers"} {
				containers, _ := values.Get(o.Tree, []string{"spec", "template", "spec", list})
				for _, container := range itemsOf[map[string]any](containers) {
					editContainer(container, editKey)
				}
			}
		}
	}
}

func inBase64(edit editor) editor {
	return func(key, text string) string {
		decoded, err := base64.StdEncoding.DecodeString(text)
		if err != nil {
			return text // the plan is refused
		}
		if edited := edit(key, string(decoded)); edited != string(decoded) {
			return base64.StdEncoding.EncodeToString([]byte(edited))
		}
		return text
	}
}

func editMap(tree any, edit editor) {
	data, _ := tree.(map[string]any)
	for key, value := range data {
		text, _ := value.(string)
		if edited := edit(key, text); edited != text {
			data[key] = edited
		}
	}
}

func editContainer(container map[string]any, edit editor) {
	prefix := fmt.Sprint(container["name"], ".")
	for _, variable := range itemsOf[map[string]any](container["env"]) {
		text, isLiteral := variable["value"].(string)
		if !isLiteral {
			continue
		}
		if edited := edit(fmt.Sprint(prefix, "env.", variable["name"]), text); edited != text {
			variable["value"] = edited
		}
	}
	for _, list := range []string{"command", "args"} {
		text := strings.Join(itemsOf[string](container[list]), argumentSeparator)
		if text == "" {
			continue
		}
		if edited := edit(prefix+list, text); edited != text {
			var arguments []any
			for argument := range strings.SplitSeq(edited, argumentSeparator) {
				arguments = append(arguments, argument)
			}
			container[list] = arguments
		}
	}
}

func itemsOf[T any](tree any) (items []T) {
	list, _ := tree.([]any)
	for _, item := range list {
		if typed, ok := item.(T); ok {
			items = append(items, typed)
		}
	}
	return items
}

// publicPart returns an object without Secret data.
func publicPart(o manifest.Object) map[string]any {
	tree := maps.Clone(o.Tree)
	if o.ID().Kind == "Secret" {
		delete(tree, "data")
		delete(tree, "stringData")
	}
	return tree
}

// publicStrings returns the keys and strings outside Secret data.
func publicStrings(objects manifest.Set) sets.Set[string] {
	found := sets.New[string]()
	for _, o := range objects {
		for key, value := range values.All(publicPart(o)) {
			text, _ := value.(string)
			found.Insert(key, text)
		}
	}
	return found
}

// sortedFields puts the fields of Secrets first.
func sortedFields[V any](m map[Field]V) []Field {
	return slices.SortedFunc(maps.Keys(m), func(a, b Field) int {
		return cmp.Or(cmp.Compare(b.Kind, a.Kind), cmp.Compare(a.Name, b.Name), cmp.Compare(a.Key, b.Key))
	})
}
