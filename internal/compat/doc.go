// Package compat tests that the released interface stays backward compatible and that data stored by the released
// version can be read unchanged. The files in testdata were written by commit 4a91e65; docs/testing.md describes how to
// record a new release.
package compat
