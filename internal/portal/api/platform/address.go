package platform

import (
	"cmp"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/addon/appmanifest"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal/httpx"
)

// Registered is the response to registering an addon by address.
type Registered struct {
	apitype.AddressAnswer
	Key      string             `json:"key"`
	Tiles    int                `json:"tiles"`
	Slots    int                `json:"slots"`
	Commands int                `json:"commands"`
	Space    *apitype.Space     `json:"space"`
	Setup    *appmanifest.Setup `json:"setup"`
	Refresh  bool               `json:"refresh"`
	// Adopt is always false, because zae refuses to take over a manually registered app.
	Adopt bool `json:"adopt"`
	// PreviousAddress is set if the addon's address changes.
	PreviousAddress string `json:"previousAddress"`
}

// AddAddress serves POST /api/portal/addons.
func (h *Handlers) AddAddress(c *httpx.Call, in apitype.AddressRequest) (Registered, error) {
	result, err := h.Registration.RegisterAddress(c, in)
	if err != nil {
		return Registered{}, err
	}
	out := Registered{
		AddressAnswer: result.AddressAnswer,
		Key:           result.Name,
		Tiles:         len(result.Tiles),
		Slots:         len(result.Slots),
		Commands:      len(result.Manifest.Commands),
		Setup:         result.Manifest.Setup,
		Refresh:       result.Replaced,
	}
	if len(result.Tiles) > 0 {
		out.Space = result.Tiles[0].Space
	}
	if result.PreviousAddress != result.Address {
		out.PreviousAddress = result.PreviousAddress
	}
	return out, nil
}

// Unregistered is the response to removing an addon registered by address.
type Unregistered struct {
	Name    string `json:"name"`
	Removed struct {
		Tiles int `json:"tiles"`
		// Rows counts the slot entries.
		Rows int `json:"rows"`
		// Space is the key of a launchpad section that became empty.
		Space string `json:"space"`
	} `json:"removed"`
	RemainingWorkloads []string `json:"remainingWorkloads"`
}

// RemoveAddress serves DELETE /api/portal/addons/{name}.
func (h *Handlers) RemoveAddress(c *httpx.Call, in httpx.Empty) (Unregistered, error) {
	out := Unregistered{Name: c.Name, RemainingWorkloads: []string{}}
	addon, addonErr := h.Store.Addon(c.Ctx, c.Name)
	tiles, tilesErr := h.Store.Tiles(c.Ctx)
	if err := cmp.Or(addonErr, tilesErr); err != nil {
		return out, err
	}

	deleted, err := h.Registration.RemoveAddress(c, in)
	if err != nil || addon == nil {
		return out, err
	}

	for _, row := range deleted.Removed {
		if strings.HasPrefix(row, "slot/") {
			out.Removed.Rows++
		}
	}

	for _, tile := range tiles {
		if tile.App == c.Name {
			out.Removed.Tiles++
			out.Removed.Space = tile.Space.Key
		}
	}

	if slices.ContainsFunc(tiles, func(t appmanifest.TileRow) bool { return t.App != c.Name && t.Space.Key == out.Removed.Space }) {
		out.Removed.Space = ""
	}

	for _, component := range addon.Components {
		out.RemainingWorkloads = append(out.RemainingWorkloads, component.Workload)
	}
	return out, nil
}
