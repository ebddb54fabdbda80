package ui

import (
	"slices"
	"strings"
)

// Messages also come from servers, as plain text, so the printer finds their commands itself. If in doubt, it takes too
// much text for a command: that only keeps some prose from wrapping.

// CommandTree looks up the command that the words after "zae" begin with. A nil tree takes any word for a command.
type CommandTree func(words []string) Command

// Command describes one of zae's commands.
type Command struct {
	// PathLength is the number of words that name the command, or 0 if there is no such command.
	PathLength int
	TakesArgs  bool
	// NeedsURL reports whether the command uses a server that its flags do not select.
	NeedsURL bool
}

// longestPath is the most words that name a command.
const longestPath = 3

var (
	// programs are the other programs that messages suggest.
	programs = []string{"ctr", "docker", "git", "helm", "k3d", "kubectl", "minikube", "restic"}
	// operators join commands into one command line.
	operators = []string{"|", "&&", "||"}
	// proseWords continue a sentence after a command.
	proseWords = strings.Fields(`a after again an and as at because before but by first for from has if in instead is it
		lists of on once or shows so that the then to unless until which with without`)
)

// loopEnds maps the first two words of a shell loop to its last one.
var loopEnds = map[string]string{"while sleep": "done", "while $true": "}"}

func (tree CommandTree) find(words []word) Command {
	if tree == nil {
		return Command{PathLength: min(len(words), 1)}
	}
	return tree(bareWords(words))
}

// commandHead returns the number of words that certainly belong to the command that words begin with, or 0 if they
// begin with none.
func (tree CommandTree) commandHead(words []word) int {
	if len(words) < 2 || words[0].closing != "" {
		return 0
	}
	program := words[0].bare
	if last, isLoop := loopEnds[program+" "+words[1].bare]; isLoop {
		return slices.IndexFunc(words, func(w word) bool { return w.bare == last }) + 1
	}

	isKindLoad := program == "kind" && words[1].bare == "load"
	hasGlobalFlag := program == "zae" && words[1].isFlag()
	if isKindLoad || hasGlobalFlag || slices.Contains(programs, program) {
		return 1
	}
	if program != "zae" {
		return 0
	}

	path := words[1:min(len(words), 1+longestPath)]
	if last := slices.IndexFunc(path, func(w word) bool { return w.closing != "" }); last >= 0 {
		path = path[:last+1]
	}
	command := tree.find(path)
	if command.PathLength == 0 {
		return 0
	}
	head := 1 + command.PathLength
	if command.TakesArgs && head < len(words) && !endsClause(words, head) {
		head++ // an addon can be named like a word of prose
	}
	return head
}

// commandLength returns the number of words in the command that words begin with, or 0 if they begin with none. An
// operator is the last word of the command before it.
func (tree CommandTree) commandLength(words []word) int {
	n := tree.commandHead(words)
	if n == 0 {
		return 0
	}
	passedOn := false // the words after -- are another program's
	for ; n < len(words) && !endsClause(words, n); n++ {
		previous := words[n-1]
		if slices.Contains(operators, previous.bare) {
			break
		}
		passedOn = passedOn || previous.bare == "--"
		startsNext := !previous.isFlag() && words[n].bare == "zae" && tree.commandHead(words[n:]) > 0
		if !passedOn && (startsNext || startsProse(words[n:])) {
			break
		}
	}
	return n
}

// flagsLength returns the number of words in the flags and values that words begin with, as in "pass --set a=b".
func flagsLength(words []word) int {
	if !strings.HasPrefix(words[0].bare, "--") {
		return 0
	}
	n := 1
	for ; n < len(words) && !endsClause(words, n); n++ {
		isValue := words[n-1].isFlag() && !slices.Contains(proseWords, words[n].bare) && words[n].bare != "zae"
		if !isValue && !words[n].isFlag() {
			break
		}
	}
	return n
}

// clauseLength returns the number of words up to the next punctuation.
func clauseLength(words []word) int {
	n := 1
	for n < len(words) && !endsClause(words, n) {
		n++
	}
	return n
}

// endsClause reports whether punctuation separates the word at i from the one before. An unquoted value can end with a
// period or a comma too, and is then followed by a flag.
func endsClause(words []word, i int) bool {
	closing := words[i-1].closing
	if words[i].opens || strings.ContainsAny(closing, ";)`?") {
		return true
	}
	mayBeValue := !words[i-1].isFlag() || strings.Contains(words[i-1].bare, "=")
	return closing != "" && (!mayBeValue || !words[i].isFlag())
}

// startsProse reports whether the first word continues the sentence, rather than being an argument.
func startsProse(words []word) bool {
	mayBeArgument := len(words) == 1 || endsClause(words, 1) || words[1].isFlag()
	return !mayBeArgument && slices.Contains(proseWords, words[0].bare)
}

// WithServerURL adds --url to the commands suggested in text, so that they reach the same server.
func (p *Printer) WithServerURL(text string) string {
	if p.ServerURL == nil || !strings.Contains(text, "zae ") {
		return text
	}
	words := splitWords(text)
	for rest := words; len(rest) > 0; {
		n := p.Commands.commandLength(rest)
		if n > 0 && rest[0].bare == "zae" {
			p.addServerURL(rest[1:n])
		}
		rest = rest[max(n, 1):]
	}
	return joinWords(words)
}

// addServerURL inserts --url after a command's path, where it cannot follow -- or be taken for a flag's value.
func (p *Printer) addServerURL(words []word) {
	command := p.Commands.find(words)
	if !command.NeedsURL || p.ServerURL() == "" {
		return
	}
	last := &words[command.PathLength-1]
	last.text = strings.Replace(last.text, last.bare, last.bare+" --url "+p.ServerURL(), 1)
}
