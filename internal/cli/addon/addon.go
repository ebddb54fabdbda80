// Package addon implements the zae addon commands that manage addons on a server.
package addon

import (
	"time"

	"github.com/spf13/pflag"

	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/fault"
)

const defaultTimeout = 10 * time.Minute

// changeFlags are the flags of commands that change an addon.
type changeFlags struct {
	yes      bool
	wait     bool
	planOnly bool
	timeout  time.Duration
	output   cmdutil.Format
}

func (g *changeFlags) register(flags *pflag.FlagSet, wait bool) {
	flags.BoolVarP(&g.yes, "yes", "y", false, "do not ask")
	if wait {
		flags.Lookup("yes").Usage += "; a refused plan is never installed"
		flags.BoolVar(&g.wait, "wait", false, "wait until the addon is Ready and registered, and its Jobs are done")
	}
	flags.DurationVar(&g.timeout, "timeout", defaultTimeout, "`DURATION` that one wait may take, such as 90s")
	g.output.Register(flags)
}

// registerPlanOnly is for commands that plan a change before they install it.
func (g *changeFlags) registerPlanOnly(flags *pflag.FlagSet) {
	flags.BoolVar(&g.planOnly, "plan-only", false, "leave the change planned: zae addon install finishes it")
}

func (g *changeFlags) check() error {
	if g.planOnly && g.wait {
		return fault.New(fault.Usage, "--plan-only and --wait exclude each other").WithHint("what is only planned never gets Ready")
	}
	return cmdutil.CheckTimeout(g.timeout)
}
