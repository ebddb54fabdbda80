// Package inputs reads a chart's values.schema.json, lists the inputs it declares and validates values against it.
//
// The schema is untrusted. External references are never loaded, and its size and validation cost are limited.
// Messages are built from the keyword and path, so they never contain a value.
package inputs
