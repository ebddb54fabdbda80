// Package platform serves the addon endpoints in the JSON formats that the zaentrum platform's own clients expect.
// Responses also include zae's own fields, unless they conflict with the platform's.
package platform

import (
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal/api/addons"
	"zaentrum.io/zae/internal/portal/controller/registration"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/store"
)

// Handlers wraps zae's own handlers.
type Handlers struct {
	Addons       *addons.Service
	Registration *registration.Service
	Store        store.Store
}

// AddonChart is an addon whose plan lists its changes as strings.
type AddonChart struct {
	apitype.AddonChart
	Plan *plan `json:"plan,omitempty"`
}

type plan struct {
	v1alpha1.Plan
	Changes v1alpha1.PlatformChanges `json:"changes"`
}

// GetChart serves GET /api/portal/addon-charts/{name}.
func (h *Handlers) GetChart(c *httpx.Call, in httpx.Empty) (AddonChart, error) {
	doc, err := h.Addons.Get(c, in)
	out := AddonChart{AddonChart: doc}
	if doc.Plan != nil {
		out.Plan = &plan{Plan: *doc.Plan, Changes: doc.Plan.Changes.Platform()}
	}
	return out, err
}
