// Package addons implements the endpoints that list, inspect and change chart addons. The controllers in
// atomicinstall and autoupdate write through it too.
package addons

import (
	"context"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/store"
)

// Service holds the handlers' dependencies.
type Service struct {
	// ReservedClients are the provider's clients that no route may name.
	ReservedClients []string

	Cluster      *cluster.Client
	Store        store.Store
	VersionCache *VersionCache
	// UpdateInterval is how often the update controller checks for newer versions. Zero turns off automatic updates.
	UpdateInterval time.Duration
	// RegistrationTimeout is how long an addon's status waits for the database.
	RegistrationTimeout time.Duration
	// Usage measures an addon's volumes and containers.
	Usage func(context.Context, *v1alpha1.ZaentrumAddon) []apitype.Usage
	// Problems explains why an addon does not work.
	Problems func(context.Context, *v1alpha1.ZaentrumAddon) []apitype.HealthProblem
	// Apps is where isolated addons are served.
	Apps route.Apps
	Now  func() time.Time

	published publishedVersions
}

// Availability serves GET /api/portal/addon-charts.
func (s *Service) Availability(c *httpx.Call, _ httpx.Empty) (apitype.Availability, error) {
	note, err := s.Cluster.Availability(c.Ctx)
	if err != nil {
		return apitype.Availability{}, err
	}
	features := []string{apitype.FeatureSharedRoute, apitype.FeaturePreviewArchive, apitype.FeatureCarryOver, apitype.FeatureTemporary}
	return apitype.Availability{Available: note == "", Note: note, AppsDomain: s.Apps.Domain, Features: features}, nil
}
