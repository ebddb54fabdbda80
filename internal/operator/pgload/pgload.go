// Package pgload has the shell functions with which copies, restores and trial restores load a PostgreSQL dump, and reads
// what they report.
package pgload

import (
	"cmp"
	_ "embed"
	"strings"

	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/base/lazy"
)

// Script defines the functions. A Job's own script is appended to it.
//
//go:embed load.sh
var Script string

var rejection = lazy.Regexp(`(?m)^rejected ([0-9A-Z]{5})(?: .*?Name: (.*); Type: ([A-Z ]+); Schema: (.*); Owner)?`)

// causes explains the SQLSTATE codes, and classes of codes, that a load often ends with.
var causes = map[string]string{
	"23":    "a row violates a constraint",
	"0A000": "the server lacks a feature or an extension",
	"42501": "the user lacks a privilege",
	"42704": "a role or another object does not exist",
	"42883": "a function does not exist",
	"53100": "the disk is full",
	"53200": "the server's memory or lock table is full",
}

// Rejection describes the statement that a server rejected, from a container's termination message. It is empty if there is none.
func Rejection(report string) string {
	match := rejection().FindStringSubmatch(report)
	if match == nil {
		return ""
	}
	state, name, kind, schema := match[1], match[2], match[3], match[4]
	text := "SQLSTATE " + state
	if cause := cmp.Or(causes[state], causes[state[:2]]); cause != "" {
		text += ", " + cause
	}
	if kind == "" {
		return text
	}
	if schema != "-" {
		name = schema + "." + name
	}
	return strings.ToLower(kind) + " " + display.Truncate(display.Visible(name), 200) + ": " + text
}
