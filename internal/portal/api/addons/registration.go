package addons

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"

	"zaentrum.io/zae/internal/addon/appmanifest"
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
		urls, err := s.urls(ctx)
		if err != nil {
			return out, err
		}
		out = Registration{Registered: true, URL: urls[name], HasSetup: hasSetup(*addon)}
	}
	if out.Attempt, err = s.Store.Attempt(ctx, name); err != nil {
		return out, err
	}
	failure, err := s.Store.Failure(ctx, name)
	if failure != nil {
		out.Error = failure.Message
	}
	return out, err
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
	urls, err := s.urls(ctx)
	return func(name string) Registration {
		out := Registration{Error: failures[name].Message, Attempt: attempts[name]}
		if addon := registered[name]; addon.Source == store.SourceChart {
			out.Registered, out.URL, out.HasSetup = true, urls[name], hasSetup(addon)
		}
		return out
	}, err
}

// urls returns the target of each app's first tile.
func (s *Service) urls(ctx context.Context) (map[string]string, error) {
	tiles, err := s.Store.Tiles(ctx)
	slices.SortStableFunc(tiles, func(a, b appmanifest.TileRow) int { return cmp.Compare(a.Ord, b.Ord) })
	urls := map[string]string{}
	for _, tile := range slices.Backward(tiles) {
		urls[tile.App] = tile.Target
	}
	return urls, err
}

func hasSetup(a store.Addon) bool {
	var manifest struct {
		Setup *struct{} `json:"setup"`
	}
	return json.Unmarshal(a.Manifest, &manifest) == nil && manifest.Setup != nil
}
