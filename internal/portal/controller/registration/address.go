package registration

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/appmanifest"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/audit"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/store"
)

// AddAddress serves POST /api/portal/addons, which registers an addon that zae does not deploy.
func (s *Service) AddAddress(c *httpx.Call, in apitype.AddressRequest) (apitype.AddressAnswer, error) {
	out, err := s.RegisterAddress(c, in)
	return out.AddressAnswer, err
}

// AddressResult is the outcome of a registration by address.
type AddressResult struct {
	apitype.AddressAnswer
	Manifest *appmanifest.Manifest
	// PreviousAddress is empty for a new addon.
	PreviousAddress string
}

// RegisterAddress is AddAddress with the details that the platform's response format needs.
func (s *Service) RegisterAddress(c *httpx.Call, in apitype.AddressRequest) (AddressResult, error) {
	var zero AddressResult
	if in.DryRun {
		audit.From(c.WriteCtx).SetDryRun()
		c.Status = http.StatusOK
	}

	address, err := appmanifest.ParseAddress(in.ProxyURL, s.Cluster.Namespace)
	if err != nil {
		return zero, fmt.Errorf("proxyUrl: %w", err)
	}
	if address.Namespace == "" {
		if err := s.Cluster.CheckNotReserved("proxyUrl: Service", address.Service); err != nil {
			return zero, err
		}
	}
	if in.Space != "" && !appmanifest.IsKey(in.Space) {
		return zero, httpx.Invalid("space may only contain letters, digits, '-', '_' and '.'")
	}

	manifest, err := s.Fetcher.manifest(c.Ctx, address.URL())
	if err != nil {
		return zero, manifestFault(err)
	}
	audit.From(c.WriteCtx).SetAddon(manifest.Service)

	if err := s.checkAddressConflicts(c.Ctx, manifest, address); err != nil {
		return zero, err
	}

	r := store.Registration{
		Source:         store.SourceAddress,
		Manifest:       manifest,
		At:             s.Now(),
		ReplaceAddress: in.ReplaceAddress,
		DryRun:         in.DryRun,
		Place:          appmanifest.Place{ProxyURL: address.URL(), Workload: address.Workload(), PublicOrigin: s.PublicOrigin},
	}

	if in.Space != "" {
		if r.Place.Space, err = s.space(c.Ctx, manifest, in.Space); err != nil {
			return zero, err
		}
	}

	before, err := s.Store.Addon(c.Ctx, manifest.Service)
	if err != nil {
		return zero, err
	}

	old := ""
	if before != nil {
		old = before.Address
	}
	audit.From(c.WriteCtx).SetAddress(old, old)

	if err := s.Store.Register(c.WriteCtx, r); err != nil {
		return zero, err
	}

	out := AddressResult{AddressAnswer: addressResponse(r, before != nil), Manifest: manifest, PreviousAddress: old}
	if before != nil {
		out.Changed = new(differs(manifest, before))
	}
	if in.DryRun {
		return out, nil
	}

	audit.From(c.WriteCtx).SetAddress(old, address.URL())
	// A chart addon with this name may have been created concurrently. It takes precedence, so undo the registration.
	if before == nil {
		if err := s.checkChartAddonNames(c.WriteCtx, manifest); err != nil {
			if _, undoErr := s.Store.Remove(c.WriteCtx, manifest.Service, store.SourceAddress); undoErr != nil {
				return zero, undoErr
			}
			return zero, err
		}
	}

	return out, nil
}

func differs(m *appmanifest.Manifest, registered *store.Addon) bool {
	doc, err := m.JSON()
	return err != nil || !bytes.Equal(doc, registered.Manifest)
}

// RefreshAvailable reports whether an addon registered by address is reachable and serves a manifest other than the
// registered one.
func (s *Service) RefreshAvailable(ctx context.Context, registered *store.Addon) bool {
	manifest, err := s.Fetcher.manifest(ctx, registered.Address)
	return err == nil && differs(manifest, registered)
}

func addressResponse(r store.Registration, replaced bool) apitype.AddressAnswer {
	rows := r.Manifest.Rows(r.Place)
	return apitype.AddressAnswer{
		Name:       rows.App.Key,
		Address:    r.Place.ProxyURL,
		Version:    r.Manifest.Version,
		DryRun:     r.DryRun,
		Replaced:   replaced,
		App:        apiApp(store.App{App: rows.App, Addon: rows.App.Key}),
		Tiles:      convert(rows.Tiles, apiTile),
		Slots:      convert(rows.Slots, apiSlot),
		Components: convert(rows.Components, func(c appmanifest.Component) apitype.PartOfAddress { return apitype.PartOfAddress(c) }),
	}
}

// manifestFault maps a failed manifest fetch to an error code that blames the addon, not the request.
func manifestFault(err error) error {
	f := fault.From(err)
	switch f.Code {
	case fault.Unreachable:
		return fault.New(fault.AddonDown, "%s", f.Message).WithCause(err).
			WithHint("check that the Service has ready pods and serves a manifest")
	case fault.Invalid:
		return fault.New(fault.Manifest, "%s", f.Message).WithCause(err)
	}
	return err
}

// checkAddressConflicts rejects names used by the platform or a chart addon. The store checks registered names.
func (s *Service) checkAddressConflicts(ctx context.Context, m *appmanifest.Manifest, address appmanifest.Address) error {
	if err := s.checkReservedNames(m, address.Workload()); err != nil {
		return err
	}
	if err := s.checkChartAddonNames(ctx, m); err != nil {
		return err
	}
	if !s.managesCharts(ctx) {
		return nil
	}
	all, err := s.Cluster.ListLive(ctx)
	if err != nil {
		return err
	}
	for _, part := range m.ComponentsOrDefault(address.Workload()) {
		for _, addon := range all {
			if ownsWorkload(addon, part.Workload) {
				return workloadTaken(part.Workload, addon.Name)
			}
		}
	}
	return nil
}

func (s *Service) checkReservedNames(m *appmanifest.Manifest, workload string) error {
	if err := s.Cluster.CheckNotReserved("service", m.Service); err != nil {
		return err
	}
	if err := s.Cluster.CheckNotReserved("proxyKey", m.ProxyKey); err != nil {
		return err
	}
	for _, part := range m.ComponentsOrDefault(workload) {
		if err := s.Cluster.CheckNotReserved("workload", part.Workload); err != nil {
			return err
		}
	}
	return nil
}

// checkChartAddonNames rejects a manifest whose name or proxy key matches a chart addon, registered or not.
func (s *Service) checkChartAddonNames(ctx context.Context, m *appmanifest.Manifest) error {
	if !s.managesCharts(ctx) {
		return nil
	}
	for _, name := range slices.Compact([]string{m.Service, cmp.Or(m.ProxyKey, m.Service)}) {
		switch _, err := s.Cluster.Get(ctx, name); {
		case err == nil:
			return fault.New(fault.NameTaken, "%s belongs to %s", name, store.OwnedByChart).
				WithHint("remove it first: zae addon remove %s", name)
		case fault.CodeOf(err) != fault.NotFound:
			return err
		}
	}
	return nil
}

// managesCharts reports whether chart addons can exist. On error it assumes so, which makes name checks fail closed.
func (s *Service) managesCharts(ctx context.Context) bool {
	note, err := s.Cluster.Availability(ctx)
	return err != nil || note == ""
}

func ownsWorkload(a *v1alpha1.ZaentrumAddon, workload string) bool {
	return slices.ContainsFunc(a.Status.Components, func(c v1alpha1.Component) bool { return c.Name == workload })
}

func workloadTaken(workload, addon string) error {
	return fault.New(fault.NameTaken, "workload %s belongs to addon %s", workload, addon)
}

// space returns the launchpad section with this key. It searches the manifest, then other addons' tiles, and otherwise
// returns a new section.
func (s *Service) space(ctx context.Context, m *appmanifest.Manifest, key string) (*appmanifest.Space, error) {
	if own := m.UI.Space; own != nil && own.Key == key {
		return own, nil
	}
	tiles, err := s.Store.Tiles(ctx)
	for _, t := range tiles {
		if t.Space.Key == key && t.App != m.Service {
			return &t.Space, err
		}
	}
	return &appmanifest.Space{Key: key, Title: key}, err
}

// RemoveAddress serves DELETE /api/portal/addons/{name}.
func (s *Service) RemoveAddress(c *httpx.Call, _ httpx.Empty) (apitype.DeleteAnswer, error) {
	out := apitype.DeleteAnswer{Name: c.Name, Removed: []string{}}
	owner, err := s.Store.Owner(c.Ctx, c.Name)
	if err != nil {
		return out, err
	}
	if owner == store.OwnedByChart {
		return out, fault.New(fault.NameTaken, "%s is %s", c.Name, owner).
			WithHint("remove it with: zae addon remove %s", c.Name)
	}
	existing, err := s.Store.Addon(c.Ctx, c.Name)
	if err != nil {
		return out, err
	}
	if existing != nil {
		audit.From(c.WriteCtx).SetAddress(existing.Address, "")
	}
	if out.Removed, err = s.Store.Remove(c.WriteCtx, c.Name, store.SourceAddress); err != nil {
		return out, err
	}
	if len(out.Removed) == 0 {
		return out, fault.New(fault.NotFound, "no addon %s is registered by address", httpx.Sanitize(c.Name)).
			WithHint("run zae addon list to see installed addons")
	}
	s.Log.Info("addon unregistered", "addon", c.Name, "rows", len(out.Removed))
	return out, nil
}
