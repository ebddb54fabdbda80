package template

import (
	"fmt"
	"slices"

	"zaentrum.io/zae/internal/base/display"
)

// shownMessages limits the different messages of one cause. More than that usually differ only in a tenant's name.
const shownMessages = 3

// groupBy returns the items with equal keys, in the order of their first appearance.
func groupBy[T any](items []T, keyOf func(T) string) (groups [][]T) {
	index := map[string]int{}
	for _, item := range items {
		key := keyOf(item)
		if _, seen := index[key]; !seen {
			index[key] = len(groups)
			groups = append(groups, nil)
		}
		groups[index[key]] = append(groups[index[key]], item)
	}
	return groups
}

// messageGroup holds items that are printed with the message of the first.
type messageGroup[T any] struct {
	items  []T
	varied bool // the others have different messages
}

// groupMessages groups items by cause and message, or only by cause if it has too many messages.
func groupMessages[T any](items []T, causeOf, messageOf func(T) string) (groups []messageGroup[T]) {
	for _, related := range groupBy(items, causeOf) {
		byMessage := groupBy(related, messageOf)
		if len(byMessage) > shownMessages {
			groups = append(groups, messageGroup[T]{items: slices.Concat(byMessage...), varied: true})
			continue
		}
		for _, same := range byMessage {
			groups = append(groups, messageGroup[T]{items: same})
		}
	}
	return groups
}

// describeInstances names several instances of one template.
func describeInstances(template string, names []string) string {
	return fmt.Sprintf("%d instances of %s (%s)", len(names), template, display.JoinFirst(names, 2))
}

// describeVaried follows the message of a varied group.
func describeVaried(first string) string {
	return "This is the message of " + first + "; see --all for the others."
}
