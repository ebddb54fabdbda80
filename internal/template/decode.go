package template

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation"
	kjson "sigs.k8s.io/json"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
)

// DecodeFile parses the objects in a YAML, JSON or JSON Lines file and expands lists, as kubectl does.
func DecodeFile(name string, data []byte) (manifest.Set, error) {
	docs, err := documents(data)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	var set manifest.Set
	for i, doc := range docs {
		for _, tree := range expandList(doc) {
			o := manifest.Object{Source: name, Tree: tree}
			if err := checkMetadata(o); err != nil {
				return nil, fmt.Errorf("%s: document %d: %w", name, i+1, err)
			}
			set = append(set, o)
		}
	}
	return set, nil
}

// documents parses YAML documents or a stream of JSON objects.
func documents(data []byte) ([]any, error) {
	docs, yamlErr := values.Documents(data)
	if yamlErr == nil {
		return docs, nil
	}
	data, err := values.ToUTF8(data)
	if err != nil {
		return nil, err
	}
	for stream := json.NewDecoder(bytes.NewReader(data)); ; {
		next := bytes.TrimSpace(data[stream.InputOffset():])
		var raw json.RawMessage
		switch {
		case len(next) == 0 && len(docs) > 0:
			return docs, nil
		case !bytes.HasPrefix(next, []byte("{")):
			return nil, yamlErr
		case stream.Decode(&raw) != nil && len(docs) == 0:
			return nil, yamlErr
		case raw == nil: // the decoder's error can quote a Secret
			return nil, fmt.Errorf("document %d is not valid JSON", len(docs)+1)
		}
		parsed, err := values.Documents(raw)
		if err != nil {
			return nil, fmt.Errorf("document %d: %w", len(docs)+1, err)
		}
		docs = append(docs, parsed...)
	}
}

// expandList returns the items of a list, or else the document itself. The items of a typed list, such as a
// NamespaceList, may omit their apiVersion and kind.
func expandList(doc any) (objects []map[string]any) {
	tree, _ := doc.(map[string]any)
	itemKind, namedList := strings.CutSuffix(toText(tree["kind"]), "List")
	field, hasItems := tree["items"]
	items, isSlice := field.([]any)
	if !namedList || !hasItems || (field != nil && !isSlice) {
		return []map[string]any{tree}
	}
	for _, item := range items {
		if o, ok := item.(map[string]any); ok && o["kind"] == nil && o["apiVersion"] == nil {
			o["apiVersion"], o["kind"] = tree["apiVersion"], itemKind
		}
		objects = append(objects, expandList(item)...)
	}
	return objects
}

// Resources are the Templates and TemplateInstances among a set of objects.
type Resources struct {
	Templates map[types.NamespacedName]*templatesv1.Template
	Instances []*templatesv1.TemplateInstance
}

// FindResources decodes the Templates and TemplateInstances in set. Unknown fields are errors.
func FindResources(set manifest.Set) (Resources, error) {
	found := Resources{Templates: map[types.NamespacedName]*templatesv1.Template{}}
	for _, o := range set {
		var err error
		switch id := o.QualifiedID(); {
		case id.GVK() == templateKind:
			t := new(templatesv1.Template)
			if err = decodeStrict(o, t); err == nil {
				err = validateSpec(t.Spec)
			}
			found.Templates[types.NamespacedName{Namespace: id.Namespace, Name: id.Name}] = t
		case id.GVK() == instanceKind:
			instance := new(templatesv1.TemplateInstance)
			err = decodeStrict(o, instance)
			found.Instances = append(found.Instances, instance)
		case id.GVK().Group == templatesv1.GroupVersion.Group:
			err = fmt.Errorf("expected a Template or TemplateInstance of %s", templatesv1.GroupVersion)
		}
		if err != nil {
			return Resources{}, fmt.Errorf("%s: %s: %w", o.Source, o.ID(), err)
		}
	}
	return found, nil
}

func decodeStrict(o manifest.Object, into metav1.Object) error {
	unknown, err := kjson.UnmarshalStrict([]byte(toText(o.Tree)), into)
	var mismatch *json.UnmarshalTypeError
	switch {
	case errors.As(err, &mismatch):
		return fmt.Errorf("%s has the wrong type: found %s, expected %s", mismatch.Field, mismatch.Value, mismatch.Type.Kind())
	case err != nil:
		return err
	case len(unknown) > 0:
		return unknown[0]
	case len(validation.IsDNS1123Subdomain(into.GetName())) > 0:
		return errors.New("metadata.name must be at most 253 lowercase letters, digits, '-' and '.'")
	}
	return nil
}
