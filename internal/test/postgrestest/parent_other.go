//go:build !linux

package postgrestest

import "syscall"

// quitWithParent needs Linux. Elsewhere, the server outlives a test that is killed.
func quitWithParent(*syscall.SysProcAttr) {}
