package appmanifest

import (
	"cmp"
	"strings"
)

// Rows holds the database rows derived from a manifest. They are deterministic for a given manifest and Place.
type Rows struct {
	App        App
	Tiles      []TileRow
	Slots      []SlotRow
	Components []Component
}

// App is the row that the proxy and the launchpad use for an addon.
type App struct {
	Key         string
	ProxyKey    string // the key in proxy paths
	ProxyURL    string // the upstream URL
	BaseURL     string // the console's path in the portal, or the origin of an isolated addon
	Title       string
	Description string
	Icon        string
}

// TileRow is a tile on the launchpad.
type TileRow struct {
	Key         string
	App         string
	Title       string
	Description string
	Icon        string
	Target      string // below the app's BaseURL
	Space       Space  // zero for the default section
	Ord         int
}

// SlotRow is an entry for an extension point in another user interface.
type SlotRow struct {
	Key   string
	App   string
	Slot  string
	Kind  string
	Label string
	Icon  string
	URL   string
	Ord   int
}

// Place holds the deployment details needed to turn a manifest into rows.
type Place struct {
	// ProxyURL is the addon's address inside the cluster: http://<primary>.
	ProxyURL string
	// Workload is the name of the primary component's Deployment and Service.
	Workload string
	// PublicOrigin, if set, makes relative slot URLs absolute.
	PublicOrigin string
	// Origin is set for an isolated addon, which is served there instead of below the portal.
	Origin string
	// Space, if set, overrides the manifest's launchpad section.
	Space *Space
}

// BaseURL returns the path of an app's console.
func BaseURL(key string) string { return "/portal/app/" + key }

// Rows derives the database rows for m.
func (m *Manifest) Rows(p Place) Rows {
	base := cmp.Or(p.Origin, BaseURL(m.Service))
	app := App{
		Key:         m.Service,
		ProxyKey:    cmp.Or(m.ProxyKey, m.Service),
		ProxyURL:    p.ProxyURL,
		BaseURL:     base,
		Title:       cmp.Or(m.UI.App.Title, m.Service),
		Description: m.UI.App.Description,
		Icon:        m.UI.App.Icon,
	}

	var space Space
	switch {
	case p.Space != nil:
		space = *p.Space
	case m.UI.Space != nil:
		space = *m.UI.Space
	}

	rows := Rows{App: app, Components: m.ComponentsOrDefault(p.Workload)}
	for _, t := range m.UI.Tiles {
		rows.Tiles = append(rows.Tiles, TileRow{
			Key:         "addon." + m.Service + "." + t.Key,
			App:         app.Key,
			Title:       cmp.Or(t.Title, app.Title),
			Description: t.Description,
			Icon:        cmp.Or(t.Icon, app.Icon),
			Target:      Target(m.Service, base, t.Target),
			Space:       space,
			Ord:         t.Ord,
		})
	}

	if m.UI.Console && len(m.UI.Tiles) == 0 {
		rows.Tiles = []TileRow{{
			Key:         "addon." + m.Service,
			App:         app.Key,
			Title:       app.Title,
			Description: app.Description,
			Icon:        app.Icon,
			Target:      base,
			Space:       space,
		}}
	}

	for _, s := range m.UI.Slots {
		rows.Slots = append(rows.Slots, SlotRow{
			Key:   m.Service + "." + s.Key,
			App:   app.Key,
			Slot:  s.Slot,
			Kind:  s.Kind,
			Label: s.Label,
			Icon:  s.Icon,
			URL:   absolute(p.PublicOrigin, s.URL),
			Ord:   s.Ord,
		})
	}

	return rows
}

// Target resolves a manifest target below an app's base URL. The target may include the console's path in the portal.
func Target(app, base, target string) string {
	if rest, ok := strings.CutPrefix(target, BaseURL(app)); ok && (rest == "" || rest[0] == '/') {
		target = rest
	}
	if strings.HasPrefix(target, "#") {
		return base + "/" + target
	}
	return base + target
}

func absolute(origin, address string) string {
	if strings.HasPrefix(address, "/") {
		return strings.TrimSuffix(origin, "/") + address
	}
	return address
}
