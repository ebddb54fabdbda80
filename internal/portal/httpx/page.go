package httpx

import (
	"fmt"
	"html"
	"log/slog"
	"net/http"
	"net/url"

	"zaentrum.io/zae/internal/apitype"
)

var securityHeaders = map[string]string{
	"Cache-Control":                "no-store",
	"Content-Security-Policy":      "default-src 'none'; frame-ancestors 'none'",
	"Cross-Origin-Opener-Policy":   "same-origin",
	"Cross-Origin-Resource-Policy": "same-origin",
	"Permissions-Policy":           "camera=(), display-capture=(), geolocation=(), microphone=(), payment=(), serial=(), usb=()",
	"Referrer-Policy":              "no-referrer",
	"X-Content-Type-Options":       "nosniff",
	"X-Frame-Options":              "DENY",
}

// SetSecurityHeaders sets the headers of zae's own responses. portal is the public origin, or nil.
func SetSecurityHeaders(h http.Header, portal *url.URL) {
	for name, value := range securityHeaders {
		h.Set(name, value)
	}
	if portal != nil && portal.Scheme == "https" {
		h.Set("Strict-Transport-Security", "max-age=31536000")
	}
}

const problemPage = `<!doctype html>
<html lang="en">
<head><meta charset="utf-8"><meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark"><title>%[1]s</title></head>
<body>
<h1>%[1]s</h1>
<p>%[2]s</p>
<p>%[3]s</p>
<p><a href="/">Try again</a> or go to the <a href="%[4]s">home page</a>.</p>
</body>
</html>
`

// WriteProblemPage is like WriteProblem, for a browser on an addon's host.
func WriteProblemPage(log *slog.Logger, w http.ResponseWriter, r *http.Request, err error, portal *url.URL) {
	p := problemOf(log, w, r, err)
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.WriteHeader(p.Status)
	home := portal.JoinPath(apitype.PathHomePage).String()
	_, _ = fmt.Fprintf(w, problemPage, http.StatusText(p.Status), html.EscapeString(p.Detail), html.EscapeString(p.Hint), html.EscapeString(home))
}
