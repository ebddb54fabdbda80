// Package appmanifest parses the capability manifest that an addon's primary Service serves, and derives its app, tile
// and slot rows. It does no I/O.
//
// Manifests are untrusted. A parsed manifest has no control characters and no paths that escape the addon. Errors name
// fields, but never quote their content.
package appmanifest

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	kjson "sigs.k8s.io/json"

	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/fault"
)

// WellKnownPath is where an addon's primary Service serves its manifest.
const WellKnownPath = "/.well-known/zaentrum-capability.json"

// MaxBytes is the maximum manifest size.
const MaxBytes = 256 << 10

// Kinds of service.
const (
	KindPlatform = "platform"
	KindAddon    = "addon"
)

// Manifest is a service's description of itself. Unknown fields are ignored.
type Manifest struct {
	// Service is the addon's name.
	Service string `json:"service"`
	Kind    string `json:"kind,omitempty"`
	Version string `json:"version,omitempty"`
	// ProxyKey is the key for the portal proxy when it differs from Service.
	ProxyKey   string      `json:"proxyKey,omitempty"`
	Commands   []Command   `json:"commands,omitempty"`
	Checks     []Check     `json:"checks,omitempty"`
	Topics     []string    `json:"topics,omitempty"`
	UI         UI          `json:"ui,omitzero"`
	Components []Component `json:"components,omitempty"`
	Setup      *Setup      `json:"setup,omitempty"`
	// Declared is set by zae if the manifest comes from the chart, so the application itself knows nothing of zae.
	Declared bool `json:"declared,omitempty"`
}

// Command is an operation that the service offers.
type Command struct {
	Name    string `json:"name"`
	Summary string `json:"summary,omitempty"`
	Method  string `json:"method,omitempty"`
	// Path is relative to the service.
	Path string `json:"path,omitempty"`
	Role string `json:"role,omitempty"`
}

// Check is a health check the service offers.
type Check struct {
	Name string `json:"name"`
	Path string `json:"path"`
}

// UI is what the service shows in the portal.
type UI struct {
	App AppInfo `json:"app,omitzero"`
	// Console requests a single tile that opens the console.
	Console bool   `json:"console,omitempty"`
	Space   *Space `json:"space,omitempty"`
	// Tiles replace the single console tile.
	Tiles []Tile `json:"tiles,omitempty"`
	Slots []Slot `json:"slots,omitempty"`
}

// AppInfo holds the app's display details.
type AppInfo struct {
	Title       string `json:"title,omitempty"`
	Description string `json:"description,omitempty"`
	Icon        string `json:"icon,omitempty"`
}

// Space is a launchpad section.
type Space struct {
	Key   string `json:"key"`
	Title string `json:"title,omitempty"`
	Ord   int    `json:"ord,omitempty"`
}

// Tile is one tile on the launchpad.
type Tile struct {
	Key         string `json:"key"`
	Title       string `json:"title,omitempty"`
	Description string `json:"description,omitempty"`
	Icon        string `json:"icon,omitempty"`
	// Target is a hash route or a path inside the console; empty opens the console.
	Target string `json:"target,omitempty"`
	Ord    int    `json:"ord,omitempty"`
}

// Slot is an entry for an extension point in another user interface.
type Slot struct {
	Key   string `json:"key"`
	Slot  string `json:"slot"`
	Kind  string `json:"kind,omitempty"`
	Label string `json:"label,omitempty"`
	Icon  string `json:"icon,omitempty"`
	// URL is a path on the public origin, or an http or https address.
	URL string `json:"url,omitempty"`
	Ord int    `json:"ord,omitempty"`
}

// Roles of a component.
const (
	RolePrimary  = "primary"
	RoleRequired = "required"
	RoleOptional = "optional"
)

// Component is one part of the addon: a Deployment and the Service of the same name.
type Component struct {
	Name     string   `json:"name"`
	Workload string   `json:"workload"`
	Role     string   `json:"role"`
	Summary  string   `json:"summary,omitempty"`
	Topics   []string `json:"topics,omitempty"`
}

// Setup is the checklist an admin works through before the addon is useful.
type Setup struct {
	Path     string         `json:"path"`
	Sections []SetupSection `json:"sections,omitempty"`
}

// SetupSection is one entry of the checklist.
type SetupSection struct {
	Key         string `json:"key"`
	Title       string `json:"title,omitempty"`
	Description string `json:"description,omitempty"`
	Required    bool   `json:"required,omitempty"`
	Target      string `json:"target,omitempty"`
	Ord         int    `json:"ord,omitempty"`
}

// Parse decodes and validates a manifest, and strips control characters from its display strings. The error is a
// fault.Invalid that lists all invalid fields.
func Parse(raw []byte) (*Manifest, error) {
	m := &Manifest{}
	if err := m.decode(raw); err != nil {
		return nil, err
	}
	m.Declared = false
	return m, nil
}

// decode reads a document over the defaults in m.
func (m *Manifest) decode(raw []byte) error {
	if len(raw) > MaxBytes {
		return fault.New(fault.Invalid, "manifest is larger than %d KiB", MaxBytes>>10)
	}
	if !utf8.Valid(raw) {
		return fault.New(fault.Invalid, "manifest is not valid UTF-8")
	}
	// Field names are case-sensitive: SERVICE is an unknown field.
	duplicates, err := kjson.UnmarshalStrict(raw, m, kjson.DisallowDuplicateFields)
	if err != nil {
		return decodeFault(err)
	}
	if len(duplicates) > 0 { // parsers disagree on which duplicate wins
		return fault.New(fault.Invalid, "manifest: %s", duplicates[0])
	}
	m.stripControlChars()
	if problems := m.validate(); len(problems) > 0 {
		return fault.New(fault.Invalid, "manifest: %s", strings.Join(problems, "; "))
	}
	return nil
}

// decodeFault replaces the decoder's error, which may quote the document.
func decodeFault(err error) error {
	if typed, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		if typed.Field == "" {
			return fault.New(fault.Invalid, "manifest is not a JSON object")
		}
		return fault.New(fault.Invalid, "manifest: %s has the wrong type", typed.Field)
	}
	if is, at := kjson.SyntaxErrorOffset(err); is {
		return fault.New(fault.Invalid, "manifest is not valid JSON: syntax error at byte %d", at)
	}
	return fault.New(fault.Invalid, "manifest is not valid JSON")
}

// stripControlChars keeps display strings from controlling a terminal or reordering text. In prose, a line break
// becomes a space.
func (m *Manifest) stripControlChars() {
	names := []*string{&m.Version, &m.UI.App.Icon}
	prose := []*string{&m.UI.App.Title, &m.UI.App.Description}
	for i := range m.Commands {
		c := &m.Commands[i]
		names = append(names, &c.Name, &c.Role)
		prose = append(prose, &c.Summary)
	}

	for i := range m.Checks {
		names = append(names, &m.Checks[i].Name)
	}

	for i := range m.Topics {
		names = append(names, &m.Topics[i])
	}

	if s := m.UI.Space; s != nil {
		prose = append(prose, &s.Title)
	}

	for i := range m.UI.Tiles {
		t := &m.UI.Tiles[i]
		names = append(names, &t.Icon)
		prose = append(prose, &t.Title, &t.Description)
	}

	for i := range m.UI.Slots {
		s := &m.UI.Slots[i]
		names = append(names, &s.Slot, &s.Kind, &s.Icon)
		prose = append(prose, &s.Label)
	}

	for i := range m.Components {
		c := &m.Components[i]
		prose = append(prose, &c.Summary)
		for j := range c.Topics {
			names = append(names, &c.Topics[j])
		}
	}

	if m.Setup != nil {
		for i := range m.Setup.Sections {
			s := &m.Setup.Sections[i]
			prose = append(prose, &s.Title, &s.Description)
		}
	}

	for _, name := range names {
		*name = display.Remove(*name, display.IsControl)
	}

	for _, text := range prose {
		*text = display.OneLine(display.Printable(*text))
	}
}

// JSON returns the stored form of the manifest: known fields only, in a fixed order.
func (m *Manifest) JSON() ([]byte, error) {
	out, err := json.Marshal(m)
	if err != nil {
		return nil, fmt.Errorf("manifest of %s: %w", m.Service, err)
	}
	return out, nil
}

// ComponentsOrDefault returns the declared components or, if there are none, a single primary component for workload.
func (m *Manifest) ComponentsOrDefault(workload string) []Component {
	if len(m.Components) > 0 {
		return slices.Clone(m.Components)
	}
	return []Component{{Name: m.Service, Workload: workload, Role: RolePrimary}}
}
