package template

import (
	"encoding/json"
	"maps"
	"slices"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
)

// maxInstanceBytes is etcd's default request limit, less a margin for the fields that statusRoom does not count.
const maxInstanceBytes = 1536<<10 - 32<<10

// statusRoom estimates the number of bytes that an instance's parameters and annotations leave for its status.
func statusRoom(instance *templatesv1.TemplateInstance) int {
	room := maxInstanceBytes
	for _, p := range instance.Spec.Parameters {
		if p.Value != nil {
			room -= len(p.Value.Raw)
		}
		if p.DefaultValue != nil {
			room -= len(p.DefaultValue.Raw)
		}
	}
	for _, value := range instance.Annotations {
		room -= len(value)
	}
	return room
}

// shrinkStatus halves the outputs and the informational lists until the status fits, or they are empty. Counts remain
// complete.
func shrinkStatus(s *templatesv1.TemplateInstanceStatus, room int) {
	for shrunk := true; shrunk; {
		if text, _ := json.Marshal(s); len(text) <= room { // the type always encodes
			return
		}
		shrunk = halve(&s.Failures)
		shrunk = halveCounted(&s.AppliedObjects, &s.AppliedObjectsOmitted) || shrunk
		shrunk = halveCounted(&s.Random, &s.RandomOmitted) || shrunk
		if s.Plan != nil {
			shrunk = halve(&s.Plan.Changes) || shrunk
		}
		if s.HeldPrune != nil {
			shrunk = halve(&s.HeldPrune.Objects) || shrunk
		}
		for i := range s.Kept {
			shrunk = halve(&s.Kept[i].Objects) || shrunk
		}
		for _, values := range s.Outputs {
			for _, object := range slices.Sorted(maps.Keys(values))[len(values)/2:] {
				delete(values, object)
				s.OutputsOmitted++
				shrunk = true
			}
		}
	}
}

// halve drops the second half of a list, and reports whether that changed it.
func halve[T any](list *[]T) bool {
	n := len(*list)
	*list = (*list)[:n/2]
	return n > 0
}

// halveCounted is halve for a list whose dropped items are counted.
func halveCounted[T any](list *[]T, omitted *int) bool {
	*omitted += len(*list) - len(*list)/2
	return halve(list)
}
