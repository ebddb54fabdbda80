//go:build !linux

package prompt

import "os"

// flushInput is implemented only on Linux.
func flushInput(*os.File) {}
