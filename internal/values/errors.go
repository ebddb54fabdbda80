package values

import (
	"slices"
	"strings"
)

// Error is a reason why values cannot be read, validated or rendered.
type Error struct {
	// ID is the ID of the error's v1alpha1.PlanDetail, or empty if callers need not tell it from others.
	ID string
	// Path is a value's dotted path, or the file of a template whose output is invalid. It may be empty.
	Path    string
	Message string
	// Keyword is the schema keyword that the value violates. It is set only for pattern.
	Keyword string
	// Location is where a template failed, as file[:line[:offset]], if that is known.
	Location string
	// Cause is a detail that is not part of Message: the template engine's message with the user's values masked, if
	// that was requested, or the limit that a render exceeded.
	Cause string
	// Secret names the Secret that was not found.
	Secret string
	// Functions are the template functions, separated by |, of which one rendered its error instead of failing.
	Functions string
	// Output is zero unless the error is in the text that a template rendered.
	Output OutputError
}

// OutputError locates an error in a template's output.
type OutputError struct {
	// Cause describes the error without line numbers.
	Cause string
	// Line is 0 if it is unknown. FirstLine is where a duplicate key was first set.
	Line, FirstLine int
	// NotObject means that a document is not a mapping.
	NotObject bool
	// Text is the template's whole output, if verbatim errors were requested. It may contain a Secret, so it is never
	// part of a message.
	Text string
}

// String returns "path: message", or only the message.
func (e Error) String() string {
	if e.Path == "" {
		return e.Message
	}
	return e.Path + ": " + e.Message
}

// IsInTemplate reports whether a template failed, or rendered invalid output.
func (e Error) IsInTemplate() bool {
	return e.Location != "" || e.Functions != "" || e.Output != OutputError{}
}

// Errors is a list of errors.
type Errors []Error

// Sorted sorts the errors in place, and returns them without duplicates.
func (all Errors) Sorted() Errors {
	slices.SortFunc(all, func(a, b Error) int { return strings.Compare(a.String(), b.String()) })
	return slices.Compact(all)
}

// Strings returns each error as a string.
func (all Errors) Strings() (texts []string) {
	for _, e := range all {
		texts = append(texts, e.String())
	}
	return texts
}
