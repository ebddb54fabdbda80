//go:build !unix

package cmdutil

import "os/exec"

// detach is a no-op on systems without process groups.
func detach(*exec.Cmd) {}
