package service

import (
	"context"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
)

func newCapabilityClaim(a *cmdutil.App) *cobra.Command {
	var o writeFlags
	cmd := &cobra.Command{
		Use:   "claim ID",
		Short: "let zae manage an adopted Helm release",
		Long: `Mark an operator's Helm release as owned by zae, for example after a manual helm upgrade.

From then on, zae upgrades the release to the pinned version and uninstalls it when no service needs
it. If no service needs it now, it is uninstalled immediately.`,
		Example: `  zae capability claim cloudnative-pg --wait`,
		Args:    cmdutil.ExactArgs("ID"),
		PreRunE: checkCapabilityID,
		RunE:    cmdutil.RunE(func(ctx context.Context, args []string) error { return runClaim(ctx, a, args[0], &o) }),
	}
	o.register(cmd.Flags(), "the controller has processed the claim")
	return cmd
}

func runClaim(ctx context.Context, a *cmdutil.App, id string, o *writeFlags) error {
	c, err := o.connect(ctx, a)
	if err != nil {
		return err
	}
	got, err := c.ClaimCapability(ctx, id, client.WriteOptions{DryRun: true})
	if err != nil {
		return err
	}
	report := func(result string) error {
		return a.Print(o.output, got.Raw, []string{id}, func() { a.Out.Printf("%s %s\n", id, result) })
	}
	if len(got.Doc.Plan.Steps) == 0 {
		return report("is already owned")
	}
	if err := o.review(ctx, a, id, got.Doc.Plan, nil); err != nil {
		return err
	}
	if o.dryRun {
		return report("was not claimed (dry run)")
	}
	writeCtx, cancel := a.WriteContext(ctx)
	defer cancel()
	if got, err = c.ClaimCapability(writeCtx, id, client.WriteOptions{}); err != nil {
		return err
	}
	hint := "to check: zae capability show " + id
	if !o.wait || got.Doc.Request == "" {
		defer a.Err.Printf("%s\n", hint)
		return report("is being claimed")
	}
	if err := o.poll(ctx, a, hint, func() (string, error) { return claimState(ctx, c, id, got.Doc.Request) }); err != nil {
		return err
	}
	return report("was claimed")
}

// claimState returns a progress message for a claim request, or "" once it has succeeded.
func claimState(ctx context.Context, c *client.Client, id, request string) (string, error) {
	switch got, err := c.Capability(ctx, id); {
	case err != nil:
		return "", err
	case got.Doc.Claim == nil || got.Doc.Claim.Request != request:
		return "waiting for the services controller", nil
	case got.Doc.Claim.Error != "":
		return "", fault.New(fault.Refused, "the claim failed: %s", got.Doc.Claim.Error)
	default:
		return "", nil
	}
}
