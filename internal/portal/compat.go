package portal

import (
	"net/http"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal/api/platform"
	"zaentrum.io/zae/internal/portal/httpx"
)

// withPlatformShapes uses the platform's request and response formats, unless a client asks for zae's with
// apitype.HeaderShapes.
func (s *Server) withPlatformShapes(native http.Handler) http.Handler {
	compat := s.router(s.mux(s.platformRoutes()))
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get(apitype.HeaderShapes) == apitype.ShapesNative {
			native.ServeHTTP(w, r)
			return
		}
		httpx.UsePlatformShapes(w)
		compat.ServeHTTP(w, r)
	})
}

// platformRoutes returns the routes with the platform's variants and additions, which the OpenAPI document omits.
// These formats differ from zae's:
//
//   - In a plan, changes.added, removed and images are strings.
//   - In a PATCH of an addon, "values": null removes the values.
//   - The list at /addons is an array with the platform's fields, and writes there return counts.
//   - /spaces, /launchpad and /slots/{slot} are served, in bodies that may differ from the platform's.
//   - Errors also have the field message.
func (s *Server) platformRoutes() []route {
	h := &platform.Handlers{Addons: s.addons, Registration: s.registration, Store: s.o.Store}
	routes := s.routes()
	for i, r := range routes {
		id := r.id
		if r.method == http.MethodGet {
			r.id = "" // viewers cannot call the variants, because viewer.Redact does not know their types
		}
		switch id {
		case "getAddonChart":
			routes[i] = s.endpoint(r, h.GetChart)
		case "listAddons":
			routes[i] = s.endpoint(r, h.List)
		case "addAddon":
			routes[i] = s.endpoint(r, h.AddAddress)
		case "removeAddon":
			routes[i] = s.endpoint(r, h.RemoveAddress)
		}
	}
	get := func(path string, who access) route {
		return route{method: http.MethodGet, path: path, access: who, status: http.StatusOK}
	}
	return append(routes,
		s.endpoint(get(apitype.PathAddons+"/{name}", admin), h.Get),
		s.endpoint(get("/api/portal/spaces", signedIn), h.Spaces),
		s.endpoint(get("/api/portal/launchpad", signedIn), h.Launchpad),
		s.endpoint(get(apitype.PathSlots+"/{slot}", signedIn), h.Slot),
	)
}
