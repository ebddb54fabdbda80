package completion

import (
	"context"
	"strings"

	"github.com/spf13/cobra"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/cli/cmdutil"
)

func completeKinds(context.Context, *cmdutil.App, *cobra.Command, []string, string) (list []cobra.Completion) {
	for _, kind := range servicesv1.Kinds() {
		list = append(list, kind.Alias()+"/")
	}
	return list
}

// completeServices offers the existing services. A usage line such as postgres/NAME limits them to one kind.
func completeServices(ctx context.Context, a *cmdutil.App, cmd *cobra.Command, _ []string, _ string) (list []cobra.Completion) {
	c := cachedClient(ctx, a)
	if c == nil {
		return nil
	}
	got, err := c.Services(ctx)
	if err != nil {
		return nil
	}
	kind, _, _ := strings.Cut(strings.TrimPrefix(firstArgument(cmd), "["), "/")
	for _, s := range got.Doc.Services {
		if kind == "KIND" || kind == s.Kind {
			list = appendCandidate(list, s.ID(), string(s.Status.Phase))
		}
	}
	return list
}
