package client

import (
	"errors"
	"fmt"

	"zaentrum.io/zae/internal/fault"
)

var (
	// errUnknownEndpoint is the cause of a 404 from a zae server that lacks the endpoint.
	errUnknownEndpoint = errors.New("unknown endpoint")
	// errNotOnPlatform is the cause of the error for a call that the platform's portal-api does not serve.
	errNotOnPlatform = fmt.Errorf("not served by the platform's portal-api: %w", errors.ErrUnsupported)
)

const upgradeHint = "upgrade zae in the cluster"

// feature describes an endpoint that a server may lack.
type feature struct {
	// name completes "does not support".
	name string
	// hint is the next step if a server lacks the endpoint. Without it, a zae server's own 404 is returned.
	hint string
	// namesPlatform selects another error for the platform's portal-api: a fault.NotFound that names it, with platformHint.
	namesPlatform bool
	platformHint  string
}

// explainMissingEndpoint replaces the error from a server that lacks a feature's endpoint with a fault that wraps
// errors.ErrUnsupported. Its code is fault.Unavailable, unless the feature has namesPlatform.
func (c *Client) explainMissingEndpoint(err error, f feature) error {
	onPlatform := errors.Is(err, errNotOnPlatform)
	if onPlatform && f.namesPlatform {
		return c.unsupported(f.name).WithHint("%s", f.platformHint)
	}

	missing := onPlatform || errors.Is(err, errUnknownEndpoint)
	if !missing || f.hint == "" {
		return err
	}
	return fault.New(fault.Unavailable, "this server does not support %s", f.name).
		WithHint("%s", f.hint).WithCause(errors.ErrUnsupported)
}
