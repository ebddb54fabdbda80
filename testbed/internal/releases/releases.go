// Package releases lists the releases that upgrades are tested from.
package releases

import (
	_ "embed"
	"slices"
	"strings"
)

// list has one line "VERSION COMMIT" for each release, oldest first. The Makefile reads it to build their binaries.
//
//go:embed releases.txt
var list string

// Release is a released version and its commit.
type Release struct {
	Version string
	Commit  string
}

func all() []Release {
	var releases []Release
	for line := range strings.Lines(list) {
		version, commit, _ := strings.Cut(strings.TrimSpace(line), " ")
		releases = append(releases, Release{Version: version, Commit: commit})
	}
	return releases
}

// Since returns a release and all later ones, oldest first. It panics if the version is not listed.
func Since(version string) []Release {
	releases := all()
	i := slices.IndexFunc(releases, func(r Release) bool { return r.Version == version })
	if i < 0 {
		panic("releases.txt does not list " + version)
	}
	return releases[i:]
}

// Commit returns the commit of a version.
func Commit(version string) string { return Since(version)[0].Commit }

// Latest returns the commit of the latest release.
func Latest() string {
	releases := all()
	return releases[len(releases)-1].Commit
}

// AtLeast reports whether a commit is that of the version or of a later release.
func AtLeast(commit, version string) bool {
	return slices.ContainsFunc(Since(version), func(r Release) bool { return r.Commit == commit })
}
