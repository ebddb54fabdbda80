package docs_test

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/yaml"
)

// kubectl expands a category before it looks for a kind, so kubectl delete would select every kind in the category.
func TestCategories_HideNoKind(t *testing.T) {
	var all []apiextensionsv1.CustomResourceDefinitionNames
	var categories []string
	for _, text := range readAll(t, "../deploy/crds/*.yaml", "../deploy/crds/*/*.yaml") {
		var crd apiextensionsv1.CustomResourceDefinition
		if err := yaml.Unmarshal([]byte(text), &crd); err != nil {
			t.Fatal(err)
		}
		all = append(all, crd.Spec.Names)
		categories = append(categories, crd.Spec.Names.Categories...)
	}
	for _, names := range all {
		if slices.Contains(categories, names.Plural) || slices.Contains(categories, names.Singular) {
			t.Errorf("a category has the name of the kind %s", names.Kind)
		}
	}
}

func readAll(t *testing.T, patterns ...string) (texts []string) {
	t.Helper()
	for _, pattern := range patterns {
		files, err := filepath.Glob(pattern)
		if err != nil || len(files) == 0 {
			t.Fatalf("%s matches no files: %v", pattern, err)
		}
		for _, file := range files {
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			texts = append(texts, string(text))
		}
	}
	return texts
}
