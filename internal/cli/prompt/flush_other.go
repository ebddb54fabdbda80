//go:build !linux

package prompt

import "os"

// flushInput does nothing here: how typed keys are dropped differs from system to system.
func flushInput(*os.File) {}
