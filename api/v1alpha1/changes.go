package v1alpha1

import (
	"encoding/json"
	"strings"
)

const imageArrow = " → "

// Empty reports whether there are no changes.
func (c Changes) Empty() bool {
	return len(c.Added)+len(c.Removed)+len(c.Images)+len(c.Adopted)+len(c.Modified) == 0
}

// PlatformChanges is Changes as the platform's own operator and API encode it.
//
// +kubebuilder:object:generate=false
type PlatformChanges struct {
	Added    []string         `json:"added,omitempty"`
	Removed  []string         `json:"removed,omitempty"`
	Images   []string         `json:"images,omitempty"`
	Adopted  []ObjectRef      `json:"adopted,omitempty"`
	Modified []ModifiedObject `json:"modified,omitempty"`
}

// Platform converts the changes to the platform's format, which has no container names.
func (c Changes) Platform() PlatformChanges {
	image := func(i ImageChange) string { return i.Kind + "/" + i.Name + ": " + i.From + imageArrow + i.To }
	return PlatformChanges{
		Added:    mapSlice(c.Added, ObjectRef.String),
		Removed:  mapSlice(c.Removed, ObjectRef.String),
		Images:   mapSlice(c.Images, image),
		Adopted:  c.Adopted,
		Modified: c.Modified,
	}
}

// UnmarshalJSON accepts both zae's format and the platform's.
func (c *Changes) UnmarshalJSON(data []byte) error {
	var raw struct {
		Added    []stringOr[ObjectRef]   `json:"added"`
		Removed  []stringOr[ObjectRef]   `json:"removed"`
		Images   []stringOr[ImageChange] `json:"images"`
		Adopted  []ObjectRef             `json:"adopted"`
		Modified []ModifiedObject        `json:"modified"`
	}
	if err := json.Unmarshal(data, &raw); err != nil {
		return err
	}
	*c = Changes{
		Added:    parseEach(raw.Added, parseObjectRef),
		Removed:  parseEach(raw.Removed, parseObjectRef),
		Images:   parseEach(raw.Images, parseImageChange),
		Adopted:  raw.Adopted,
		Modified: raw.Modified,
	}
	return nil
}

func parseObjectRef(s string) ObjectRef {
	kind, name, _ := strings.Cut(s, "/")
	return ObjectRef{Kind: kind, Name: name}
}

func parseImageChange(s string) ImageChange {
	object, images, _ := strings.Cut(s, ": ")
	from, to, _ := strings.Cut(images, imageArrow)
	ref := parseObjectRef(object)
	return ImageChange{Kind: ref.Kind, Name: ref.Name, From: from, To: to}
}

// stringOr is a JSON string or a T.
type stringOr[T any] struct {
	text  *string
	value T
}

func (s *stringOr[T]) UnmarshalJSON(data []byte) error {
	if data[0] == '"' {
		return json.Unmarshal(data, &s.text)
	}
	return json.Unmarshal(data, &s.value)
}

func parseEach[T any](items []stringOr[T], parse func(string) T) []T {
	return mapSlice(items, func(s stringOr[T]) T {
		if s.text != nil {
			return parse(*s.text)
		}
		return s.value
	})
}

func mapSlice[T, U any](items []T, convert func(T) U) (out []U) {
	for _, item := range items {
		out = append(out, convert(item))
	}
	return out
}
