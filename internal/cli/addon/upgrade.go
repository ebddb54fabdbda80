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

func NewUpgrade(a *cmdutil.App) *cobra.Command {
	var o upgradeOptions
	cmd := &cobra.Command{
		Use:        "upgrade NAME",
		SuggestFor: []string{"update"},
		Short:      "change an addon's chart, values or secret inputs: plan, ask, install",
		Long: `Change an addon to another version or chart, or its values and secret inputs. Values given here are
laid over those the addon has. What runs keeps running until the new plan is installed.

Without anything to change, the newer versions that its registry has are offered. The instance asks
the registry, and if it cannot, it is asked from here, anonymously; without a terminal, they are
listed, and the exit status is 2.

An upgrade that is not installed is put back to the chart, values, secret inputs and suspension
that were there before, and so is one whose plan changes nothing. With the version the addon has,
what its registry has by now is planned again. Where nothing else is asked for than before, nothing
is sent.`,
		Example: `  zae addon upgrade example --version 1.3.0 --wait
  zae addon upgrade example --set worker.replicas=3 --unset worker.logLevel --yes
  zae addon upgrade example --set-secret database.url=env:DATABASE_URL --yes`,
		Args: cmdutil.ExactArgs("NAME"),
		RunE: cmdutil.RunE(func(ctx context.Context, args []string) error { return runUpgrade(ctx, a, args[0], &o) }),
	}
	flags := cmd.Flags()
	flags.StringVar(&o.version, "version", "", "`VERSION` of the chart")
	flags.StringVar(&o.digest, "digest", "", "`DIGEST`, sha256:…, that the chart archive must have")
	flags.StringVar(&o.ref, "chart", "", "another chart, `REF`")
	cmdutil.RegisterLoopback(flags, &o.loopback)
	o.values.Register(flags, true)
	o.register(flags, true)
	o.registerPlanOnly(flags)
	return cmd
}

func runUpgrade(ctx context.Context, a *cmdutil.App, name string, o *upgradeOptions) error {
	if err := cmdutil.CheckName(name); err != nil {
		return err
	}
	if o.ref != "" { // with the version it may need, before anything is sent
		if _, err := chart.Source(o.ref, o.version, o.digest); err != nil {
			return cmdutil.UsageError(err)
		}
	}
	asked, err := o.values.Parse()
	if err != nil {
		return err
	}
	if asked.Empty() && o.ref == "" && o.version == "" && o.digest == "" {
		if o.version, err = chooseVersion(ctx, a, name, o); err != nil || o.version == "" {
			return err
		}
	}
	ch, err := newChangeToExisting(ctx, a, name, &o.changeFlags, &o.values)
	if err != nil {
		return err
	}
	defer ch.c.Close()
	patch, err := o.patch(ch)
	if err != nil {
		return err
	}
	ch.noteUnknownRefs(ctx)
	if err := valueflags.PromptSecrets(ctx, a, ch.values, valueflags.PlannedSchema(ch.before)); err != nil { // what it fills is in the patch
		return ch.noteCancelled(err)
	}
	if o.ref == "" && o.version == "" && o.digest == "" && ch.isNoopPatch(patch) {
		ch.noop = true
		return ch.finish(ctx, nil)
	}
	return ch.run(ctx, ch.patch(ctx, patch))
}

// patch is the change, planned first whatever it is.
func (o *upgradeOptions) patch(ch *change) (apitype.PatchRequest, error) {
	suspend := true
	patch := apitype.PatchRequest{
		SecretValues: ch.values.Secrets, SecretRefs: ch.values.Refs, ClearSecrets: ch.values.Clear, Suspend: &suspend,
	}
	if o.ref != "" || o.version != "" || o.digest != "" {
		ref, version := o.ref, o.version
		if ref == "" {
			ref = ch.before.Chart.Ref
			switch {
			case version == "": // only the digest is given
				version = ch.before.Chart.Version
			case !strings.HasPrefix(ref, "oci://"):
				return patch, fault.New(fault.Usage, "--version: the chart of %s is an archive behind a link, which is one version; %s", ch.name, valueflags.NothingSent).
					WithHint("give --chart with the link to the other one")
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
		ch.values.Retype(schema) // of another chart, its plan tells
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
	was, err := valueflags.Normalize(ch.before.Values)
	if err != nil {
		return patch, err
	}
	if was, err = ch.values.ApplyUnset(was, "the plain values of "+ch.name); err != nil {
		return patch, err
	}
	tree := valueflags.Overlay(was, ch.values.Merged)
	patch.Values = &tree
	return patch, nil
}

// checkClearSecrets refuses to clear what is no secret input that is set: a slip would leave the one that is meant. One that
// the chart declares may have been cleared before.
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
			return refusal.WithHint("none is set")
		default:
			return refusal.WithHint("set are %s", fault.Some(ch.before.SecretKeys))
		}
	}
	return nil
}
