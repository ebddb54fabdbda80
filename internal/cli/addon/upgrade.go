package addon

import (
	"context"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/valueflags"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/inputs"
)

type upgradeOptions struct {
	changeFlags
	values               valueflags.Flags
	ref, version, digest string
	loopback             []string
}

// NewUpgrade returns the zae addon upgrade command.
func NewUpgrade(a *cmdutil.App) *cobra.Command {
	var o upgradeOptions
	cmd := &cobra.Command{
		Use:        "upgrade NAME",
		SuggestFor: []string{"update"},
		Short:      "change an addon's chart, values or secret inputs",
		Long: `Change an addon's version, chart, values or secret inputs. New values are merged over the current
ones. The deployed version keeps running until you confirm the plan; if the plan is not installed,
the change is reverted.

Without any change, zae offers the newer versions in the chart's registry. Without a terminal, it
lists them and exits with status 2. If the server cannot list versions, zae queries the registry
anonymously.

Pass the current --version to pull it again. If nothing changed, no update is sent.`,
		Example: `  zae addon upgrade example --version 1.3.0 --wait
  zae addon upgrade example --set worker.replicas=3 --unset worker.logLevel --yes
  zae addon upgrade example --set-secret database.url=env:DATABASE_URL --yes`,
		Args:    cmdutil.ExactArgs("NAME"),
		PreRunE: checkNameArg,
		RunE:    cmdutil.RunE(func(ctx context.Context, args []string) error { return runUpgrade(ctx, a, args[0], &o) }),
	}
	flags := cmd.Flags()
	flags.StringVar(&o.version, "version", "", "chart `VERSION`")
	flags.StringVar(&o.digest, "digest", "", "expected `DIGEST` of the chart archive (sha256:…)")
	flags.StringVar(&o.ref, "chart", "", "switch to the chart at `REF`")
	cmdutil.RegisterLoopback(flags, &o.loopback)
	o.values.Register(flags, true)
	o.register(flags, true)
	o.registerPlanOnly(flags)
	return cmd
}

func runUpgrade(ctx context.Context, a *cmdutil.App, name string, o *upgradeOptions) error {
	if o.ref != "" { // validate before sending anything
		if _, err := chart.Source(o.ref, o.version, o.digest); err != nil {
			return cmdutil.UsageError(err)
		}
	}
	parsed, err := o.values.Parse()
	if err != nil {
		return err
	}
	if parsed.Empty() && o.ref == "" && o.version == "" && o.digest == "" {
		if o.version, err = chooseVersion(ctx, a, name, o); err != nil || o.version == "" {
			return err
		}
	}
	ch, err := newChangeToExisting(ctx, a, name, &o.changeFlags, &o.values)
	if err != nil {
		return err
	}
	patch, err := o.patch(ch)
	if err != nil {
		return err
	}
	ch.noteUnknownRefs(ctx)
	if err := valueflags.PromptSecrets(ctx, a, ch.values, valueflags.PlannedSchema(ch.before)); err != nil { // fills the map that the patch shares
		return ch.noteCancelled(err)
	}
	if o.ref == "" && o.version == "" && o.digest == "" && ch.isNoopPatch(patch) {
		ch.noop = true
		return ch.finish(ctx, nil)
	}
	return ch.run(ctx, ch.patch(ctx, patch))
}

// patch builds the request. It always suspends the addon, so that the change is planned first.
func (o *upgradeOptions) patch(ch *change) (apitype.PatchRequest, error) {
	patch := apitype.PatchRequest{
		SecretValues: ch.values.Secrets, SecretRefs: ch.values.Refs, ClearSecrets: ch.values.Clear, Suspend: new(true),
	}
	if o.ref != "" || o.version != "" || o.digest != "" {
		ref, version := o.ref, o.version
		if ref == "" {
			ref = ch.before.Chart.Ref
			switch {
			case version == "": // only --digest is set
				version = ch.before.Chart.Version
			case !strings.HasPrefix(ref, "oci://"):
				return patch, fault.New(fault.Usage, "cannot use --version: %s was installed from an archive URL; %s", ch.name, valueflags.NothingSent).
					WithHint("pass --chart with the URL of the new archive")
			}
		}
		src, err := chart.Source(ref, version, o.digest)
		if err != nil {
			return patch, cmdutil.UsageError(err)
		}
		if o.ref != "" {
			patch.Chart = &src.Ref
		}
		if src.Version != "" && src.Version != ch.before.Chart.Version || o.ref != "" {
			patch.Version = &src.Version
		}
		if o.digest != "" {
			patch.Digest = &src.Digest
		}
	}
	ref := ch.before.Chart.Ref
	if patch.Chart != nil {
		ref = *patch.Chart
	}
	if err := ch.values.CheckPlainSecretsFor(ch.before, ref); err != nil {
		return patch, err
	}
	schema := valueflags.PlannedSchema(ch.before)
	if patch.Chart == nil && patch.Version == nil && patch.Digest == nil {
		if err := ch.values.Validate(schema); err != nil {
			return patch, err
		}
	} else {
		ch.values.Retype(schema) // the new chart's schema is unknown until it is planned
		if err := ch.values.CheckLossless(valueflags.NothingSent); err != nil {
			return patch, err
		}
	}
	if err := ch.checkClearSecrets(schema); err != nil {
		return patch, err
	}
	if ch.values.Merged == nil && len(ch.values.Unset) == 0 {
		return patch, nil
	}
	previous, err := valueflags.Normalize(ch.before.Values)
	if err != nil {
		return patch, err
	}
	if previous, err = ch.values.ApplyUnset(previous, "the plain values of "+ch.name); err != nil {
		return patch, err
	}
	tree := ch.values.ApplyTo(previous)
	patch.Values = &tree
	return patch, nil
}

// checkClearSecrets rejects unknown --clear-secret paths, since a typo would leave the intended secret in place. A
// declared secret that is already clear is accepted.
func (ch *change) checkClearSecrets(schema *inputs.Schema) error {
	for _, path := range ch.values.Clear {
		if slices.Contains(ch.before.SecretKeys, path) {
			continue
		}
		if in, _ := schema.Input(path); in.Secret {
			ch.a.Err.Printf("note: %s is not set\n", path)
			continue
		}
		refusal := fault.New(fault.Usage, "--clear-secret %s: no such secret input is set; %s", path, valueflags.NothingSent)
		switch near := valueflags.NearPath(path, ch.before.SecretKeys); {
		case near != "":
			return refusal.WithHint("did you mean %s?", near)
		case len(ch.before.SecretKeys) == 0:
			return refusal.WithHint("no secret inputs are set")
		default:
			return refusal.WithHint("secret inputs that are set: %s", fault.JoinFirst(ch.before.SecretKeys))
		}
	}
	return nil
}
