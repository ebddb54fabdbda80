//go:build unix

package cmdutil

import (
	"os/exec"
	"syscall"
)

// detach puts cmd in its own process group, so that Ctrl-C does not kill the browser.
func detach(cmd *exec.Cmd) { cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} }
