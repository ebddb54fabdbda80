// Package capability has moved to appmanifest.
package capability

import "zaentrum.io/zae/internal/store/appmanifest"

// Aliases for callers that have not moved yet.
type (
	Manifest = appmanifest.Manifest
	Place    = appmanifest.Place
)

// ParseAddress is appmanifest.ParseAddress.
var ParseAddress = appmanifest.ParseAddress
