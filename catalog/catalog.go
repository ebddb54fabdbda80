// Package catalog embeds the charts of the built-in catalog.
package catalog

import "embed"

// Charts has a directory for each chart. Increase a chart's version with every change: an installed addon keeps the content
// that its version had.
//
//go:embed */Chart.yaml */README.md */values.* */templates/*
var Charts embed.FS

// PinnedOn is the date on which the pinned images were last compared with their newest releases.
const PinnedOn = "2027-01-08"
