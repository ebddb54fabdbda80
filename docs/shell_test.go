package docs_test

import (
	"regexp"
	"strings"
	"testing"
)

var (
	quotedText   = regexp.MustCompile(`'[^']*'|"(?:\\.|[^"\\])*"|\\.`)
	shellComment = regexp.MustCompile(`(?m)(?:^|\s)(#.*)`)
	// promptedCommand matches a command in a console block, with its continuation lines.
	promptedCommand = regexp.MustCompile(`(?m)^ *\$ (?:.*[\\|]\n)*.*`)
)

// By default, an interactive zsh passes a pasted comment to the command as arguments.
func TestShellBlocks_HaveNoComments(t *testing.T) {
	for name, text := range readPages(t) {
		inManual := strings.HasPrefix(name, "docs/") && !strings.HasPrefix(name, "docs/development/")
		if !inManual && name != "README.md" {
			continue
		}
		for _, comment := range shellComments(text) {
			t.Errorf("%s: zsh does not ignore %q; move it into the text", name, comment)
		}
	}
}

func TestShellComments(t *testing.T) {
	for text, want := range map[string]string{
		"```sh\n# a\nls   # b\n```":                "# a; # b",
		"```sh\necho ' # a' \" # b\" \\# c#d\n```": "",
		"```console\n$ ls \\\n -l # a\n# out\n```": "# a",
		"```yaml\na: b # c\n```":                   "",
	} {
		if got := strings.Join(shellComments(text), "; "); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

// shellComments returns the comments in a page's commands, including their here-documents.
func shellComments(text string) (comments []string) {
	var scripts []string
	for _, block := range codeBlock.FindAllStringSubmatch(text, -1) {
		switch block[1] {
		case "sh":
			scripts = append(scripts, block[2])
		case "console":
			scripts = append(scripts, promptedCommand.FindAllString(block[2], -1)...)
		}
	}
	for _, script := range scripts {
		unquoted := quotedText.ReplaceAllString(script, "…")
		for _, match := range shellComment.FindAllStringSubmatch(unquoted, -1) {
			comments = append(comments, match[1])
		}
	}
	return comments
}
