package cmdutil

import (
	"context"
	"time"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
)

// The default timeouts of a change to an addon.
const (
	ChangeTimeout = 10 * time.Minute
	AtomicTimeout = 5 * time.Minute
)

// GetIfExists returns nil if the addon is not found.
func GetIfExists(ctx context.Context, c *client.Client, name string) (*apitype.AddonChart, error) {
	got, err := c.Get(ctx, name)
	if fault.CodeOf(err) == fault.NotFound {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	return &got.Doc, nil
}

// WarnManaged warns if a tool such as Flux, Argo CD or kubectl applies the addon. doc may be nil.
func WarnManaged(a *App, doc *apitype.AddonChart, consequence string) {
	if doc != nil && doc.ManagedBy != "" {
		a.Err.Warnf("%s is managed by %s; %s", doc.Name, doc.ManagedBy, consequence)
	}
}

// IsBound reports whether a secret input is bound to a service.
func IsBound(doc *apitype.AddonChart, path string) bool {
	_, ok := doc.SecretRefs[path].Binding(doc.Name, path)
	return ok
}
