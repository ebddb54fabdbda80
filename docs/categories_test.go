package docs_test

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/yaml"
)

// kubectl expands a category before it looks for a kind, so a category hides a kind's name. The plural must stay usable,
// and the manual must use it.
func TestCategories_HiddenKindsAreDocumented(t *testing.T) {
	var all []apiextensionsv1.CustomResourceDefinitionNames
	var categories []string
	for _, text := range readAll(t, "../deploy/crds/*.yaml", "../deploy/crds/*/*.yaml") {
		var crd apiextensionsv1.CustomResourceDefinition
		if err := yaml.Unmarshal([]byte(text), &crd); err != nil {
			t.Fatal(err)
		}
		all, categories = append(all, crd.Spec.Names), append(categories, crd.Spec.Names.Categories...)
	}
	manual := strings.Join(readAll(t, "*/*.md", "../README.md"), "\n")
	for _, names := range all {
		if slices.Contains(categories, names.Plural) {
			t.Errorf("a category hides the plural %s", names.Plural)
		}
		if !slices.Contains(categories, names.Singular) {
			continue
		}
		if !strings.Contains(manual, "kubectl get "+names.Plural) {
			t.Errorf("a category hides %s, but the manual does not show kubectl get %s", names.Singular, names.Plural)
		}
		if hidden := regexp.MustCompile(`kubectl (get|describe|edit|patch|delete) ` + names.Singular + `( [a-zA-Z]|/)`).FindString(manual); hidden != "" {
			t.Errorf("%q in the manual selects the category; use %s", hidden, names.Plural)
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
