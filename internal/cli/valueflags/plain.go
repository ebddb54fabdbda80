package valueflags

import "github.com/spf13/pflag"

// RegisterPlain adds --values and the --set flags, for charts that have no secret inputs.
func (g *Flags) RegisterPlain(flags *pflag.FlagSet) {
	flags.StringArrayVarP(&g.values, "values", "f", nil, "read values from a YAML or JSON `FILE`, or - for stdin (repeatable; later files win)")
	registerSettings(flags, &g.set)
}
