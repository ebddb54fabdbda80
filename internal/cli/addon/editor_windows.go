package addon

import (
	"context"
	"os/exec"
	"syscall"

	"golang.org/x/sys/windows"
)

const defaultEditor = "notepad"

// editorProcess starts the editor with cmd, because it may be a batch file, as code is.
func editorProcess(ctx context.Context, editor, file string) *exec.Cmd {
	if program, err := exec.LookPath(editor); err == nil { // a path without arguments may contain spaces
		editor = `"` + program + `"`
	}
	words, err := windows.DecomposeCommandLine(editor)
	if err != nil || !isProgram(words[0]) {
		return editorInShell(ctx, editor, file) // Git Bash has its own paths and quotes
	}
	cmd := exec.CommandContext(ctx, "cmd")
	// cmd does not understand Go's quoting of arguments. The variable keeps it from expanding a % in the file's name.
	cmd.SysProcAttr = &syscall.SysProcAttr{CmdLine: `cmd /D /S /C "` + editor + ` "%ZAE_EDITED_FILE%""`}
	cmd.Env = append(cmd.Environ(), "ZAE_EDITED_FILE="+file)
	return cmd
}

func isProgram(name string) bool {
	_, err := exec.LookPath(name)
	return err == nil
}
