package telemetry

import "context"

// Flush exports pending spans without shutting down.
func Flush(ctx context.Context, t *Tracing) error { return t.provider.ForceFlush(ctx) }
