package nodetest

import (
	"io"
	"path/filepath"
	"regexp"
	"strings"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/pty"
	"zaentrum.io/zae/testbed/internal/transcript"
	"zaentrum.io/zae/testbed/node"
)

var (
	sessionCommand = regexp.MustCompile(`(?m)^\$ (.*)$`)
	confirmPrompt  = regexp.MustCompile(`\[(y/N|Y/n)\] $`)
	dataLossPrompt = regexp.MustCompile(`Type "(\S+)" to confirm: $`)
)

// followSession runs the commands of a section's recorded sessions, and checks that their output contains each of want.
// On the testbed's node, it also compares the output with the page. Other clusters print more, such as the memory in use.
func (u *tutorial) followSession(heading string, want ...string) {
	u.Helper()
	commands := sessionCommand.FindAllStringSubmatch(u.takeSection(heading), -1)
	if len(commands) == 0 {
		u.Fatalf("the section %q has no session", heading)
	}
	var all string
	for _, command := range commands {
		output := u.runOnTerminal(command[1], transcript.Columns)
		all += output
		if existing {
			continue
		}
		output = strings.ReplaceAll(output, node.Domain, "example.org")
		if err := transcript.Check(filepath.Join(testbed.Root(), u.page), command[1], output, *update); err != nil {
			u.Error(err)
		}
	}
	u.wantOutput(all, want)
}

// takeBlocks returns the shell blocks of a section, which must have that many.
func (u *tutorial) takeBlocks(heading string, count int) (blocks []string) {
	u.Helper()
	for _, match := range shellBlock.FindAllStringSubmatch(u.takeSection(heading), -1) {
		blocks = append(blocks, match[1])
	}
	if len(blocks) != count {
		u.Fatalf("the section %q has %d blocks of commands, want %d", heading, len(blocks), count)
	}
	return blocks
}

// runOnTerminal runs a command that must succeed, confirms its plan, and returns what the terminal showed.
func (u *tutorial) runOnTerminal(command string, columns uint16) string {
	u.Helper()
	cmd := u.bash(command)
	cmd.Env = append(cmd.Env, "TERM=dumb")
	master, err := pty.Start(cmd, columns)
	u.must(err)
	defer master.Close()

	var screen []byte
	buffer := make([]byte, 4096)
	for {
		n, err := master.Read(buffer)
		if err != nil { // EIO, once the command has exited
			break
		}
		screen = append(screen, buffer[:n]...)
		if confirmPrompt.Match(screen) {
			_, err := io.WriteString(master, "y\r")
			u.must(err)
		}
		if match := dataLossPrompt.FindSubmatch(screen); match != nil {
			_, err := io.WriteString(master, string(match[1])+"\r")
			u.must(err)
		}
	}
	output := strings.ReplaceAll(string(screen), "\r\n", "\n")
	u.Logf("$ %s\n%s", command, output)
	u.must(cmd.Wait())
	return output
}
