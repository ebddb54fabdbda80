// Package transcript keeps the terminal sessions in the manual equal to what the commands print. A session is a console
// block after the comment "<!-- recorded -->".
package transcript

import (
	"fmt"
	"os"
	"regexp"
	"strings"
)

// Columns is the width of the terminal on which a session is recorded, so that it fits the manual's pages.
const Columns = 100

var (
	session = regexp.MustCompile("(?ms)^<!-- recorded -->\n```console\n(.*?)^```$")
	prompt  = regexp.MustCompile(`(?m)^\$ `)
	// timedLine matches the lines that a command may or may not print, depending on how fast the server is.
	timedLine = regexp.MustCompile(strings.Join([]string{
		`^(\d{4}-\d\d-\d\dT)?\d\d:\d\d:\d\dZ? `, // progress
		`^waiting for the (plan|service connection|certificate:) `,
		`^applying …`,
		`^version \S+ is available: `,
	}, "|"))
	// volatile matches the text that differs between two runs.
	volatile = regexp.MustCompile(strings.Join([]string{
		`sha256:[0-9a-f…]+`,         // an archive's digest, which depends on Go's compressor
		`\b[0-9a-f]{8}\b`,           // the ID of a backup or its origin
		`\d{4}-\d\d-\d\dT[\d:]+Z`,   // a time
		`\b((\d+[hms])+ ago|now)\b`, // an age
		`https://127\.0\.0\.1:\d+`,  // the API server
		`\bdowntime (\d+[hms])+`,
		`-values-[a-z0-9]{10}\b`, // the random suffix of a values Secret
		`\b\d+\.\d [KM]iB\b`,     // a measured size
	}, "|"))
	// ageColumn matches the age at the end of a row of kubectl get.
	ageColumn = regexp.MustCompile(`(?m)   (\d+[hms])+$`)
	// formKeys replaces the keys of the line prompts, which tests get with TERM=dumb, with those that a real terminal shows.
	// The CLI's script prompt_missing_inputs checks the latter.
	formKeys = strings.NewReplacer("(? for help, Ctrl-C to cancel)", "(Enter to confirm, Esc to cancel)")
	// typedYes matches a confirmation as it is typed. A real terminal completes it to "yes".
	typedYes = regexp.MustCompile(`(?m)(\[(?:Y/n|y/N)\]) y$`)
)

// Check compares output with what the Markdown file shows for command. With update, it records a different output instead
// of returning an error. The file keeps the volatile text and the line breaks of one run, which are not compared.
func Check(file, command, output string, update bool) error {
	content, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	page := string(content)
	spans := findOutput(page, command)
	if len(spans) != 1 {
		return fmt.Errorf("%s records %q %d times, want once", file, command, len(spans))
	}
	at := spans[0]
	recorded := page[at.start:at.end]
	output = completeAnswers(formKeys.Replace(withoutTimedLines(output)))
	if normalize(completeAnswers(recorded)) == normalize(output) {
		return nil
	}
	if !update {
		return fmt.Errorf("%s is out of date; run the test with -update\n$ %s\nrecorded:\n%s\nprinted:\n%s", file, command, recorded, output)
	}
	return os.WriteFile(file, []byte(page[:at.start]+output+page[at.end:]), 0o600)
}

type span struct{ start, end int }

// findOutput returns the position of the command's output in each session that has the command.
func findOutput(page, command string) (spans []span) {
	for _, match := range session.FindAllStringSubmatchIndex(page, -1) {
		block := span{match[2], match[3]}
		_, rest, found := strings.Cut(page[block.start:block.end], "$ "+command+"\n")
		if !found {
			continue
		}
		output := span{block.end - len(rest), block.end}
		if next := prompt.FindStringIndex(rest); next != nil {
			output.end = output.start + next[0]
		}
		spans = append(spans, output)
	}
	return spans
}

// wrapIndent is the least indentation with which a timed line continues on a terminal: the width of its time.
const wrapIndent = "         "

func withoutTimedLines(output string) string {
	var kept strings.Builder
	timed := false
	for line := range strings.Lines(output) {
		continued := timed && strings.HasPrefix(line, wrapIndent)
		timed = continued || timedLine.MatchString(line)
		if !timed {
			kept.WriteString(strings.TrimRight(line, " \n") + "\n")
		}
	}
	return kept.String()
}

func completeAnswers(output string) string { return typedYes.ReplaceAllString(output, "$1 yes") }

func normalize(output string) string {
	output = ageColumn.ReplaceAllString(output, " *")
	return volatile.ReplaceAllString(strings.Join(strings.Fields(output), " "), "*")
}
