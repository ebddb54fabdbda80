package e2e

import (
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"charm.land/cvt"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/pty"
	"zaentrum.io/zae/testbed/internal/termsvg"
)

const (
	readmePicture  = "docs/screenshots/terminal.svg"
	pictureCommand = "zae addon upgrade example --version 1.3.0 --atomic"
	pictureColumns = 90
	pictureRows    = 40 // as in package pty
)

// variesInPicture matches what depends on the run: the chart's digest, durations, a row that only a slow server causes,
// and the coordinates that this row shifts.
var variesInPicture = regexp.MustCompile(`sha256:[0-9a-f…]+|\b(\d+[hms])+\b|<text .*applying ….*\n| (y|height|viewBox)="[\d ]+"`)

// With -update, as in "make readme-picture", the test writes the picture.
func TestReadme_PictureIsCurrent(t *testing.T) {
	h := newHarnessWith(t, options{apps: true, apiArgs: demoAPIArgs})
	h.login()
	s := newGuideShell(h)
	installExample(s)

	screen := s.confirmOnColorTerminal(pictureCommand)
	deploys("1.3.0")(s, "")
	picture := termsvg.Draw(screen)
	if *update {
		s.must(os.WriteFile(filepath.Join(testbed.Root(), readmePicture), []byte(picture), 0o600))
	}

	stored := readPage(t, readmePicture)
	if variesInPicture.ReplaceAllString(stored, "") != variesInPicture.ReplaceAllString(picture, "") {
		t.Errorf("%s is out of date; run make readme-picture. The terminal shows:\n%s", readmePicture, screen)
	}
}

// confirmOnColorTerminal runs a command with colors and live updates, confirms its plan, and returns the final screen.
func (s *shell) confirmOnColorTerminal(command string) *cvt.Emulator {
	s.Helper()
	cmd := exec.CommandContext(s.ctx, "bash", "-c", command)
	cmd.Dir = s.dir
	cmd.Env = append(s.env, "TERM=xterm-256color", "NO_COLOR=", "CI=", "LC_ALL=C.UTF-8")
	terminal, err := pty.Start(cmd, pictureColumns)
	s.must(err)
	defer terminal.Close()

	screen := cvt.NewEmulator(pictureColumns, pictureRows)
	go func() { _, _ = io.Copy(terminal, screen) }() // keys, and the answers to queries
	defer screen.Close()
	_, err = screen.WriteString("\x1b[2m$\x1b[m \x1b[1m" + command + "\x1b[m\r\n")
	s.must(err)

	buffer := make([]byte, 4096)
	confirmed := false
	for {
		n, err := terminal.Read(buffer)
		if err != nil { // EIO, once the command has exited
			break
		}
		_, err = screen.Write(buffer[:n])
		s.must(err)
		if !confirmed && strings.Contains(screen.String(), "Install this plan?") {
			confirmed = true
			screen.SendText("y\r")
		}
	}

	s.record(screen.String())
	if err := cmd.Wait(); err != nil {
		s.Fatalf("%s\n%v", screen, err)
	}
	return screen
}
