package compare_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/compare"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

const (
	item     = "[]" // a list item in a path
	template = "spec.template."
)

// leaves returns the path of every scalar in a Kubernetes type. Each object also gets a field that Kubernetes might add.
func leaves(t reflect.Type, path []string) (all [][]string) {
	below := func(key string) []string { return append(slices.Clone(path), key) }
	switch {
	case reflect.PointerTo(t).Implements(reflect.TypeFor[json.Marshaler]()): // quantities, times and ports
		return [][]string{path}
	case t.Kind() == reflect.Pointer:
		return leaves(t.Elem(), path)
	case t.Kind() == reflect.Slice && t.Elem().Kind() != reflect.Uint8:
		return leaves(t.Elem(), below(item))
	case t.Kind() == reflect.Map:
		for _, key := range []string{"any", "app.kubernetes.io/version", "checksum/config"} {
			all = append(all, leaves(t.Elem(), below(key))...)
		}
		return all
	case t.Kind() != reflect.Struct:
		return [][]string{path}
	}
	for field := range t.Fields() {
		if name, _, _ := strings.Cut(field.Tag.Get("json"), ","); name == "" {
			all = append(all, leaves(field.Type, path)...)
		} else {
			all = append(all, leaves(field.Type, below(name))...)
		}
	}
	return append(all, below("futureField"))
}

// with returns a copy of tree in which path has a value. A nil value only creates the parents.
func with(tree any, path []string, value any) any {
	switch {
	case len(path) == 0:
		return value
	case path[0] == item && len(path) == 1 && value == nil:
		return nil
	case path[0] == item:
		var first any
		if list, _ := tree.([]any); len(list) > 0 {
			first = list[0]
		}
		return []any{with(first, path[1:], value)}
	}
	object, _ := tree.(map[string]any)
	out := map[string]any{path[0]: with(object[path[0]], path[1:], value)}
	for key, child := range object {
		if key != path[0] {
			out[key] = child
		}
	}
	return out
}

func version(number string, objects ...any) *compare.Version {
	v := &compare.Version{Chart: v1alpha1.PlanChart{Name: "notes", Version: number, Digest: number}, Objects: manifest.Set{}}
	for _, tree := range objects {
		v.Objects = append(v.Objects, manifest.Object{Tree: tree.(map[string]any)})
	}
	return v
}

func decode(t *testing.T, text string) map[string]any {
	t.Helper()
	tree, err := values.Decode([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return tree
}

// Each field is added, removed and changed in turn, with random values and with values that look like an ordinary update.
func TestPlan_EveryFieldIsHeldOrListed(t *testing.T) {
	t.Parallel()
	const pod = `spec: {template: {spec: {containers: [{name: app}], initContainers: [{name: init}]}}}`
	random := rand.New(rand.NewPCG(46, 1))
	hex := func() string { return fmt.Sprintf("a%015x", random.Uint64()>>4) }
	for kind, tc := range map[string]struct {
		goType any
		rest   string
	}{
		"Deployment": {appsv1.Deployment{}, pod}, "Job": {batchv1.Job{}, pod}, "PersistentVolumeClaim": {goType: corev1.PersistentVolumeClaim{}},
		"Service": {goType: corev1.Service{}}, "Secret": {goType: corev1.Secret{}}, "ConfigMap": {goType: corev1.ConfigMap{}}, "ServiceAccount": {goType: corev1.ServiceAccount{}},
	} {
		base := decode(t, "apiVersion: v1\nkind: "+kind+"\nmetadata: {name: notes}\n"+tc.rest)
		paths := leaves(reflect.TypeOf(tc.goType), nil)
		if tc.rest == pod && len(paths) < 1000 {
			t.Errorf("%s has only %d fields", kind, len(paths))
		}
		for _, path := range paths {
			for sample, pair := range map[string][2]any{
				"text": {"x" + hex(), "y" + hex()}, "number": {2 + random.Int64N(9), 20 + random.Int64N(9)}, "boolean": {true, false},
				"added": {nil, "x" + hex()}, "removed": {"x" + hex(), nil},
				"version": {"1.0.0", "1.0.1"}, "hash": {hex(), hex()}, "tag": {"acme/notes:1", "acme/notes:2"},
			} {
				field := strings.Join(path, ".")
				got := compare.Plan(version("1.0.0", with(base, path, pair[0])), version("1.0.1", with(base, path, pair[1])))
				want := listed(kind, field, sample)
				if got.Harmless != (want != "") || len(got.Differences) == 0 || (got.Harmless && got.Differences[0].ID != want) {
					t.Errorf("%s %s from %v to %v: got %+v, want the harmless ID %q", kind, field, pair[0], pair[1], got, want)
				}
			}
		}
	}
}

// listed restates the list of harmless changes. It returns "" for a change that must be held.
func listed(kind, field, sample string) string {
	isImage := field == template+"spec.containers.[].image" || field == template+"spec.initContainers.[].image"
	isLabel := strings.HasPrefix(strings.TrimPrefix(field, template), "metadata.labels.")
	isAnnotation := strings.HasPrefix(strings.TrimPrefix(field, template), "metadata.annotations.")
	switch {
	case isImage && sample == "tag":
		return compare.ImageTag
	case isLabel && strings.HasSuffix(field, "/version"), (isLabel || isAnnotation) && sample == "version":
		return compare.VersionLabel
	case isAnnotation && strings.HasSuffix(field, "checksum/config") && sample == "hash":
		return compare.ChecksumAnnotation
	case kind == "Job" && field == "metadata.name":
		return compare.JobRenamed // no sample has a part that is neither a version nor a hash
	}
	return ""
}

// Each field of an input changes in turn. A field that is added to inputs.Input fails the test until it is classified here.
func TestPlan_EverySchemaFieldIsHeldOrListed(t *testing.T) {
	t.Parallel()
	const text, number = `"type": "string"`, `"type": "integer"`
	input := func(keywords string) string { return `"properties": {"a": {` + keywords + `}}` }
	add := func(base, keyword string) [2]string { return [2]string{input(base), input(base + ", " + keyword)} }
	group := func(keywords string) string { return `"properties": {"g": {` + keywords + `}}` }
	limit := fmt.Sprint(1 + rand.New(rand.NewPCG(46, 2)).IntN(99))
	cases := map[string]struct {
		schemas [2]string
		held    bool
	}{
		"Path":             {[2]string{input(text), `"properties": {"b": {}}`}, true},
		"Group":            {[2]string{input(text), group(input(text))}, true},
		"Unaddressable":    {[2]string{group(input(text)), `"properties": {"g.a": {` + text + `}}`}, true},
		"Keys":             {[2]string{group(input(text)), `"properties": {"g.a": {` + text + `}}`}, true},
		"Secret":           {add(text, `"writeOnly": true`), true},
		"HoldsSecrets":     {add(`"type": "array"`, `"items": {"writeOnly": true}`), true},
		"Generate":         {add(text+`, "writeOnly": true`, `"x-zaentrum-generate": "random-hex-32"`), true},
		"Service":          {add(text+`, "writeOnly": true`, `"x-zaentrum-service": "postgres"`), true},
		"ServiceSettings":  {add(text+`, "writeOnly": true, "x-zaentrum-service": "postgres"`, `"x-zaentrum-postgres": {"extensions": ["vector"]}`), true},
		"Required":         {[2]string{input(text), input(text) + `, "required": ["a"]`}, true},
		"RequiredInGroup":  {schemas: [2]string{group(input(text)), group(input(text) + `, "required": ["a"]`)}},
		"RequiredWhen":     {schemas: [2]string{`"properties": {"a": {}, "b": {}}`, `"properties": {"a": {}, "b": {}}, "if": {"required": ["b"], "properties": {"b": {"const": true}}}, "then": {"required": ["a"]}`}},
		"Conditional":      {schemas: [2]string{input(text), `"anyOf": [{` + input(text) + `}]`}},
		"Type":             {schemas: [2]string{input(text), input(number)}},
		"ListOf":           {schemas: add(`"type": "array"`, `"items": {`+text+`}`)},
		"MapOf":            {schemas: add(`"type": "object"`, `"additionalProperties": {`+text+`}`)},
		"Title":            {schemas: add(text, `"title": "A"`)},
		"Description":      {schemas: add(text, `"description": "A"`)},
		"Default":          {schemas: add(text, `"default": "a"`)},
		"Enum":             {schemas: add(text, `"enum": ["a", "b"]`)},
		"Examples":         {schemas: add(text, `"examples": ["a"]`)},
		"Format":           {schemas: add(text, `"format": "email"`)},
		"Pattern":          {schemas: add(text, `"pattern": "^a"`)},
		"MinLength":        {schemas: add(text, `"minLength": `+limit)},
		"MaxLength":        {schemas: add(text, `"maxLength": `+limit)},
		"Minimum":          {schemas: add(number, `"minimum": `+limit)},
		"Maximum":          {schemas: add(number, `"maximum": `+limit)},
		"ExclusiveMinimum": {schemas: add(number, `"exclusiveMinimum": `+limit)},
		"ExclusiveMaximum": {schemas: add(number, `"exclusiveMaximum": `+limit)},
		"MultipleOf":       {schemas: add(number, `"multipleOf": `+limit)},
	}
	for field := range reflect.TypeFor[inputs.Input]().Fields() {
		tc, found := cases[field.Name]
		if !found {
			t.Errorf("no case changes %s", field.Name)
			continue
		}
		versions := []*compare.Version{version("1.0.0"), version("1.0.1")}
		var seen []any
		for i, v := range versions {
			var err error
			if v.Schema, err = inputs.Parse([]byte("{" + tc.schemas[i] + "}")); err != nil {
				t.Fatalf("%s: %v", field.Name, err)
			}
			v.States = v.Schema.States(nil, func([]string) (any, bool) { return nil, false })
			seen = append(seen, reflect.ValueOf(v.Schema.Inputs()[0]).FieldByIndex(field.Index).Interface())
		}
		if reflect.DeepEqual(seen[0], seen[1]) {
			t.Errorf("the case for %s does not change it", field.Name)
		}
		if got := compare.Plan(versions[0], versions[1]); got.Harmless == tc.held || len(got.Differences) == 0 {
			t.Errorf("%s: got %+v, want held to be %t", field.Name, got, tc.held)
		}
	}
}
