package addon

import (
	"context"

	"zaentrum.io/zae/internal/apitype"
)

// history caches an addon's deployed revision.
type history struct {
	addonClient
	deployed *apitype.Install // nil until it is loaded
}

// loadDeployed returns the latest revision, or nil if the history is unavailable.
func (h *history) loadDeployed(ctx context.Context) *apitype.Install {
	if h.deployed != nil {
		return h.deployed
	}
	got, err := h.c.History(ctx, h.name)
	if err != nil || len(got.Doc.Installs) == 0 {
		return nil
	}
	h.deployed = &got.Doc.Installs[0]
	return h.deployed
}
