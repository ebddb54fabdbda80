package cmdutil

import "github.com/spf13/pflag"

// RegisterWait adds --wait to a command that makes a change. until completes "wait until".
func RegisterWait(flags *pflag.FlagSet, wait *bool, until string) *pflag.Flag {
	flags.BoolVar(wait, "wait", false, "wait until "+until+" (default on a terminal)")
	return flags.Lookup("wait")
}

// WaitsByDefault reports whether a change waits for its result although --wait, which may be nil, was not passed.
func (a *App) WaitsByDefault(wait *pflag.Flag) bool {
	return wait != nil && !wait.Changed && a.Interactive()
}
