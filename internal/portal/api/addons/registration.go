package addons

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"

	"zaentrum.io/zae/internal/addon/appmanifest"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/store"
)

// Registration is a chart addon's registration status.
type Registration struct {
	Registered bool
	Error      string // from the last failed attempt
	Attempt    store.Attempt
	URL        string // the target of its first tile
	HasSetup   bool
}

// RegistrationOf reads a chart addon's registration status from the database.
func (s *Service) RegistrationOf(ctx context.Context, name string) (out Registration, _ error) {
	addon, err := s.Store.Addon(ctx, name)
	if err != nil {
		return out, err
	}
	if addon != nil && addon.Source == store.SourceChart {
		tiles, err := s.firstTiles(ctx)
		if err != nil {
			return out, err
		}
		out = Registration{Registered: true, URL: tiles[name].Target, HasSetup: hasSetup(*addon)}
	}
	if out.Attempt, err = s.Store.Attempt(ctx, name); err != nil {
		return out, err
	}
	failure, err := s.Store.Failure(ctx, name)
	if err != nil {
		return out, err
	}
	if failure != nil {
		out.Error = failure.Message
	}
	return out, nil
}

// registrationOrOutage reports an outage of the database as the registration's error. The rest of an addon's status is in
// the cluster, and an admin needs it most when a lost node has taken both the addon and the database.
func (s *Service) registrationOrOutage(ctx context.Context, name string) (Registration, error) {
	ctx, cancel := context.WithTimeout(ctx, s.RegistrationTimeout)
	defer cancel()
	registered, err := s.RegistrationOf(ctx, name)
	if err != nil && fault.CodeOf(err) == fault.Database {
		return Registration{Error: "not verified, because " + err.Error()}, nil
	}
	return registered, err
}

// Registrations reads all registrations at once, and returns a function that looks one up.
func (s *Service) Registrations(ctx context.Context) (func(name string) Registration, error) {
	registered, failures, err := s.registered(ctx)
	if err != nil {
		return nil, err
	}
	attempts, err := s.Store.Attempts(ctx)
	if err != nil {
		return nil, err
	}
	tiles, err := s.firstTiles(ctx)
	if err != nil {
		return nil, err
	}
	return func(name string) Registration {
		out := Registration{Error: failures[name].Message, Attempt: attempts[name]}
		if addon := registered[name]; addon.Source == store.SourceChart {
			out.Registered = true
			out.URL = tiles[name].Target
			out.HasSetup = hasSetup(addon)
		}
		return out
	}, nil
}

// firstTiles returns each app's first tile.
func (s *Service) firstTiles(ctx context.Context) (map[string]appmanifest.TileRow, error) {
	tiles, err := s.Store.Tiles(ctx)
	if err != nil {
		return nil, err
	}
	slices.SortStableFunc(tiles, func(a, b appmanifest.TileRow) int { return cmp.Compare(a.Ord, b.Ord) })
	first := map[string]appmanifest.TileRow{}
	for _, tile := range slices.Backward(tiles) {
		first[tile.App] = tile
	}
	return first, nil
}

func hasSetup(a store.Addon) bool {
	var manifest struct {
		Setup *struct{} `json:"setup"`
	}
	return json.Unmarshal(a.Manifest, &manifest) == nil && manifest.Setup != nil
}
