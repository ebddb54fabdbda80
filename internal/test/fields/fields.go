// Package fields populates values by reflection, for tests that must cover every field of a type.
package fields

import (
	"reflect"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Fill populates every field of v, setting each string to text.
func Fill(v reflect.Value, text string) {
	switch v.Kind() {
	case reflect.String:
		v.SetString(text)
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		Fill(v.Elem(), text)
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		Fill(v.Index(0), text)
	case reflect.Map:
		key, value := reflect.New(v.Type().Key()).Elem(), reflect.New(v.Type().Elem()).Elem()
		Fill(key, text)
		Fill(value, text)
		v.Set(reflect.MakeMap(v.Type()))
		v.SetMapIndex(key, value)
	case reflect.Struct:
		if v.Type() == reflect.TypeFor[metav1.Time]() {
			return
		}
		for _, field := range v.Fields() {
			Fill(field, text)
		}
	}
}

// ChangeEach changes one field of *target after the other, calls check with its path, such as Route.Mode, and restores
// the field. otherValues holds the changes that cannot be derived from a field's type, by path.
func ChangeEach(t *testing.T, target any, otherValues map[string]any, check func(path string)) {
	var visit func(path string, v reflect.Value)
	visit = func(path string, v reflect.Value) {
		change := func(other any) {
			before := v.Interface()
			v.Set(reflect.ValueOf(other).Convert(v.Type()))
			check(path)
			v.Set(reflect.ValueOf(before))
		}
		switch {
		case otherValues[path] != nil:
			change(otherValues[path])
		case v.Kind() == reflect.String:
			change(v.String() + "x")
		case v.Kind() == reflect.Bool:
			change(!v.Bool())
		case v.Type() == reflect.TypeFor[[]string]():
			change([]string{"/other"})
		case v.Kind() == reflect.Pointer && !v.IsNil():
			visit(path, v.Elem())
		case v.Kind() == reflect.Slice && v.Len() > 0:
			visit(path, v.Index(0))
		case v.Kind() == reflect.Struct:
			for field, value := range v.Fields() {
				visit(strings.TrimPrefix(path+"."+field.Name, "."), value)
			}
		default:
			t.Errorf("%s: set it in the test's fixture, or add it to otherValues", path)
		}
	}
	visit("", reflect.ValueOf(target))
}
