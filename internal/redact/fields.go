package redact

import "reflect"

// Edit rewrites a string.
type Edit func(string) string

// Exception is asked about each value by the name of its type, and about each field as Type.Field. It returns the Edit for
// the strings in that value: the one that it was passed, another, or nil to leave them as they are.
type Exception func(name string, value reflect.Value, edit Edit) Edit

// Fields applies edit to every string in what v points to, and clears the values that it cannot search. So a new field
// is covered unless except names it.
func Fields(v any, edit Edit, except Exception) { except.rewrite(reflect.ValueOf(v), edit) }

func (except Exception) rewrite(v reflect.Value, edit Edit) {
	if edit == nil || !v.IsValid() || v.IsZero() {
		return
	}
	if edit = except(v.Type().Name(), v, edit); edit == nil {
		return
	}

	switch v.Kind() {
	case reflect.String:
		v.SetString(edit(v.String()))
	case reflect.Pointer:
		except.rewrite(v.Elem(), edit)
	case reflect.Struct:
		for i := range v.NumField() {
			if field := v.Type().Field(i); field.IsExported() {
				except.rewrite(v.Field(i), except(v.Type().Name()+"."+field.Name, v.Field(i), edit))
			}
		}
	case reflect.Slice, reflect.Array:
		if v.Type().Elem().Kind() == reflect.Uint8 {
			v.SetZero()
		}
		for i := range v.Len() {
			except.rewrite(v.Index(i), edit)
		}
	case reflect.Map:
		edited := reflect.MakeMapWithSize(v.Type(), v.Len())
		for key, value := range v.Seq2() {
			edited.SetMapIndex(except.rewritten(key, edit), except.rewritten(value, edit))
		}
		v.Set(edited)
	case reflect.Interface:
		v.SetZero()
	}
}

// rewritten is rewrite for a value that cannot be set.
func (except Exception) rewritten(v reflect.Value, edit Edit) reflect.Value {
	out := reflect.New(v.Type()).Elem()
	out.Set(v)
	except.rewrite(out, edit)
	return out
}
