package proxy

import (
	"net/http"
	"strings"

	"zaentrum.io/zae/internal/addon/appmanifest"
	"zaentrum.io/zae/internal/apitype"
)

// mount is where an app is served: below the portal, as its API, which requires a token, or its console, which does
// not; or on its own host.
type mount int

const (
	mountAPI mount = iota
	mountConsole
	mountHost
)

func (m mount) base(key string) string {
	if m == mountConsole {
		return appmanifest.BaseURL(key)
	}
	return apitype.PathApps + "/" + key
}

// pattern is the route label in metrics and logs.
func (m mount) pattern() string {
	switch m {
	case mountConsole:
		return "/portal/app/{key}/{path...}"
	case mountHost:
		return "{key}.{domain}/{path...}"
	}
	return apitype.PathApps + "/{key}/{path...}"
}

// Handles reports whether r is addressed to an app.
func Handles(r *http.Request) bool {
	_, _, _, ok := splitPath(r.URL.EscapedPath())
	return ok
}

// splitPath splits a raw request path without validating it. rest starts with a slash, or is empty for a console URL
// without a trailing slash.
func splitPath(path string) (m mount, key, rest string, ok bool) {
	for _, m := range []mount{mountAPI, mountConsole} {
		after, found := strings.CutPrefix(path, m.base(""))
		if !found {
			continue
		}
		key, rest, slash := strings.Cut(after, "/")
		switch {
		case slash:
			return m, key, "/" + rest, true
		case m == mountConsole && key != "":
			return m, key, "", true
		}
	}
	return 0, "", "", false
}

func (m mount) otherBase(key string) string {
	if m == mountConsole {
		return mountAPI.base(key)
	}
	return appmanifest.BaseURL(key)
}
