package cmdutil

import (
	"errors"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
)

// Opener shows an address in a browser, and tells on the channel how the program that does it ended.
type Opener func(address string) <-chan error

// Browser is how a browser is opened here, and why that way is taken; nil, and why there is none.
//
// Never over SSH without a display, in CI, or without somebody at a terminal: BROWSER, which somebody has set, comes first.
func (a *App) Browser() (open Opener, why string) {
	if list := a.Env("BROWSER"); list != "" {
		commands := browserCommands(list)
		for _, command := range commands {
			if path, err := exec.LookPath(command[0]); err == nil {
				return newOpener(append([]string{path}, command[1:]...)), "BROWSER is set"
			}
		}
		return nil, "BROWSER names no program that is installed"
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
	return newOpener(append([]string{path}, command[1:]...)), "one can be opened here"
}

// noBrowserReason says why no browser is to be opened here, or nothing.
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

// systemOpener opens an address in the browser the person has chosen in the system.
var systemOpener = map[string][]string{
	"darwin":  {"open"},
	"windows": {"rundll32", "url.dll,FileProtocolHandler"},
}

// browserCommands reads BROWSER: commands in the order they are tried, each with arguments of its own, in which %s stands
// for the address. No shell reads them.
func browserCommands(list string) [][]string {
	var out [][]string
	for _, command := range filepath.SplitList(list) {
		if words := strings.Fields(command); len(words) > 0 {
			out = append(out, words)
		}
	}
	return out
}

// newOpener runs a command with an address, and leaves it running: it may be the browser itself.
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
		cmd := exec.Command(command[0], args...) //nolint:noctx // it outlives this command, and is the person's
		detach(cmd)
		if err := cmd.Start(); err != nil {
			ended <- errors.Join(errOpener, err)
			return ended
		}
		go func() { ended <- cmd.Wait() }()
		return ended
	}
}

var errOpener = errors.New("the browser cannot be started")
