package apitype

// Launchpad endpoints.
const (
	PathTiles = "/api/portal/tiles"
	PathSlots = "/api/portal/slots"
)

// Apps is the response to GET /api/portal/apps, sorted by key.
type Apps struct {
	Apps []App `json:"apps"`
}

// App is a registered app. Its in-cluster address is not exposed.
type App struct {
	Key string `json:"key"`
	// The addon that owns the app. Omitted for manually registered apps.
	Addon string `json:"addon,omitempty"`
	// The app's key in the proxy path /api/portal/apps/<proxyKey>/….
	ProxyKey string `json:"proxyKey"`
	// The path of the app's console on the portal's origin, or the URL of an isolated addon.
	BaseURL     string `json:"baseUrl"`
	Title       string `json:"title"`
	Description string `json:"description,omitempty"`
	Icon        string `json:"icon,omitempty"`
}

// Tiles is the response to GET /api/portal/tiles, sorted by the space's ord and key, then by the tile's ord and key.
// The default space has ord 0 and no key. Tiles of isolated addons that do not admit the caller are omitted.
type Tiles struct {
	Tiles []Tile `json:"tiles"`
}

// Tile is one tile on the launchpad.
type Tile struct {
	Key         string `json:"key"`
	App         string `json:"app"`
	Title       string `json:"title"`
	Description string `json:"description,omitempty"`
	Icon        string `json:"icon,omitempty"`
	// A path on the portal's origin, or a URL on the host of an isolated addon.
	Target string `json:"target"`
	// Set while the application has no ready pod.
	Down bool `json:"down,omitempty"`
	// The tile's section. Omitted for the default section.
	Space *Space `json:"space,omitempty"`
	Ord   int    `json:"ord"`
}

// Space is a section of the launchpad.
type Space struct {
	Key   string `json:"key"`
	Title string `json:"title,omitempty"`
	Ord   int    `json:"ord"`
}

// Slots is the response to GET /api/portal/slots, sorted by slot, ord and key.
type Slots struct {
	Slots []Slot `json:"slots"`
}

// Slot is an entry that an app adds to an extension point in another user interface.
type Slot struct {
	Key   string `json:"key"`
	App   string `json:"app"`
	Slot  string `json:"slot"`
	Kind  string `json:"kind,omitempty"`
	Label string `json:"label,omitempty"`
	Icon  string `json:"icon,omitempty"`
	// Absolute if the server has a public origin configured.
	URL string `json:"url,omitempty"`
	Ord int    `json:"ord"`
}
