package completion

import (
	"context"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/cli/shared/cmdutil"
)

// registerHelmForms completes the arguments that a command of zae addon takes in Helm's spelling.
func registerHelmForms(a *cmdutil.App, cmd *cobra.Command) {
	first := cmd.ValidArgsFunction
	var second cobra.CompletionFunc
	switch cmd.CommandPath() {
	case "zae addon install":
		first = orFiles(withTimeout(a, completeAddonsAndCharts))
		second = orFiles(withTimeout(a, ignoreArgs(completeCatalogNames)))
	case "zae addon upgrade":
		second = orFiles(withTimeout(a, ignoreArgs(completeCatalogNames)))
	case "zae addon rollback":
		second = withTimeout(a, completeRevisions(true))
	case "zae addon render":
		second = cobra.FixedCompletions(nil, cobra.ShellCompDirectiveDefault)
	case "zae addon status":
		second = afterValues(withTimeout(a, completeChartAddons))
	case "zae addon show":
		second = afterValues(orFiles(withTimeout(a, ignoreArgs(completeCatalogNames))))
	default:
		return
	}

	cmd.ValidArgsFunction = func(cmd *cobra.Command, args []string, typed string) ([]cobra.Completion, cobra.ShellCompDirective) {
		switch len(args) {
		case 0:
			return first(cmd, args, typed)
		case 1:
			return second(cmd, args, typed)
		}
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
}

// orFiles leaves a path to the shell.
func orFiles(complete cobra.CompletionFunc) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, typed string) ([]cobra.Completion, cobra.ShellCompDirective) {
		if strings.IndexAny(typed, "./~") == 0 {
			return nil, cobra.ShellCompDirectiveDefault
		}
		return complete(cmd, args, typed)
	}
}

// afterValues completes only the argument after the word "values".
func afterValues(complete cobra.CompletionFunc) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, typed string) ([]cobra.Completion, cobra.ShellCompDirective) {
		if args[0] != "values" {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		return complete(cmd, args, typed)
	}
}

// ignoreArgs uses the completer of a first argument for a later one.
func ignoreArgs(find completer) completer {
	return func(ctx context.Context, a *cmdutil.App, cmd *cobra.Command, _ []string, typed string) []cobra.Completion {
		return find(ctx, a, cmd, nil, typed)
	}
}

// completeChartAddons omits the addons that are registered by address, which have no values.
func completeChartAddons(ctx context.Context, a *cmdutil.App, _ *cobra.Command, args []string, typed string) []cobra.Completion {
	return completeAddons(ctx, a, &cobra.Command{Use: "values"}, args, typed)
}

func completeAddonsAndCharts(ctx context.Context, a *cmdutil.App, cmd *cobra.Command, args []string, typed string) []cobra.Completion {
	return slices.Concat(completeAddons(ctx, a, cmd, args, typed), completeCatalogNames(ctx, a, cmd, args, typed))
}

// chartArgument returns the argument that names a chart, or "" if the arguments name only an addon.
func chartArgument(cmd *cobra.Command, args []string) string {
	hasSecondForm := slices.Contains([]string{"install", "upgrade", "render", "show"}, cmd.Name())
	if hasSecondForm && len(args) == 2 {
		return args[1]
	}
	if takesName(cmd) && !strings.ContainsAny(args[0], "./") {
		return ""
	}
	return args[0]
}
