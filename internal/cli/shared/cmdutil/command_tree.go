package cmdutil

import (
	"slices"
	"strings"
	"sync"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"zaentrum.io/zae/internal/cli/shared/ui"
)

// annotationNoServer marks a command, with its subcommands, or a flag with which a command uses no server. Every other
// command gets --url when it is suggested.
const annotationNoServer = "no-server"

// NoServer marks a command that never uses a zae server, or for which --url has another meaning.
func NoServer(cmd *cobra.Command) *cobra.Command {
	if cmd.Annotations == nil {
		cmd.Annotations = map[string]string{}
	}
	cmd.Annotations[annotationNoServer] = "true"
	return cmd
}

// NoServerWith marks the flags with which a command refuses --url.
func NoServerWith(flags *pflag.FlagSet, names ...string) {
	for _, name := range names {
		_ = flags.SetAnnotation(name, annotationNoServer, []string{"true"}) // the caller has defined the flag
	}
}

// SetCommands lets both streams recognize the commands of root in messages.
func (a *App) SetCommands(root *cobra.Command) {
	var mu sync.Mutex // cobra sorts subcommands on first use
	tree := func(words []string) ui.Command {
		mu.Lock()
		defer mu.Unlock()
		return findCommand(root, words)
	}
	a.Out.Commands = tree
	a.Err.Commands = tree
}

func findCommand(root *cobra.Command, words []string) ui.Command {
	cmd := root
	depth := 0
	usesServer := true
	for _, word := range words {
		at := slices.IndexFunc(cmd.Commands(), func(c *cobra.Command) bool { return c.Name() == word || c.HasAlias(word) })
		if at < 0 {
			break
		}
		cmd = cmd.Commands()[at]
		depth++
		usesServer = usesServer && cmd.Annotations[annotationNoServer] == ""
	}
	if cmd.HasSubCommands() {
		return ui.Command{PathLength: depth}
	}
	return ui.Command{
		PathLength: depth,
		TakesArgs:  strings.Contains(cmd.Use, " "),
		NeedsURL:   usesServer && !excludesURL(cmd, words[depth:]),
	}
}

// excludesURL reports whether args already have --url, or a flag with which cmd uses no server.
func excludesURL(cmd *cobra.Command, args []string) bool {
	for _, arg := range args {
		name, _, _ := strings.Cut(arg, "=")
		var flag *pflag.Flag
		switch {
		case arg == "--":
			return false
		case name == "--url", name == "--help":
			return true
		case strings.HasPrefix(name, "--"):
			flag = cmd.Flags().Lookup(name[2:])
		case strings.HasPrefix(name, "-") && len(name) == 2:
			flag = cmd.Flags().ShorthandLookup(name[1:])
		}
		if flag != nil && flag.Annotations[annotationNoServer] != nil {
			return true
		}
	}
	return false
}
