package cli

import (
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/fault"
)

// maxHelpWidth is what help texts are written to; they are broken anew only where there is less room.
const maxHelpWidth = 100

// usageTemplate is what follows the text of a command in its help; WIDTH stands for the room that lines of flags have.
const usageTemplate = `Usage:
  {{.UseLine}}
{{- if .Aliases}}

Aliases:
  {{.NameAndAliases}}
{{- end}}
{{- if .HasExample}}

Examples:
{{.Example}}
{{- end}}
{{- if .HasAvailableSubCommands}}{{$all := .Commands}}
{{- range $group := .Groups}}

{{.Title}}:
{{- range $all}}{{if and .IsAvailableCommand (eq .GroupID $group.ID)}}
  {{rpad .Name .NamePadding}}  {{.Short}}
{{- end}}{{end}}
{{- end}}
{{- if not .AllChildCommandsHaveGroup}}

Commands:
{{- range $all}}{{if and (eq .GroupID "") (or .IsAvailableCommand (eq .Name "help"))}}
  {{rpad .Name .NamePadding}}  {{.Short}}
{{- end}}{{end}}
{{- end}}
{{- end}}
{{- if .HasHelpSubCommands}}

Topics (zae help TOPIC):
{{- range .Commands}}{{if .IsAdditionalHelpTopicCommand}}
  {{rpad .Name .NamePadding}}  {{.Short}}
{{- end}}{{end}}
{{- end}}
{{- if .HasAvailableLocalFlags}}

Flags:
{{.LocalFlags.FlagUsagesWrapped WIDTH | trimTrailingWhitespaces}}
{{- end}}
{{- if .HasAvailableInheritedFlags}}

Global flags:
{{.InheritedFlags.FlagUsagesWrapped WIDTH | trimTrailingWhitespaces}}
{{- end}}
{{- if .HasAvailableSubCommands}}

More about a command: {{.CommandPath}} COMMAND --help
{{- end}}
`

// customizeHelp gives what cobra brings along the style of the rest.
func customizeHelp(root *cobra.Command) {
	root.SetUsageTemplate(usageText(maxHelpWidth))
	root.InitDefaultHelpCmd()
	root.InitDefaultCompletionCmd()
	for _, c := range root.Commands() {
		switch c.Name() {
		case "help":
			customizeHelpCommand(c)
			c.Use, c.Short = "help [COMMAND | TOPIC]", "show the help of a command or topic"
			c.Long = "Show the help of a command, as --help does, or of a topic."
			c.Example = "  zae help addon add\n  zae help exit-codes"
		case "completion":
			c.Use, c.Short = "completion SHELL", "write a script that completes commands in a shell"
			c.Long = "Write a script that completes commands, flags and arguments in a shell."
			c.Example = "  zae completion bash > ~/.local/share/bash-completion/completions/zae"
			cmdutil.Group(c)
			c.RunE = unknownShell
			for _, shell := range c.Commands() {
				describeShell(shell)
				shell.Args = cmdutil.ExactArgs()
			}
		}
	}
}

// usageText is the template for a width.
func usageText(width int) string {
	return strings.ReplaceAll(usageTemplate, "WIDTH", strconv.Itoa(width))
}

// showHelp writes a command's help in the room there is. Help of a command that there is not is none: the fault is kept for
// the end of the run, since cobra lets help have none.
func showHelp(a *cmdutil.App, cmd *cobra.Command) {
	if given := cmd.Flags().Args(); cmd.HasSubCommands() && len(given) > 0 {
		a.HelpErr = cmdutil.UnknownCommand(cmd, given[0])
		return
	}
	a.Start()
	width := helpWidth(a)
	text := strings.TrimSpace(cmd.Long)
	if cmd.IsAdditionalHelpTopicCommand() {
		writeHelp(a, cmd, reflow(text, width)+"\n")
		return
	}
	long, examples := cmd.Long, cmd.Example
	cmd.Example = wrapShell(cmd.Example, width)
	cmd.Root().SetUsageTemplate(usageText(width))
	usage := cmd.UsageString()
	cmd.Long, cmd.Example = long, examples
	cmd.Root().SetUsageTemplate(usageText(maxHelpWidth))
	writeHelp(a, cmd, reflow(text, width)+"\n\n"+wrapHanging(usage, width))
}

// writeHelp writes to what the command writes to: a failure is told at the end of the run.
func writeHelp(a *cmdutil.App, cmd *cobra.Command, text string) {
	_, _ = cmd.OutOrStdout().Write([]byte(text))
}

// helpWidth is the room for help: what COLUMNS says, as POSIX has it, else the terminal's width, and never more than texts
// are written to.
func helpWidth(a *cmdutil.App) int {
	width := a.Out.Width
	if n, err := strconv.Atoi(a.Env("COLUMNS")); err == nil && n > 0 {
		width = n
	}
	if width <= 0 || width > maxHelpWidth {
		return maxHelpWidth
	}
	return max(width, 20)
}

// customizeHelpCommand makes zae help refuse what there is no help of, and offer topics.
func customizeHelpCommand(c *cobra.Command) {
	c.Run = nil
	c.RunE = func(c *cobra.Command, args []string) error {
		cmd, rest, err := c.Root().Find(args)
		switch {
		case err != nil || cmd == nil:
			return unknownTopic(c.Root(), args[0])
		case len(rest) == 0:
			return cmd.Help()
		default:
			return unknownTopic(cmd, rest[0])
		}
	}
	offered := c.ValidArgsFunction
	c.ValidArgsFunction = func(c *cobra.Command, args []string, begun string) ([]cobra.Completion, cobra.ShellCompDirective) {
		out, how := offered(c, args, begun)
		if len(args) > 0 {
			return out, how
		}
		for _, topic := range c.Root().Commands() {
			if topic.IsAdditionalHelpTopicCommand() && strings.HasPrefix(topic.Name(), begun) {
				out = append(out, cobra.CompletionWithDesc(topic.Name(), topic.Short))
			}
		}
		return out, how
	}
}

// unknownTopic is the fault of a command or topic that there is not.
func unknownTopic(cmd *cobra.Command, name string) error {
	path := strings.TrimSpace("zae help" + strings.TrimPrefix(cmd.CommandPath(), cmd.Root().Name()))
	f := fault.New(fault.Usage, "there is no command or topic %q to show the help of", strings.TrimPrefix(path+" "+name, "zae help "))
	if near := cmdutil.SuggestCommand(cmd, name); near != "" {
		return f.WithHint("did you mean %s %s?", path, near)
	}
	if below := cmdutil.SuggestSubcommand(cmd, name); below != "" {
		return f.WithHint("did you mean zae help %s?", strings.TrimPrefix(below, cmd.Root().Name()+" "))
	}
	return f.WithHint("see: %s", path)
}

// unknownShell is the fault of no shell, or one that nothing is written for: help would end up in a script.
func unknownShell(cmd *cobra.Command, args []string) error {
	var shells []string
	for _, c := range cmd.Commands() {
		shells = append(shells, c.Name())
	}
	if len(args) == 0 {
		return fault.New(fault.Usage, "SHELL is missing").WithHint("give one of %s", strings.Join(shells, ", "))
	}
	f := fault.New(fault.Usage, "there is no script for a shell %q", args[0])
	if near := ui.Nearest(args[0], shells); near != "" {
		return f.WithHint("did you mean %s %s?", cmd.CommandPath(), near)
	}
	return f.WithHint("give one of %s", strings.Join(shells, ", "))
}

// describeShell says where a shell looks for its completions.
func describeShell(c *cobra.Command) {
	file := map[string]string{
		"bash": "~/.local/share/bash-completion/completions/zae", "zsh": "~/.zfunc/_zae",
		"fish": "~/.config/fish/completions/zae.fish", "powershell": "zae.ps1",
	}[c.Name()]
	more := map[string]string{
		"bash":       "It needs the package bash-completion. A new shell reads it.",
		"zsh":        "It needs compinit, and the file's directory in fpath. A new shell reads it.",
		"fish":       "A new shell reads it.",
		"powershell": "Run the file in your profile.",
	}[c.Name()]
	if file == "" {
		return
	}
	c.Short = "write the script for " + c.Name()
	c.Long = "Write the script that completes commands in " + c.Name() + ".\n" + more
	c.Example = "  zae completion " + c.Name() + " > " + file
	if f := c.Flags().Lookup("no-descriptions"); f != nil {
		f.Usage = "complete without descriptions"
	}
}
