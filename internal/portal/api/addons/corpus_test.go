package addons

import (
	"bytes"
	"encoding/json"
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/runtime"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/values"
	schema "zaentrum.io/zae/internal/values/inputs"
)

// corpusDir holds schemas shared with the settings page's tests. Each has an input (addon.json) and the resulting API
// response (api.json), which those tests consume.
const corpusDir = "../../../../web/corpus"

var update = flag.Bool("update", false, "regenerate web/corpus/*/api.json")

// corpusAddon is the content of addon.json: chart defaults and user-supplied values.
type corpusAddon struct {
	Chart      map[string]any               `json:"chart"`
	Values     json.RawMessage              `json:"values"`
	SecretRefs map[string]apitype.SecretRef `json:"secretRefs"`
}

func TestDocument_Corpus(t *testing.T) {
	t.Parallel()
	dirs, err := filepath.Glob(filepath.Join(corpusDir, "*", "schema.json"))
	if err != nil || len(dirs) < 20 {
		t.Fatalf("%d schemas, %v", len(dirs), err)
	}
	for _, file := range dirs {
		dir := filepath.Dir(file)
		t.Run(filepath.Base(dir), func(t *testing.T) {
			t.Parallel()
			golden := filepath.Join(dir, "api.json")
			got := corpusResponse(t, dir)
			if *update {
				if err := os.WriteFile(golden, got, 0o600); err != nil {
					t.Fatal(err)
				}
			}
			want, err := os.ReadFile(golden)
			if err != nil {
				t.Fatal(err)
			}
			if d := cmp.Diff(string(want), string(got)); d != "" {
				t.Errorf("%s is out of date (go test ./internal/portal/api/addons -run TestDocument_Corpus -update):\n%s", golden, d)
			}
		})
	}
}

// corpusResponse returns the part of the API response that the page's form uses.
func corpusResponse(t *testing.T, dir string) []byte {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(dir, "schema.json"))
	if err != nil {
		t.Fatal(err)
	}
	s, err := schema.Parse(text)
	if err != nil {
		t.Fatal(err)
	}
	about, err := os.ReadFile(filepath.Join(dir, "addon.json"))
	if err != nil {
		t.Fatal(err)
	}
	var in corpusAddon
	d := json.NewDecoder(bytes.NewReader(about))
	d.DisallowUnknownFields()
	d.UseNumber()
	if err := d.Decode(&in); err != nil {
		t.Fatal(err)
	}
	a := &v1alpha1.ZaentrumAddon{}
	a.Name, a.Generation, a.Status.ObservedGeneration = "example", 1, 1
	a.Spec.Chart, a.Spec.Suspend = v1alpha1.ChartSource{Ref: "oci://registry.example.org/example", Version: "1.0.0"}, true
	supplied := map[string]any{}
	if in.Values != nil {
		a.Spec.Values = &runtime.RawExtension{Raw: in.Values}
		supplied = cluster.Values(a)
	}
	for path, ref := range in.SecretRefs {
		a.Spec.ValuesFrom = append(a.Spec.ValuesFrom, v1alpha1.ValuesSource{Kind: "Secret", Name: ref.Name, ValuesKey: ref.Key, TargetPath: path})
		values.Set(supplied, strings.Split(path, "."), "given")
	}
	defaults, err := values.Normalize(in.Chart)
	if err != nil {
		t.Fatal(err)
	}
	tree, _ := defaults.(map[string]any)
	a.Status.Plan = &v1alpha1.Plan{
		ValuesSchema: string(schema.WithoutSecretDefaults(text)),
		Inputs:       s.States(tree, func(path []string) (any, bool) { return values.Get(supplied, path) }),
	}
	answer, err := Document(a, Registration{})
	if err != nil {
		t.Fatal(err)
	}
	part := struct {
		Values     map[string]any               `json:"values"`
		Inputs     []apitype.Input              `json:"inputs,omitzero"`
		Groups     []schema.Group               `json:"groups,omitzero"`
		SecretKeys []string                     `json:"secretKeys"`
		SecretRefs map[string]apitype.SecretRef `json:"secretRefs"`
	}{answer.Values, answer.Inputs, answer.Groups, answer.SecretKeys, answer.SecretRefs}
	var out bytes.Buffer
	e := json.NewEncoder(&out)
	e.SetEscapeHTML(false)
	e.SetIndent("", "  ")
	if err := e.Encode(part); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}
