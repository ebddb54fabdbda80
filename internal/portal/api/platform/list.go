package platform

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"

	"golang.org/x/sync/errgroup"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/internal/addon/appmanifest"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/store"
)

// Limits for fetching the manifests of addons registered by address, so that a slow one cannot hold up the list.
const refreshConcurrency = 8

// Row is an entry in the addon list.
type Row struct {
	apitype.Addon
	Key              string             `json:"key"`
	ProxyURL         string             `json:"proxyUrl"`
	Version          string             `json:"version"`
	Tiles            int                `json:"tiles"`
	Slots            int                `json:"slots"`
	RefreshAvailable bool               `json:"refreshAvailable"`
	InstalledAt      *metav1.Time       `json:"installedAt,omitempty"`
	RefreshedAt      *metav1.Time       `json:"refreshedAt,omitempty"`
	Setup            *appmanifest.Setup `json:"setup"`
}

// List serves GET /api/portal/addons.
func (h *Handlers) List(c *httpx.Call, _ httpx.Empty) ([]Row, error) { return h.rows(c.Ctx, "") }

// Get serves GET /api/portal/addons/{name}.
func (h *Handlers) Get(c *httpx.Call, _ httpx.Empty) (Row, error) {
	rows, err := h.rows(c.Ctx, c.Name)
	if err != nil {
		return Row{}, err
	}
	if len(rows) == 0 {
		return Row{}, fault.New(fault.NotFound, "addon %s not found", c.Name)
	}
	return rows[0], nil
}

// rows returns the row of the named addon, or all rows if name is empty.
func (h *Handlers) rows(ctx context.Context, name string) ([]Row, error) {
	all, listErr := h.Addons.All(ctx)
	registered, addonsErr := h.Store.Addons(ctx)
	apps, appsErr := h.Store.Apps(ctx)
	if err := cmp.Or(listErr, addonsErr, appsErr); err != nil {
		return nil, err
	}

	ctx, cancel := context.WithTimeout(ctx, h.Addons.Cluster.Timing.Timeouts.ListRefresh)
	defer cancel()

	var fetches errgroup.Group
	fetches.SetLimit(refreshConcurrency)
	selected := slices.DeleteFunc(all.Addons, func(a apitype.Addon) bool { return name != "" && a.Name != name })
	rows := make([]Row, len(selected))
	for i, addon := range selected {
		row := &rows[i]
		*row = Row{Addon: addon, Key: addon.Name, Version: addon.DeployedVersion, InstalledAt: addon.ChangedAt}
		known := slices.IndexFunc(registered, func(a store.Addon) bool { return a.Key == addon.Name })
		app := slices.IndexFunc(apps, func(a store.App) bool { return a.Key == addon.Name })
		if !addon.Registered || known < 0 || app < 0 {
			continue
		}
		row.addRegistration(&registered[known], apps[app])

		if addon.Address != "" { // chart addons are refreshed automatically
			fetches.Go(func() error {
				row.RefreshAvailable = h.Registration.RefreshAvailable(ctx, &registered[known])
				return nil
			})
		}
	}

	return rows, fetches.Wait()
}

func (r *Row) addRegistration(addon *store.Addon, app store.App) {
	r.ProxyURL, r.Version, r.RefreshedAt = app.ProxyURL, cmp.Or(addon.Version, r.Version), &metav1.Time{Time: addon.RegisteredAt}
	var manifest appmanifest.Manifest
	if json.Unmarshal(addon.Manifest, &manifest) == nil {
		rows := manifest.Rows(appmanifest.Place{})
		r.Tiles, r.Slots, r.Setup = len(rows.Tiles), len(rows.Slots), manifest.Setup
	}
}
