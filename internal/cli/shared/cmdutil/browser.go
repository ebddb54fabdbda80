package cmdutil

import (
	"errors"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
)

// Opener opens a URL in a browser. The channel receives the result of the command.
type Opener func(address string) <-chan error

// Browser returns an opener, or nil if there is no browser. In both cases, why explains the result. BROWSER takes
// precedence over the system's default browser.
func (a *App) Browser() (open Opener, why string) {
	if list := a.Env("BROWSER"); list != "" {
		// BROWSER lists commands to try in order, with %s for the URL. No shell is involved.
		for _, entry := range filepath.SplitList(list) {
			command := strings.Fields(entry)
			if len(command) == 0 {
				continue
			}
			if path, err := exec.LookPath(command[0]); err == nil {
				return newOpener(append([]string{path}, command[1:]...)), "BROWSER is set"
			}
		}
		return nil, "the program in BROWSER is not installed"
	}
	if why := a.noBrowserReason(runtime.GOOS); why != "" {
		return nil, why
	}
	command := systemOpener[runtime.GOOS]
	if command == nil {
		command = []string{"xdg-open"}
	}
	path, err := exec.LookPath(command[0])
	if err != nil {
		return nil, command[0] + " is not installed"
	}
	return newOpener(append([]string{path}, command[1:]...)), "a browser is available"
}

// noBrowserReason returns why no browser should be opened, or "".
func (a *App) noBrowserReason(goos string) string {
	display := a.Env("DISPLAY") != "" || a.Env("WAYLAND_DISPLAY") != ""
	switch {
	case a.Env("CI") != "":
		return "CI is set"
	case !a.Interactive():
		return "there is no terminal"
	case (a.Env("SSH_CONNECTION") != "" || a.Env("SSH_TTY") != "") && !display:
		return "this is an SSH session without a display"
	case goos != "darwin" && goos != "windows" && !display:
		return "there is no display"
	default:
		return ""
	}
}

// systemOpener is the command that opens the default browser, by GOOS.
var systemOpener = map[string][]string{
	"darwin":  {"open"},
	"windows": {"rundll32", "url.dll,FileProtocolHandler"},
}

// newOpener returns an opener that leaves the command running, since it may be the browser itself.
func newOpener(command []string) Opener {
	return func(address string) <-chan error {
		args, placed := []string{}, false
		for _, arg := range command[1:] {
			placed = placed || strings.Contains(arg, "%s")
			args = append(args, strings.ReplaceAll(arg, "%s", address))
		}
		if !placed {
			args = append(args, address)
		}
		ended := make(chan error, 1)
		cmd := exec.Command(command[0], args...) //nolint:noctx // the browser outlives this command
		detach(cmd)
		if err := cmd.Start(); err != nil {
			ended <- errors.Join(errOpener, err)
			return ended
		}
		go func() { ended <- cmd.Wait() }()
		return ended
	}
}

var errOpener = errors.New("cannot start the browser")
