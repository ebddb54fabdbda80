package docs_test

import (
	"flag"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/cli"
)

var update = flag.Bool("update", false, "regenerate the generated pages and tables")

var (
	codeBlock   = regexp.MustCompile("(?ms)^ *```(\\w*)\n(.*?)^ *```$")
	codeSpan    = regexp.MustCompile("`([^`]+)`")
	link        = regexp.MustCompile(`\]\(([^)\s]+)`)
	heading     = regexp.MustCompile(`(?m)^#+ (.*)$`)
	punctuation = regexp.MustCompile(`[^\pL\pN _-]`)
	invocation  = regexp.MustCompile(`(?m)(?:^|[$|&(])\s*(?:\w+=\S+ +)*(?:bin/)?zae ([^\n|&;#<>)]*)`)
	commandName = regexp.MustCompile(`^[a-z][a-z-]*$`)
	flagName    = regexp.MustCompile(`^--?[a-z][a-z0-9-]*`)
)

func TestPages_ReferencesExist(t *testing.T) {
	pages := readPages(t)
	for name, text := range pages {
		for _, problem := range append(brokenLinks(pages, name, text), unknownUsage(text)...) {
			t.Errorf("%s: %s", name, problem)
		}
	}
}

func TestIndex_ListsEveryPage(t *testing.T) {
	pages := readPages(t)
	for name := range pages {
		if page, ok := strings.CutPrefix(name, "docs/"); ok && page != "README.md" && !strings.Contains(pages["docs/README.md"], "]("+page+")") {
			t.Errorf("docs/README.md does not list %s", page)
		}
	}
}

func TestChecks_FindMistakes(t *testing.T) {
	pages := map[string]string{"README.md": "# A `b`, c\n# A b c\n```sh\n# comment\n```"}
	for text, want := range map[string]string{
		"[a](../README.md#a-b-c-1) `[b](code)`":     "",
		"`zae addon list -o json | jq --tab`":       "",
		"[a](missing.md)":                           "broken link missing.md",
		"[a](../README.md#comment)":                 "broken anchor ../README.md#comment",
		"`zae addon\nnope`":                         "zae addon has no command nope",
		"`--nope`":                                  "no command has the flag --nope",
		"```sh\nA=b bin/zae login \\\n --wait\n```": "zae login has no flag --wait",
		"```console\n$ zae version -x\n```":         "zae version has no flag -x",
	} {
		got := strings.Join(append(brokenLinks(pages, "docs/x.md", text), unknownUsage(text)...), "; ")
		if got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

// readPages returns the repository's Markdown files by path.
func readPages(t *testing.T) map[string]string {
	t.Helper()
	repo, pages := os.DirFS(".."), map[string]string{}
	err := fs.WalkDir(repo, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && slices.Contains([]string{".git", "dist", "node_modules", "testdata"}, entry.Name()):
			return fs.SkipDir
		case path.Ext(name) != ".md":
			return nil
		}
		text, err := fs.ReadFile(repo, name)
		pages[name] = string(text)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return pages
}

func brokenLinks(pages map[string]string, name, text string) (problems []string) {
	prose := codeSpan.ReplaceAllString(codeBlock.ReplaceAllString(text, ""), "")
	for _, match := range link.FindAllStringSubmatch(prose, -1) {
		if u, err := url.Parse(match[1]); err == nil && u.IsAbs() {
			continue
		}
		file, fragment, _ := strings.Cut(match[1], "#")
		target := name
		if file != "" {
			target = path.Join(path.Dir(name), file)
		}
		if _, err := fs.Stat(os.DirFS(".."), target); err != nil {
			problems = append(problems, "broken link "+match[1])
		} else if fragment != "" && !anchors(pages[target])[fragment] {
			problems = append(problems, "broken anchor "+match[1])
		}
	}
	return problems
}

// anchors returns the IDs that GitHub assigns to a page's headings.
func anchors(text string) map[string]bool {
	ids := map[string]bool{}
	for _, match := range heading.FindAllStringSubmatch(codeBlock.ReplaceAllString(text, ""), -1) {
		id := slug(match[1])
		for n := 1; ids[id]; n++ {
			id = fmt.Sprintf("%s-%d", slug(match[1]), n)
		}
		ids[id] = true
	}
	return ids
}

func slug(title string) string {
	return strings.ReplaceAll(punctuation.ReplaceAllString(strings.ToLower(title), ""), " ", "-")
}

// unknownUsage checks the zae commands in shell blocks and code spans. A span that starts with a long flag is assumed
// to be about zae, so write another program's flag with its command.
func unknownUsage(text string) (problems []string) {
	root := commandTree()
	var code []string
	for _, match := range codeBlock.FindAllStringSubmatch(text, -1) {
		// A line of output, such as "zae uninstalled", is not a command.
		script := match[2]
		if match[1] == "console" {
			script = strings.Join(promptedCommand.FindAllString(script, -1), "\n")
		}
		if slices.Contains([]string{"", "sh", "console"}, match[1]) {
			code = append(code, strings.ReplaceAll(script, "\\\n", " "))
		}
	}
	for _, match := range codeSpan.FindAllStringSubmatch(codeBlock.ReplaceAllString(text, ""), -1) {
		code = append(code, strings.ReplaceAll(match[1], "\n", " "))
		name := flagName.FindString(match[1])
		if strings.HasPrefix(name, "--") && !slices.ContainsFunc(flatten(root), func(c *cobra.Command) bool { return hasFlag(c, name) }) {
			problems = append(problems, "no command has the flag "+name)
		}
	}
	for _, match := range invocation.FindAllStringSubmatch(strings.Join(code, "\n"), -1) {
		// Find fails only for an unknown command, which is reported below.
		c, args, _ := root.Find(strings.Fields(match[1]))
		if c.HasSubCommands() && len(args) > 0 && commandName.MatchString(args[0]) {
			problems = append(problems, c.CommandPath()+" has no command "+args[0])
		}
		for _, arg := range args {
			if name := flagName.FindString(arg); name != "" && !hasFlag(c, name) {
				problems = append(problems, c.CommandPath()+" has no flag "+name)
			}
		}
	}
	return problems
}

func hasFlag(c *cobra.Command, name string) bool {
	c.InitDefaultHelpFlag() // also merges inherited flags
	if long, ok := strings.CutPrefix(name, "--"); ok {
		return c.Flag(long) != nil
	}
	return c.Flags().ShorthandLookup(name[1:2]) != nil
}

func commandTree() *cobra.Command {
	root := cli.Commands()
	root.InitDefaultHelpCmd()
	return root
}

// flatten returns c and its visible subcommands and help topics.
func flatten(c *cobra.Command) []*cobra.Command {
	all := []*cobra.Command{c}
	for _, sub := range c.Commands() {
		if !sub.Hidden {
			all = append(all, flatten(sub)...)
		}
	}
	return all
}
