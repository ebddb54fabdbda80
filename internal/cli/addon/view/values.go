package view

import (
	"cmp"
	"context"

	"zaentrum.io/zae/internal/cli/shared/cmdutil"
	"zaentrum.io/zae/internal/cli/shared/valuesfile"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/values"
)

// ErrValuesHidden is the error for a user who may see an addon, but not its values.
var ErrValuesHidden = fault.New(fault.Forbidden, "the viewer role cannot read values")

// PrintValues prints an addon's plain values, by default as YAML.
func PrintValues(ctx context.Context, a *cmdutil.App, name string, f cmdutil.Format) error {
	_, got, err := a.GetAddon(ctx, name)
	if err != nil {
		return err
	}
	if got.Doc.ValuesHidden {
		return ErrValuesHidden
	}
	if err := valuesfile.CheckNoSecrets(&got.Doc); err != nil {
		return err
	}
	tree := got.Doc.Values
	if tree == nil {
		tree = map[string]any{}
	}
	paths := cmdutil.Names(values.LeafPaths(tree), values.JoinPath)
	return a.Print(cmp.Or(f, cmdutil.FormatYAML), tree, paths, func() {})
}
