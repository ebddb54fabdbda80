package platform

import (
	"slices"

	"k8s.io/utils/ptr"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal/httpx"
)

// Launchpad holds the tiles by section, in display order. The default section has an empty key.
type Launchpad struct {
	Spaces []section `json:"spaces"`
}

type section struct {
	apitype.Space
	Tiles []apitype.Tile `json:"tiles"`
}

// Launchpad serves GET /api/portal/launchpad.
func (h *Handlers) Launchpad(c *httpx.Call, in httpx.Empty) (Launchpad, error) {
	all, err := h.Registration.Tiles(c, in)
	sections := []section{}
	for _, tile := range all.Tiles {
		space := ptr.Deref(tile.Space, apitype.Space{})
		i := slices.IndexFunc(sections, func(s section) bool { return s.Key == space.Key })
		if i < 0 {
			i, sections = len(sections), append(sections, section{Space: space})
		}
		sections[i].Tiles = append(sections[i].Tiles, tile)
	}
	return Launchpad{Spaces: sections}, err
}

// Spaces serves GET /api/portal/spaces.
func (h *Handlers) Spaces(c *httpx.Call, in httpx.Empty) ([]apitype.Space, error) {
	launchpad, err := h.Launchpad(c, in)
	spaces := []apitype.Space{}
	for _, s := range launchpad.Spaces {
		if s.Key != "" {
			spaces = append(spaces, s.Space)
		}
	}
	return spaces, err
}

// Slot serves GET /api/portal/slots/{slot}.
func (h *Handlers) Slot(c *httpx.Call, in httpx.Empty) ([]apitype.Slot, error) {
	all, err := h.Registration.Slots(c, in)
	return slices.DeleteFunc(all.Slots, func(s apitype.Slot) bool { return s.Slot != c.Request.PathValue("slot") }), err
}
