package completion

import (
	"cmp"
	"context"
	"strings"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/cli/cmdutil"
)

// registerCatalog completes the chart and the version of a command that takes a chart from the catalog.
func registerCatalog(a *cmdutil.App, cmd *cobra.Command) {
	if cmd.Annotations[cmdutil.AnnotationCatalogArg] == "" {
		return
	}
	cmd.ValidArgsFunction = withTimeout(a, completeCatalogNames)
	_ = cmd.RegisterFlagCompletionFunc("version", withTimeout(a, completeCatalogVersions)) // fails only without the flag
}

// completeCatalogNames offers SOURCE/NAME if the name is ambiguous or a source was typed, and otherwise NAME.
func completeCatalogNames(ctx context.Context, a *cmdutil.App, _ *cobra.Command, args []string, typed string) []cobra.Completion {
	if len(args) > 0 || strings.Contains(typed, ":") {
		return nil
	}
	c := cachedClient(ctx, a)
	if c == nil {
		return nil
	}
	got, err := c.SearchCatalog(ctx, typed, maxCompletions)
	if err != nil {
		return nil
	}
	sources := map[string]int{}
	for _, entry := range got.Doc.Charts {
		sources[entry.Name]++
	}
	var list []cobra.Completion
	for _, entry := range got.Doc.Charts {
		word := entry.Name
		if !strings.HasPrefix(word, typed) || (sources[word] > 1 && strings.HasPrefix(entry.ID, typed)) {
			word = entry.ID
		}
		list = appendCandidate(list, word, cmp.Or(entry.Description, entry.Title))
	}
	return list
}

func completeCatalogVersions(ctx context.Context, a *cmdutil.App, cmd *cobra.Command, args []string, typed string) []cobra.Completion {
	if len(args) == 0 || !cmdutil.IsCatalogName(args[0]) {
		return completeVersions(ctx, a, cmd, args, typed)
	}
	c := cachedClient(ctx, a)
	if c == nil || cmdutil.FlagValue(cmd, "repo") != "" {
		return nil
	}
	got, err := c.CatalogChart(ctx, args[0], "")
	if err != nil {
		return nil
	}
	var list []cobra.Completion
	for _, version := range got.Doc.Versions {
		list = appendCandidate(list, version, "")
	}
	return list
}
