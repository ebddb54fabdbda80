// Package values decodes and merges chart values: chart defaults, generated values, spec.values, spec.valuesFrom and
// the platform values, in increasing precedence.
//
// It does no I/O. Errors may contain a path but never a value.
package values
