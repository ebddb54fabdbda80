// Package addon is the controller for ZaentrumAddon resources.
package addon

import (
	"context"

	"zaentrum.io/zae/internal/operator"
)

// Options configures the addon controller and its runtime.
type Options = operator.Options

// Run runs the addon controller until ctx is canceled.
func Run(ctx context.Context, o Options) error { return operator.Run(ctx, o) }
