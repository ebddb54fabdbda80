package cmdutil

import (
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/fault"
)

// In NAME CHART, the second argument may be a secret that was typed after --set-secret PATH and a space.

// NameAndChartArgs requires Helm's arguments NAME CHART, without a flag that sets either.
func NameAndChartArgs(cmd *cobra.Command, args []string) error {
	if err := ExactArgs("NAME", "CHART")(cmd, args); err != nil {
		return err
	}
	if CheckName(args[0]) != nil {
		return fault.New(fault.Usage, "too many arguments, or the first one is not an addon name").WithHint(secretHint)
	}
	for _, flag := range []string{"name", "chart"} {
		if cmd.Flags().Changed(flag) {
			return fault.New(fault.Usage, "NAME CHART and --%s are mutually exclusive", flag)
		}
	}
	return nil
}

const secretHint = "to pass a secret, use --set-secret PATH=env:NAME or PATH=@FILE; to be prompted, put that flag after the chart"

// NotAChart returns the error for a second argument that is none of the accepted forms. It does not repeat the argument.
// repoHint explains what replaces Helm's REPOSITORY/NAME.
func (a *App) NotAChart(arg, forms, repoHint string) error {
	f := fault.New(fault.Usage, "the second argument is not %s; it is not shown, because it may be a secret", forms)
	switch {
	case a.FollowsSecretFlag(arg):
		return f.WithHint(secretHint)
	case IsCatalogName(arg) && !strings.HasSuffix(arg, ".tgz"):
		return f.WithHint("%s", repoHint)
	}
	return f
}

// IsChartLocation reports whether a second argument is an existing path or a chart's URL, and so is safe to print.
func (a *App) IsChartLocation(arg string) bool {
	if strings.HasPrefix(arg, "oci://") {
		return true
	}
	if strings.HasPrefix(arg, "https://") { // so is a webhook's secret URL
		return !a.FollowsSecretFlag(arg)
	}
	_, err := os.Stat(arg)
	return err == nil
}

// FollowsSecretFlag reports whether arg comes after a --set-secret that has no source.
func (a *App) FollowsSecretFlag(arg string) bool {
	args := a.Process.Args
	for i, word := range args {
		path, isFlag := strings.CutPrefix(word, "--set-secret=")
		rest := args[i+1:]
		if word == "--set-secret" && len(rest) > 0 {
			isFlag = true
			path = rest[0]
			rest = rest[1:]
		}
		hasSource := strings.Contains(path, "=")
		if isFlag && !hasSource && slices.Contains(rest, arg) {
			return true
		}
	}
	return false
}
