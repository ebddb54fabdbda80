package service

import (
	"context"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/cli/shared/cmdutil"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/service/capability"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// suggester returns the names that the argument of a failed command may mean. It is best effort.
type suggester func(ctx context.Context, a *cmdutil.App, typed string, failure fault.Code) []string

// withSuggestions makes a command that takes an existing name suggest the nearest ones.
func withSuggestions(a *cmdutil.App, suggest suggester, cmd *cobra.Command) *cobra.Command {
	run := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		err := run(cmd, args)
		if err == nil {
			return nil
		}
		if near := suggest(cmd.Context(), a, args[0], fault.CodeOf(err)); len(near) > 0 {
			return fault.From(err).WithHint("did you mean %s?", strings.Join(near, " or "))
		}
		return err
	}
	return cmd
}

func nearestServices(ctx context.Context, a *cmdutil.App, typed string, failure fault.Code) (near []string) {
	ref, invalid := servicesv1.ParseRef(typed)
	if invalid == nil && failure != fault.NotFound {
		return nil
	}
	got, err := cmdutil.Fetch(ctx, a, (*client.Client).Services)
	if err != nil {
		return nil
	}
	ids := cmdutil.Names(got.Doc.Services, apitype.Service.ID)
	if invalid == nil && slices.Contains(ids, ref.String()) { // something else was not found
		return nil
	}
	kept := cmdutil.Names(got.Doc.Kept, func(s apitype.PrunedService) string { return s.Service })
	if invalid == nil && slices.Contains(kept, ref.String()) { // the name is not mistyped
		return nil
	}
	if id := display.Nearest(typed, ids); id != "" {
		return []string{id}
	}
	names := cmdutil.Names(got.Doc.Services, func(s apitype.Service) string { return s.Name })
	name := display.Nearest(typed[strings.LastIndex(typed, "/")+1:], names)
	for _, s := range got.Doc.Services {
		if s.Name == name {
			near = append(near, s.ID())
		}
	}
	return near
}

// nearestCapabilities also recognizes an operator by its kind of service, its Helm release or a part of its ID.
func nearestCapabilities(ctx context.Context, a *cmdutil.App, typed string, failure fault.Code) (near []string) {
	if failure != fault.NotFound {
		return nil
	}
	got, err := cmdutil.Fetch(ctx, a, (*client.Client).Capabilities)
	if err != nil {
		return nil
	}
	ids := cmdutil.Names(got.Doc.Capabilities, func(c servicesv1.CapabilityStatus) string { return c.Name })
	if slices.Contains(ids, typed) { // something else was not found
		return nil
	}
	if id := display.Nearest(typed, ids); id != "" {
		return []string{id}
	}
	catalog, err := capability.LoadCatalog("")
	if err != nil {
		return nil
	}
	kind, _ := servicesv1.ParseKind(typed) // an unknown kind has no operator
	for _, id := range ids {
		entry, builtIn := catalog.Get(id)
		isRelease := builtIn && entry.Release.Name == typed
		if isRelease || id == serviceplan.Capability(kind) || strings.Contains(id, typed) {
			near = append(near, id)
		}
	}
	return near
}
