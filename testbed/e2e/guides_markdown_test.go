package e2e

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed"
)

// codeBlock is a fenced block of a Markdown page.
type codeBlock struct {
	language, text string
	// notRun is the reason in a comment "<!-- not run: REASON -->" on the line before the block.
	notRun string
	// recorded is true if that line is "<!-- recorded -->".
	recorded bool
}

var fencedBlock = regexp.MustCompile("(?ms)^(?: *<!-- not run: ([^\n]+) -->\n|<!-- recorded -->\n)?( *)```(\\w*)\n(.*?)^ *```$")

func readPage(t *testing.T, page string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(testbed.Root(), page))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func codeBlocks(markdown string) (blocks []codeBlock) {
	for _, match := range fencedBlock.FindAllStringSubmatch(markdown, -1) {
		var text strings.Builder
		for line := range strings.Lines(match[4]) {
			text.WriteString(strings.TrimPrefix(line, match[2]))
		}
		recorded := strings.HasPrefix(match[0], "<!-- recorded")
		blocks = append(blocks, codeBlock{language: match[3], text: text.String(), notRun: match[1], recorded: recorded})
	}
	return blocks
}

// guideCommand is one shell command, with the lines of output that a console block shows for it.
type guideCommand struct {
	text   string
	output []string
	// recorded is true if package transcript maintains the output.
	recorded bool
}

// guideCommands returns the commands of the sh and console blocks that are not marked as not run.
func guideCommands(markdown string) (commands []guideCommand) {
	for _, block := range codeBlocks(markdown) {
		if block.notRun != "" || !slices.Contains([]string{"sh", "console"}, block.language) {
			continue
		}
		incomplete := false
		for line := range strings.Lines(block.text) {
			text, prompted := strings.CutPrefix(line, "$ ")
			last := len(commands) - 1
			switch {
			case incomplete:
				commands[last].text += line
			case block.language == "console" && !prompted:
				commands[last].output = append(commands[last].output, line)
				continue
			default:
				commands = append(commands, guideCommand{text: text, recorded: block.recorded})
			}
			incomplete = !isComplete(commands[len(commands)-1].text)
		}
	}
	return commands
}

// isComplete reports whether bash would run text without reading another line.
func isComplete(text string) bool {
	// An open here-document is only a warning.
	warnings, err := exec.Command("bash", "-nc", text).CombinedOutput()
	return err == nil && len(warnings) == 0 && !strings.HasSuffix(text, "\\\n")
}

// missingLine returns the first of lines that output lacks in that order, ignoring spacing.
func missingLine(output string, lines []string) (string, bool) {
	squeeze := func(line string) string { return strings.Join(strings.Fields(line), " ") }
	rest := strings.Split(output, "\n")
	for _, line := range lines {
		at := slices.IndexFunc(rest, func(got string) bool { return squeeze(got) == squeeze(line) })
		if at < 0 {
			return line, true
		}
		rest = rest[at+1:]
	}
	return "", false
}

func TestGuides_ExtractCommands(t *testing.T) {
	page := strings.ReplaceAll(`
'''sh
a \
  b
c |
  d <<EOF
e
EOF
'''
<!-- not run: a reason -->
'''sh
skipped
'''
'''yaml
skipped: true
'''
1. A step:
   '''console
   $ f
   one
   '''
`, "'''", "```")
	want := []guideCommand{{text: "a \\\n  b\n"}, {text: "c |\n  d <<EOF\ne\nEOF\n"}, {text: "f\n", output: []string{"one\n"}}}
	got := guideCommands(page)
	if !slices.EqualFunc(got, want, func(a, b guideCommand) bool { return a.text == b.text && slices.Equal(a.output, b.output) }) {
		t.Errorf("got %+v, want %+v", got, want)
	}
	if line, _ := missingLine("a  b\nc\n", []string{"a b", "c", "a b"}); line != "a b" {
		t.Errorf("missing line = %q, want the repeated one", line)
	}
}
