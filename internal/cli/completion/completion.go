// Package completion provides dynamic shell completion.
package completion

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/authoring"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/prompt"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/guard"
	"zaentrum.io/zae/internal/inputs"
)

const maxCompletions = 500

// A completer returns candidates. On any error it returns none and prints nothing.
type completer func(ctx context.Context, a *cmdutil.App, cmd *cobra.Command, args []string, typed string) []cobra.Completion

// Requested reports whether args are a shell's completion request.
func Requested(args []string) bool {
	return slices.Contains(args, cobra.ShellCompRequestCmd) || slices.Contains(args, cobra.ShellCompNoDescRequestCmd)
}

// Register adds completions to cmd and its subcommands, derived from their usage lines and flags.
func Register(a *cmdutil.App, cmd *cobra.Command) {
	registerCatalog(a, cmd)
	if cmd.ValidArgsFunction == nil {
		cmd.ValidArgsFunction = completeArguments(a, cmd)
	}
	for flag, find := range map[string]completer{
		"set":             completeSettings,
		"set-json":        completePaths(isAnyInput, "="),
		"set-string":      completeSettings,
		"set-literal":     completeSettings,
		"set-file":        completePaths(isText, "="),
		"set-secret":      completePaths(isSecret, ""),
		"set-secret-file": completePaths(isSecret, "="),
		"secret-ref":      completeRefs,
		"unset":           completePaths(isPlain, ""),
		"clear-secret":    completePaths(isSecret, ""),
		"version":         completeVersions,
		"revision":        completeRevisions(true),
		"container":       completeContainers,
		"to":              completeRevisions(false),
	} {
		if f := cmd.LocalFlags().Lookup(flag); f != nil && f.Value.Type() != "bool" {
			// Fails only for an unknown or already registered flag.
			_ = cmd.RegisterFlagCompletionFunc(flag, withTimeout(a, find))
		}
	}
	cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
		if name, _ := pflag.UnquoteUsage(f); f.Value.Type() == "bool" || strings.Contains(name, "FILE") || strings.Contains(name, "DIR") {
			return
		}
		if _, has := cmd.GetFlagCompletionFunc(f.Name); !has {
			_ = cmd.RegisterFlagCompletionFunc(f.Name, cobra.FixedCompletions(fixedChoices(f), cobra.ShellCompDirectiveNoFileComp))
		}
	})
	for _, c := range cmd.Commands() {
		Register(a, c)
	}
}

// completeArguments completes addon names for NAME, services for KIND/NAME, and files for CHART and REF.
func completeArguments(a *cmdutil.App, cmd *cobra.Command) cobra.CompletionFunc {
	first := firstArgument(cmd)
	names := withTimeout(a, func(ctx context.Context, a *cmdutil.App, _ *cobra.Command, _ []string, _ string) []cobra.Completion {
		return addonNames(ctx, a)
	})
	files := func(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
		return nil, cobra.ShellCompDirectiveDefault
	}
	var at cobra.CompletionFunc
	switch {
	case takesName(cmd):
		at = names
	case first == "KIND/NAME" && cmd.Name() == "create":
		at = withTimeout(a, completeKinds)
	case strings.HasSuffix(strings.Trim(first, "[]"), "/NAME") && cmd.HasParent() && cmd.Parent().Name() == "service":
		at = withTimeout(a, completeServices)
	case strings.Contains(first, "|NAME"):
		at = func(cmd *cobra.Command, args []string, typed string) ([]cobra.Completion, cobra.ShellCompDirective) {
			list, _ := names(cmd, args, typed)
			return list, cobra.ShellCompDirectiveDefault
		}
	case strings.HasSuffix(first, "…"): // repeatable
		return files
	case strings.HasPrefix(first, "CHART") || strings.HasPrefix(first, "REF"):
		at = files
	default:
		return cobra.NoFileCompletions
	}
	return func(cmd *cobra.Command, args []string, typed string) ([]cobra.Completion, cobra.ShellCompDirective) {
		if len(args) == 1 && takesWorkload(cmd) {
			return withTimeout(a, completeWorkloads)(cmd, args, typed)
		}
		if len(args) > 0 {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		return at(cmd, args, typed)
	}
}

func firstArgument(cmd *cobra.Command) string {
	_, after, _ := strings.Cut(cmd.Use, " ")
	first, _, _ := strings.Cut(after, " ")
	return first
}

// takesName reports whether the first argument is an existing addon.
func takesName(cmd *cobra.Command) bool {
	return cmd.GroupID == cmdutil.GroupAddons && firstArgument(cmd) == "NAME"
}

// withTimeout limits a completer's run time. It does not wait for a canceled completer, as the process is about to
// exit.
func withTimeout(a *cmdutil.App, find completer) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, typed string) ([]cobra.Completion, cobra.ShellCompDirective) {
		a.Flags.Debug = false // any output would garble the user's command line
		ctx, cancel := context.WithTimeout(context.Background(), a.Timing.Completion)
		defer cancel()
		found := make(chan []cobra.Completion, 1)
		go func() {
			defer func() {
				if recover() != nil { // a stack trace would also garble the command line
					found <- nil
				}
			}()
			found <- find(ctx, a, cmd, args, typed)
		}()
		var list []cobra.Completion
		select {
		case list = <-found:
		case <-ctx.Done():
		}
		list = slices.DeleteFunc(list, func(c cobra.Completion) bool { return !strings.HasPrefix(c, typed) })
		directive := cobra.ShellCompDirectiveNoFileComp | cobra.ShellCompDirectiveKeepOrder
		if slices.ContainsFunc(list, unfinished) {
			directive |= cobra.ShellCompDirectiveNoSpace
		}
		return list[:min(len(list), maxCompletions)], directive
	}
}

// unfinished reports whether a value must follow the candidate.
func unfinished(c cobra.Completion) bool {
	word, _, _ := strings.Cut(c, "\t")
	return strings.HasSuffix(word, "=") || strings.HasSuffix(word, "/")
}

// appendCandidate adds a completion built from untrusted text. It skips words with control or shell characters.
func appendCandidate(list []cobra.Completion, word, description string) []cobra.Completion {
	if word == "" || ui.Printable(word) != word || strings.ContainsAny(word, " \t\n'\"\\$`") {
		return list
	}
	if description = strings.Join(strings.Fields(ui.Printable(description)), " "); description != "" {
		word = cobra.CompletionWithDesc(word, description)
	}
	return append(list, word)
}

// cachedClient returns a client if a valid token is stored, or nil. It never renews a session: that is too slow, and an
// aborted renewal loses the session.
func cachedClient(ctx context.Context, a *cmdutil.App) *client.Client {
	i, err := a.Instance()
	if err != nil {
		return nil
	}
	token := a.Token()
	if token == "" {
		b, err := a.Sessions()
		if err != nil {
			return nil
		}
		if token = b.CachedToken(ctx, i.String()); token == "" {
			return nil
		}
	}
	return a.TokenClient(i, token)
}

func getAddon(ctx context.Context, a *cmdutil.App, name string) *apitype.AddonChart {
	c := cachedClient(ctx, a)
	if c == nil {
		return nil
	}
	got, err := c.Get(ctx, name)
	if err != nil {
		return nil
	}
	return &got.Doc
}

func addonNames(ctx context.Context, a *cmdutil.App) []cobra.Completion {
	c := cachedClient(ctx, a)
	if c == nil {
		return nil
	}
	got, err := c.List(ctx)
	if err != nil {
		return nil
	}
	var list []cobra.Completion
	for _, item := range got.Doc.Addons {
		if item.Chart == nil {
			continue // registered by address, so it has no plan, values or versions
		}
		list = appendCandidate(list, item.Name, strings.TrimSpace(item.Chart.Version+" "+string(item.Phase)))
	}
	return list
}

// inputsOf returns the inputs of the addon or chart in the first argument.
func inputsOf(ctx context.Context, a *cmdutil.App, cmd *cobra.Command, args []string) []inputs.Input {
	if len(args) == 0 {
		return nil
	}
	if takesName(cmd) {
		var all []inputs.Input
		if doc := getAddon(ctx, a, args[0]); doc != nil {
			for _, in := range doc.Inputs {
				all = append(all, in.Input)
			}
		}
		return all
	}
	return authoring.ChartInputs(ctx, a, cmd, args[0])
}

func isAnyInput(in inputs.Input) bool { return !in.Unaddressable }
func isSecret(in inputs.Input) bool   { return in.Secret && !in.Unaddressable }
func isPlain(in inputs.Input) bool    { return !in.Secret && !in.Unaddressable }
func isText(in inputs.Input) bool     { return isPlain(in) && in.Type == inputs.TypeString }

// completePaths completes the paths of matching inputs and appends a suffix.
func completePaths(match func(inputs.Input) bool, suffix string) completer {
	return func(ctx context.Context, a *cmdutil.App, cmd *cobra.Command, args []string, typed string) []cobra.Completion {
		if strings.Contains(typed, "=") {
			return nil
		}
		return pathsOf(inputsOf(ctx, a, cmd, args), match, suffix)
	}
}

func pathsOf(all []inputs.Input, match func(inputs.Input) bool, suffix string) []cobra.Completion {
	var list []cobra.Completion
	for _, in := range all {
		if !match(in) {
			continue
		}
		text := cmp.Or(in.Title, in.Description)
		if in.Required {
			text = strings.TrimSuffix("required; "+text, "; ")
		}
		list = appendCandidate(list, in.Path+suffix, text)
	}
	return list
}

// completeSettings completes --set: the path, then enum or boolean values.
func completeSettings(ctx context.Context, a *cmdutil.App, cmd *cobra.Command, args []string, typed string) []cobra.Completion {
	path, _, hasValue := strings.Cut(typed, "=")
	all := inputsOf(ctx, a, cmd, args)
	if !hasValue {
		return pathsOf(all, isPlain, "=")
	}
	var list []cobra.Completion
	for _, in := range all {
		if in.Path != path || !isPlain(in) {
			continue
		}
		for _, m := range prompt.Choices(in) {
			if m != nil {
				list = appendCandidate(list, path+"="+fmt.Sprint(m), "")
			}
		}
	}
	return list
}

// completeRefs completes --secret-ref: the path, then the addon's values Secrets.
func completeRefs(ctx context.Context, a *cmdutil.App, cmd *cobra.Command, args []string, typed string) []cobra.Completion {
	path, _, hasValue := strings.Cut(typed, "=")
	if !hasValue {
		return pathsOf(inputsOf(ctx, a, cmd, args), isSecret, "=")
	}
	c := cachedClient(ctx, a)
	if c == nil || len(args) == 0 {
		return nil
	}
	got, err := c.ValuesSecrets(ctx, args[0])
	if err != nil {
		return nil
	}
	var list []cobra.Completion
	for _, s := range got.Doc.Secrets {
		text := "in use"
		if s.Kept {
			text = "kept"
		}
		if !s.Generated {
			list = appendCandidate(list, path+"="+s.Name, text)
		}
	}
	return list
}

// completeVersions completes --version from the chart's registry, newest first.
func completeVersions(ctx context.Context, a *cmdutil.App, cmd *cobra.Command, args []string, _ string) []cobra.Completion {
	if len(args) == 0 {
		return nil
	}
	ref := args[0]
	if other := cmdutil.FlagValue(cmd, "chart"); other != "" {
		ref = other
	} else if takesName(cmd) {
		doc := getAddon(ctx, a, ref)
		if doc == nil {
			return nil
		}
		ref = doc.Chart.Ref
	}
	if !strings.HasPrefix(ref, "oci://") {
		return nil
	}
	loopback, _ := cmd.Flags().GetStringSlice("allow-loopback-registry")
	all, _, err := cmdutil.ChartVersions(ctx, ref, loopback)
	if err != nil {
		return nil
	}
	var list []cobra.Completion
	for _, v := range all {
		list = appendCandidate(list, v, "")
	}
	return list
}

// completeRevisions offers revision numbers if stable is true, and otherwise positions in the history.
func completeRevisions(stable bool) completer {
	return func(ctx context.Context, a *cmdutil.App, _ *cobra.Command, args []string, _ string) []cobra.Completion {
		c := cachedClient(ctx, a)
		if c == nil || len(args) == 0 {
			return nil
		}
		history, err := c.History(ctx, args[0])
		if err != nil {
			return nil
		}
		var list []cobra.Completion
		for i, item := range history.Doc.Installs {
			what := []string{cmdutil.RevisionText(item)}
			if !item.Ready {
				what = append(what, "never Ready")
			}
			if i == 0 {
				what = append(what, "deployed")
			}
			number := int64(i + 1)
			if stable {
				number = item.Revision
			}
			if number > 0 {
				list = appendCandidate(list, strconv.FormatInt(number, 10), strings.Join(what, ", "))
			}
		}
		return list
	}
}

func fixedChoices(f *pflag.Flag) []string {
	if f.Name == "allow-rule" {
		return guard.AllowableIDs()
	}
	return cmdutil.Formats(f)
}
