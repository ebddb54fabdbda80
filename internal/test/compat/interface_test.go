package compat

import (
	"flag"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/util/sets"
)

var record = flag.String("record", "", "record this checkout as the interface of the release `COMMIT`")

func TestInterface_OnlyGrows(t *testing.T) {
	current := describeInterface(t)
	if *record != "" {
		dir := filepath.Join("testdata", *record)
		must(t, os.MkdirAll(dir, 0o755))
		must(t, os.WriteFile(filepath.Join(dir, "interface.txt"), []byte(strings.Join(current, "\n")+"\n"), 0o644))
	}
	forEachRelease(t, "interface.txt", func(t *testing.T, path string) {
		released := strings.Split(strings.TrimSpace(read(t, path)), "\n")
		for _, entry := range missing(released, current) {
			if !schemaless(entry, current) {
				t.Errorf("removed or changed since the release: %s", entry)
			}
		}
	})
}

// schemaless reports whether the entry describes a list in plan.changes for which the CRD accepts any value. A CRD
// cannot otherwise allow both zae's objects and the platform's strings. The Go and OpenAPI entries pin what zae writes.
func schemaless(entry string, current []string) bool {
	return slices.ContainsFunc([]string{"added", "images", "removed"}, func(field string) bool {
		prefix := "zaentrumaddons .versions.v1alpha1.status.plan.changes." + field + "."
		return strings.HasPrefix(entry, prefix) && slices.Contains(current, prefix+"x-kubernetes-preserve-unknown-fields true")
	})
}

// missing returns the released entries that current lacks.
//
// A "json PACKAGE FIELD…" entry describes an internal struct, which may be renamed, moved within its package tree and
// extended. It matches a new entry with at least the same fields.
func missing(released, current []string) []string {
	added := without(current, released)
	return slices.DeleteFunc(without(released, current), func(entry string) bool {
		return strings.HasPrefix(entry, "json ") && slices.ContainsFunc(added, func(candidate string) bool {
			return len(without(strings.Fields(entry), strings.Fields(candidate))) == 0
		})
	})
}

func without(all, excluded []string) []string {
	return slices.DeleteFunc(slices.Clone(all), sets.New(excluded...).Has)
}

func TestMissing(t *testing.T) {
	const yes, small, large = "flag zae --yes", "json cli/ name url", "json cli/ name url user"
	for name, tc := range map[string]struct{ current, want []string }{
		"flag added":                            {[]string{yes, "flag zae --no", small, large}, nil},
		"field added":                           {[]string{yes, "json cli/ age name url", large}, nil},
		"flag removed":                          {[]string{small, large}, []string{yes}},
		"field renamed":                         {[]string{yes, small, "json cli/ login name url"}, []string{large}},
		"field removed that another struct has": {[]string{yes, "json cli/ name", large}, []string{small}},
	} {
		if got := missing([]string{yes, small, large}, tc.current); !slices.Equal(got, tc.want) {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}
