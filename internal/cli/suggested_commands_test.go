package cli

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/spf13/cobra"
)

// variable stands for the part of a text that is not a literal.
const variable = "VALUE"

var (
	// mention matches "zae" with the word that introduces a command, if there is one.
	mention = regexp.MustCompile(`(\b(?:run|see:|it:|check:|again:) |^|[^\w/.-])zae `)
	// commandEnd matches where a sentence continues after a command.
	commandEnd = regexp.MustCompile("[;\n`)<>|]|[,.:?]( |$)| (and|or|to|--|zae|kubectl|helm) ")
	plainWord  = regexp.MustCompile(`^[a-z][a-z-]*$`)
	flagWord   = regexp.MustCompile(`^--?[a-z][a-z0-9-]*`)
	// advisedFlag matches a flag that is suggested without its command.
	advisedFlag = regexp.MustCompile(`\b(?:pass|omit|with|add|use|set|or) (--[a-z][a-z0-9-]*[a-z])\b`)
)

// commandProblems checks the zae commands and flags in a text, and counts the commands.
func commandProblems(commands []*cobra.Command, text string) (problems []string, count int) {
	text = strings.ReplaceAll(text, "\\\n", " ")
	for _, match := range mention.FindAllStringSubmatchIndex(text, -1) {
		words := strings.Fields(commandEnd.Split(text[match[1]:], 2)[0])
		for i := range words {
			words[i] = strings.Trim(words[i], `'"`)
		}
		cmd, args, _ := commands[0].Find(words) // an unknown name is left in args
		introduced := match[3]-match[2] > 1
		hasFlag := len(words) > 1 && flagWord.MatchString(words[1])
		if !cmd.HasParent() && !introduced && !hasFlag {
			continue // zae is the subject of a sentence
		}
		count++
		if cmd.HasSubCommands() && len(args) > 0 && args[0] == variable {
			continue
		}
		if cmd.HasSubCommands() && len(args) > 0 && plainWord.MatchString(args[0]) {
			problems = append(problems, cmd.CommandPath()+" has no command "+args[0])
			continue
		}
		for _, arg := range args {
			if flag := flagWord.FindString(arg); flag != "" && !acceptsFlag(cmd, flag) {
				problems = append(problems, cmd.CommandPath()+" has no flag "+flag)
			}
		}
	}
	for _, match := range advisedFlag.FindAllStringSubmatch(text, -1) {
		if !slices.ContainsFunc(commands, func(cmd *cobra.Command) bool { return acceptsFlag(cmd, match[1]) }) {
			problems = append(problems, "no command has the flag "+match[1])
		}
	}
	return problems, count
}

func acceptsFlag(cmd *cobra.Command, flag string) bool {
	if name, long := strings.CutPrefix(flag, "--"); long {
		return cmd.Flag(name) != nil
	}
	return cmd.Flags().ShorthandLookup(flag[1:2]) != nil
}

// textOf returns the text of a string literal, a concatenation or a call of ui.CommandLine.
func textOf(node ast.Node) string {
	switch node := node.(type) {
	case *ast.BasicLit:
		if text, err := strconv.Unquote(node.Value); err == nil {
			return text
		}
	case *ast.BinaryExpr:
		if node.Op == token.ADD {
			return textOf(node.X) + textOf(node.Y)
		}
	case *ast.CallExpr:
		if function, ok := node.Fun.(*ast.SelectorExpr); ok && function.Sel.Name == "CommandLine" {
			var words []string
			for _, arg := range node.Args {
				words = append(words, textOf(arg))
			}
			return strings.Join(words, " ")
		}
	}
	return variable
}

// sourceTexts returns the strings of a Go file, or the content of any other file.
func sourceTexts(t *testing.T, name, source string) (texts []string) {
	t.Helper()
	if path.Ext(name) != ".go" {
		return []string{source}
	}
	file, err := parser.ParseFile(token.NewFileSet(), name, source, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	for node := range ast.Preorder(file) {
		if text := textOf(node); text != variable {
			texts = append(texts, text)
		}
	}
	return texts
}

// The tests of the package docs check the Markdown files.
func TestSuggestedCommands_Exist(t *testing.T) {
	t.Parallel()
	commands := allCommands(t)
	repository := os.DirFS("../..")
	isSource := regexp.MustCompile(`\.(go|tsx?|ya?ml|tpl|txt|html|json)$`)
	isTest := regexp.MustCompile(`/testdata/|/test/|[_.]test\.`)
	total := 0
	check := func(name string, _ fs.DirEntry, err error) error {
		if err != nil || !isSource.MatchString(name) || isTest.MatchString(name) {
			return err
		}
		source, err := fs.ReadFile(repository, name)
		if err != nil {
			return err
		}
		for _, text := range sourceTexts(t, name, string(source)) {
			problems, count := commandProblems(commands, text)
			total += count
			for _, problem := range problems {
				t.Errorf("%s: %s", name, problem)
			}
		}
		return nil
	}
	for _, dir := range []string{"api", "catalog", "deploy/chart", "extensions", "internal", "testbed/cmd/demo", "web/src"} {
		if err := fs.WalkDir(repository, dir, check); err != nil {
			t.Fatal(err)
		}
	}
	if total < 400 {
		t.Errorf("found only %d commands in the source", total)
	}
}

func TestSuggestedCommands_FindsMistakes(t *testing.T) {
	t.Parallel()
	commands := allCommands(t)
	for expression, want := range map[string]string{
		`"zae keeps the data; see: zae addon list --kept"`: "",
		`"run zae signin"`:                                      "zae has no command signin",
		`"try zae addon undo %s"`:                               "zae addon has no command undo",
		`"zae addon backup " + name + " --force"`:               "zae addon backup has no flag --force",
		`ui.CommandLine("zae addon add", ref, "--chart", path)`: "zae addon add has no flag --chart",
		`"zae login, or zae addon list -n x"`:                   "zae addon list has no flag -n",
		`"pass --forcibly"`:                                     "no command has the flag --forcibly",
	} {
		problems, _ := commandProblems(commands, sourceTexts(t, "a.go", "package a; var _ = "+expression)[0])
		if got := strings.Join(problems, "; "); got != want {
			t.Errorf("%s: got %q, want %q", expression, got, want)
		}
	}
}
