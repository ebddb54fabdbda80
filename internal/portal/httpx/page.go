package httpx

import (
	"net/http"
	"net/url"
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
