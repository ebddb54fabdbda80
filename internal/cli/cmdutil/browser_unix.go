//go:build unix

package cmdutil

import (
	"os/exec"
	"syscall"
)

// detach keeps a Ctrl-C on this terminal from the program: a browser that was started for a sign-in goes on.
func detach(cmd *exec.Cmd) { cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} }
