// Package crdschema compares the schemas of CustomResourceDefinitions.
package crdschema

import (
	"maps"
	"slices"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/utils/ptr"
)

// Of returns the schema of a version of a CRD, or nil.
func Of(crd *apiextensionsv1.CustomResourceDefinition, version string) *apiextensionsv1.JSONSchemaProps {
	for _, v := range crd.Spec.Versions {
		if v.Name == version && v.Schema != nil {
			return v.Schema.OpenAPIV3Schema
		}
	}
	return nil
}

// Dropped returns the versions and fields, such as v1.spec.size, that from declares and that Kubernetes prunes after an
// update to the other CRD. It omits the fields inside one that is dropped.
func Dropped(from, to *apiextensionsv1.CustomResourceDefinition) []string {
	var dropped []string
	for _, version := range from.Spec.Versions {
		updated := Of(to, version.Name)
		if updated == nil {
			dropped = append(dropped, version.Name)
			continue
		}
		dropped = append(dropped, droppedUnder(version.Name, Of(from, version.Name), updated)...)
	}
	return dropped
}

func droppedUnder(path string, from, to *apiextensionsv1.JSONSchemaProps) []string {
	if from == nil {
		return nil
	}
	var dropped []string
	keepsUnknown := ptr.Deref(to.XPreserveUnknownFields, false)
	compare := func(path string, before, after *apiextensionsv1.JSONSchemaProps) {
		if after != nil {
			dropped = append(dropped, droppedUnder(path, before, after)...)
		} else if !keepsUnknown {
			dropped = append(dropped, path)
		}
	}
	if elements := elementsOf(from); elements != nil {
		compare(path+"[*]", elements, elementsOf(to))
	}
	for _, name := range slices.Sorted(maps.Keys(from.Properties)) {
		compare(path+"."+name, propertyOf(from, name), propertyOf(to, name))
	}
	return dropped
}

// elementsOf returns the schema of a list's items or a map's values, or nil.
func elementsOf(schema *apiextensionsv1.JSONSchemaProps) *apiextensionsv1.JSONSchemaProps {
	if schema.Items != nil {
		return schema.Items.Schema
	}
	return valuesOf(schema)
}

// propertyOf returns the schema of an object's field or of a map's key, or nil.
func propertyOf(schema *apiextensionsv1.JSONSchemaProps, name string) *apiextensionsv1.JSONSchemaProps {
	if property, declared := schema.Properties[name]; declared {
		return &property
	}
	return valuesOf(schema)
}

func valuesOf(schema *apiextensionsv1.JSONSchemaProps) *apiextensionsv1.JSONSchemaProps {
	if schema.AdditionalProperties == nil {
		return nil
	}
	if schema.AdditionalProperties.Schema == nil { // true keeps each key, but no field inside its value
		return &apiextensionsv1.JSONSchemaProps{}
	}
	return schema.AdditionalProperties.Schema
}
