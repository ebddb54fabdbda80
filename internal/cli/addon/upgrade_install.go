package addon

import (
	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/cli/shared/cmdutil"
	"zaentrum.io/zae/internal/cli/shared/valueflags"
	"zaentrum.io/zae/internal/fault"
)

// runUpgradeOrInstall implements --install. It continues as zae addon add, unless an installed addon keeps its values.
func runUpgradeOrInstall(cmd *cobra.Command, a *cmdutil.App, name string, o *upgradeOptions, first firstInstallFlags) error {
	if o.chart.ref == "" {
		return fault.New(fault.Usage, "CHART is missing")
	}
	for _, flag := range []string{"clear-secret", "unbind"} { // zae addon add has neither
		if cmd.Flags().Changed(flag) {
			return fault.New(fault.Usage, "--%s and --install are mutually exclusive", flag)
		}
	}

	ctx := cmd.Context()
	add := o.asAdd(name)
	add.firstInstallFlags = first
	ch, existing, err := add.begin(ctx, a)
	if err != nil {
		return err
	}

	replacesValues := o.resetValues || (len(ch.values.Merged) > 0 && !o.reuseValues)
	if replacesValues || !wasAccepted(existing) {
		return add.apply(ctx, ch, existing)
	}

	if first.temporary && !existing.Temporary {
		return fault.New(fault.Conflict, "addon %s already exists, and is not temporary; %s", name, valueflags.NothingSent).
			WithHint("omit --temporary, or choose another name")
	}
	if err := ch.start(ctx, existing); err != nil {
		return ch.noteCancelled(err)
	}
	o.chart = add.chart // it is resolved
	return o.apply(ctx, ch)
}

// asAdd returns the options with which zae addon add installs the same chart.
func (o *upgradeOptions) asAdd(name string) *addOptions {
	return &addOptions{
		changeFlags: o.changeFlags,
		values:      o.values,
		chart:       o.chart,
		route:       o.route,
		name:        name,
		adopt:       o.adopt,
		resetValues: o.resetValues,
	}
}
