package completion

import (
	"context"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/cli/cmdutil"
)

func takesComponent(cmd *cobra.Command) bool { return strings.Contains(cmd.Use, "COMPONENT") }
func takesJob(cmd *cobra.Command) bool       { return strings.Contains(cmd.Use, "JOB") }

// takesWorkload reports whether the second argument is a component or Job of the addon in the first.
func takesWorkload(cmd *cobra.Command) bool {
	return takesName(cmd) && (takesComponent(cmd) || takesJob(cmd))
}

func completeWorkloads(ctx context.Context, a *cmdutil.App, cmd *cobra.Command, args []string, _ string) []cobra.Completion {
	doc := getAddon(ctx, a, args[0])
	if doc == nil {
		return nil
	}
	var list []cobra.Completion
	if takesComponent(cmd) {
		for _, c := range doc.Components {
			list = appendCandidate(list, c.Name, "component")
		}
	}
	if takesJob(cmd) {
		for _, j := range doc.Jobs {
			list = appendCandidate(list, j.Name, "Job, "+string(j.State))
		}
	}
	return list
}

// completeContainers completes --container from the pods of the selected addon or workload.
func completeContainers(ctx context.Context, a *cmdutil.App, _ *cobra.Command, args []string, _ string) []cobra.Completion {
	c := cachedClient(ctx, a)
	if c == nil || len(args) == 0 {
		return nil
	}
	got, err := c.Pods(ctx, args[0])
	if err != nil {
		return nil
	}
	var list []cobra.Completion
	for _, pod := range got.Doc.Pods {
		if len(args) > 1 && pod.Workload != args[1] {
			continue
		}
		for _, name := range pod.Containers {
			list = appendCandidate(list, name, "")
		}
	}
	slices.Sort(list)
	return slices.Compact(list)
}
