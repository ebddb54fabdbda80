package lenient

import (
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kjson "k8s.io/apimachinery/pkg/util/json"

	"zaentrum.io/zae/api/v1alpha1"
)

// envelope is a resource whose spec and status have not been decoded.
type envelope struct {
	metav1.TypeMeta `json:",inline"`
	Metadata        metav1.ObjectMeta `json:"metadata"`
	Spec            json.RawMessage   `json:"spec"`
	Status          json.RawMessage   `json:"status"`
}

// DecodeAddon decodes an addon and numbers its revisions. It fails only if the JSON or the metadata is malformed.
func DecodeAddon(data []byte, into *v1alpha1.ZaentrumAddon) error {
	return (*addon)(into).UnmarshalJSON(data)
}

func (a *addon) UnmarshalJSON(data []byte) error {
	*a = addon{}
	if kjson.Unmarshal(data, (*v1alpha1.ZaentrumAddon)(a)) != nil {
		var e envelope
		if err := kjson.Unmarshal(data, &e); err != nil {
			return err
		}
		*a = addon{TypeMeta: e.TypeMeta, ObjectMeta: e.Metadata}
		if a.SpecError = decodeFields("spec", e.Spec, &a.Spec); a.SpecError != "" {
			a.Spec = v1alpha1.ZaentrumAddonSpec{ValuesFrom: a.Spec.ValuesFrom} // the referenced Secrets and services are still in use
		}
		a.StatusError = decodeFields("status", e.Status, &a.Status)
	}
	v1alpha1.NumberRevisions(a.Status.History)
	return nil
}

func (z *platform) UnmarshalJSON(data []byte) error {
	*z = platform{}
	if kjson.Unmarshal(data, (*v1alpha1.Zaentrum)(z)) == nil {
		return nil
	}
	var e envelope
	if err := kjson.Unmarshal(data, &e); err != nil {
		return err
	}
	*z = platform{TypeMeta: e.TypeMeta, ObjectMeta: e.Metadata, SpecError: decodeFields("spec", e.Spec, &v1alpha1.ZaentrumSpec{})}
	return nil
}

func (l *addonList) UnmarshalJSON(data []byte) (err error) {
	l.ListMeta, l.Items, err = decodeList(data, func(a addon) v1alpha1.ZaentrumAddon { return v1alpha1.ZaentrumAddon(a) })
	return err
}

func (l *platformList) UnmarshalJSON(data []byte) (err error) {
	l.ListMeta, l.Items, err = decodeList(data, func(z platform) v1alpha1.Zaentrum { return v1alpha1.Zaentrum(z) })
	return err
}

func decodeList[T, Public any](data []byte, convert func(T) Public) (metav1.ListMeta, []Public, error) {
	var list struct {
		Metadata metav1.ListMeta `json:"metadata"`
		Items    []T             `json:"items"`
	}
	err := kjson.Unmarshal(data, &list)
	items := make([]Public, len(list.Items))
	for i, item := range list.Items {
		items[i] = convert(item)
	}
	return list.Metadata, items, err
}

// decodeFields decodes the well-formed fields of an object. It returns a message that names the malformed fields
// without quoting their values, or "" if there are none.
func decodeFields[T any](name string, data []byte, into *T) string {
	var fields map[string]json.RawMessage
	if len(data) > 0 && json.Unmarshal(data, &fields) != nil {
		return "cannot decode " + name + ": not an object"
	}
	var malformed []string
	for _, key := range slices.Sorted(maps.Keys(fields)) {
		field, err := json.Marshal(map[string]json.RawMessage{key: fields[key]})
		// Try a scratch value first, because a failed decode leaves a partial result.
		if errors.Join(err, kjson.Unmarshal(field, new(T))) != nil || kjson.Unmarshal(field, into) != nil {
			malformed = append(malformed, name+"."+key)
		}
	}
	if len(malformed) == 0 {
		return ""
	}
	return "cannot decode " + strings.Join(malformed, ", ") + ": unexpected type or format"
}
