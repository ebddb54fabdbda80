package cli

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"zaentrum.io/zae/internal/base/display"
)

// riskyFlags are never suggested for their spelling: a similar name can mean the opposite, as --reuse-values does for
// --reset-values. Every flag that starts with "delete" is risky too.
var riskyFlags = slices.Concat(
	// They discard values.
	strings.Fields("reset-values unset clear-secret unbind"),
	// They delete or overwrite data, or turn off its protection.
	strings.Fields(`accept accept-data-loss accept-loss adopt allow-unsaved datastore-name deletion-policy deletion-protection end-jobs
		external give-up ignore-custom-resources in-place no-backup skip skip-verify take-over with-data`),
	// They change access.
	strings.Fields(accessFlags+" allow-rule consumers-only returning show-secrets take"),
	// They extend or confirm any change.
	strings.Fields("all yes"),
)

func isRiskyFlag(name string) bool {
	return strings.HasPrefix(name, "delete") || slices.Contains(riskyFlags, name)
}

// flagHint returns the next step for an unknown flag, which includes its dashes.
func flagHint(cmd *cobra.Command, flag string) string {
	if hint := helmFlagHint(cmd, flag); hint != "" {
		return hint
	}
	if name, long := strings.CutPrefix(flag, "--"); long {
		similar := similarFlags(cmd, name)
		if len(similar) > 0 && len(similar) <= maxSuggestedFlags && !slices.ContainsFunc(similar, isRiskyFlag) {
			return "did you mean --" + strings.Join(similar, " or --") + "?"
		}
	}
	return "see: " + cmd.CommandPath() + " --help"
}

const maxSuggestedFlags = 3

// similarFlags returns the flags that name abbreviates or, if there are none, those with the closest spelling.
func similarFlags(cmd *cobra.Command, name string) []string {
	name = strings.ToLower(name)
	var abbreviated []string
	byDistance := map[int][]string{}
	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		if strings.HasPrefix(f.Name, name) {
			abbreviated = append(abbreviated, f.Name)
		}
		distance := display.Distance(name, f.Name)
		byDistance[distance] = append(byDistance[distance], f.Name)
	})
	const longName = 7 // two edits turn a shorter name into another word, such as --keep into --help
	switch {
	case len(abbreviated) > 0:
		return abbreviated
	case len(byDistance[1]) > 0 || len(name) < longName:
		return byDistance[1]
	}
	return byDistance[2]
}

// helmFlagHint explains what replaces a flag of Helm in a command of zae addon. It returns "" for other flags.
func helmFlagHint(cmd *cobra.Command, flag string) string {
	if !cmd.HasParent() || cmd.Parent().Name() != "addon" {
		return ""
	}

	has := func(name string) bool { return cmd.Flags().Lookup(name) != nil }

	switch flag {
	case "-n", "--namespace", "--create-namespace":
		if has("platform") {
			return "omit " + flag + "; the namespace comes from the file in --platform"
		}
		return "omit " + flag + "; addons run in the namespace of their zae server"
	case "-g", "--generate-name":
		if has("name") {
			return "omit " + flag + "; without NAME, the addon is named after its chart"
		}
	case "--keep-history":
		if has("keep-data") {
			return "to keep the data, version and values for a reinstall, pass --keep-data"
		}
	case "-a", "--all":
		if cmd.Name() == "status" || cmd.Name() == "values" {
			return "to list every input with its current value: zae addon inputs NAME"
		}
		if has("kept") {
			return "omit " + flag + " to list the addons in every state; for what removed addons left: zae addon list --kept"
		}
	case "-q", "--short":
		if has("kept") {
			return "to print only the names, pass -o name"
		}
	case "--revision":
		if cmd.Name() == "status" || cmd.Name() == "values" {
			return "for the values of each revision: zae addon history NAME -o json"
		}
	case "--ignore-not-found":
		if has("keep-data") {
			return "omit " + flag + "; the exit status is 3 if the addon does not exist"
		}
	case "--uninstalled":
		if has("kept") {
			return "to list what removed addons left: zae addon list --kept"
		}
	case "--no-hooks":
		return "omit " + flag + "; zae applies hooks as ordinary objects, so only the chart's values can turn one off"
	case "--force", "--recreate-pods":
		if cmd.Name() == "upgrade" || cmd.Name() == "rollback" {
			return "to restart an addon's pods: zae addon restart NAME"
		}
	case "--reuse-values", "--reset-then-reuse-values":
		if cmd.Name() == "add" {
			return "add replaces the values; to keep them: zae addon upgrade NAME"
		}
		if has("reuse-values") {
			return "pass --reuse-values, which also uses the new chart's defaults"
		}
		if cmd.Name() == "install" {
			return "to install an addon, or keep the values of an installed one: zae addon upgrade --install NAME CHART --reuse-values"
		}
		if has("reset-values") {
			return "omit " + flag + "; zae keeps the current values by default"
		}
	case "--username", "--password":
		if has("registry-config") {
			return "run helm registry login first, or pass --registry-config FILE"
		}
		if has("repo") {
			return "the server pulls charts with the credentials in a Secret: zae install --set registrySecret=NAME"
		}
	}

	return ""
}
