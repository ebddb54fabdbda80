// Package compat tests that the interface of each release stays backward compatible and that the data it stored can be
// read unchanged. Each directory in testdata was written by the commit that it is named after; docs/development/testing.md
// describes how to record a new release.
package compat
