package store

import (
	"slices"
	"strings"
)

// An entry of Credential.Addons is a name, or a prefix followed by *. No addon has * in its name, so for a release without
// prefixes, such an entry covers nothing.

// Names reports whether a token lists the addon by its full name.
func (c *Credential) Names(addon string) bool { return slices.Contains(c.Addons, addon) }

// CoversByPrefix reports whether the addon's name starts with one of a token's prefixes.
func (c *Credential) CoversByPrefix(addon string) bool {
	return slices.ContainsFunc(c.Addons, func(entry string) bool {
		prefix, isPrefix := strings.CutSuffix(entry, "*")
		return isPrefix && strings.HasPrefix(addon, prefix)
	})
}

// HasPrefixes reports whether any of a token's addons is a prefix.
func (c *Credential) HasPrefixes() bool { return slices.ContainsFunc(c.Addons, isPrefix) }

// HasOnlyPrefixes reports whether a token is limited to prefixes, and names no addon in full.
func (c *Credential) HasOnlyPrefixes() bool {
	isName := func(entry string) bool { return !isPrefix(entry) }
	return len(c.Addons) > 0 && !slices.ContainsFunc(c.Addons, isName)
}

func isPrefix(entry string) bool { return strings.HasSuffix(entry, "*") }
