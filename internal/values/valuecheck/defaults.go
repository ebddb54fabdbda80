package valuecheck

import (
	"reflect"

	"zaentrum.io/zae/internal/values"
)

// DefaultAt returns the placeholder at a path in an outline. An index stands for any item, so the result is nil if the
// items of the default list differ in type there.
func DefaultAt(outline any, path values.IndexedPath) any {
	if len(path) == 0 {
		return outline
	}
	if _, isIndex := path[0].(int); !isIndex {
		return DefaultAt(path[:1].In(outline), path[1:])
	}

	var common any
	items, _ := outline.([]any)
	for _, item := range items {
		placeholder := DefaultAt(item, path[1:])
		if common == nil {
			common = placeholder
		} else if placeholder != nil && reflect.TypeOf(placeholder) != reflect.TypeOf(common) {
			return nil
		}
	}
	return common
}
