package compat

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/util/sets"
)

// interfaceSnapshot is the interface of the latest release. It covers the earlier ones too, because recordInterface
// only replaces a snapshot with a superset.
const interfaceSnapshot = "testdata/interface.txt"

var record = flag.String("record", "", "record this checkout as the release `COMMIT`")

func TestInterface_OnlyGrows(t *testing.T) {
	current := describeInterface(t)
	if *record != "" {
		must(t, recordInterface(interfaceSnapshot, current))
	}
	must(t, checkInterface(interfaceSnapshot, current))
}

// checkInterface returns an error that lists the entries of the snapshot that current lacks.
func checkInterface(snapshot string, current []string) error {
	data, err := os.ReadFile(snapshot)
	if err != nil {
		return err
	}

	released := strings.Split(strings.TrimSpace(string(data)), "\n")
	if removed := missing(released, current); len(removed) > 0 {
		return fmt.Errorf("removed or changed since the latest release:\n%s", strings.Join(removed, "\n"))
	}
	return nil
}

// recordInterface replaces the snapshot, unless that would drop one of its entries.
func recordInterface(snapshot string, current []string) error {
	if err := checkInterface(snapshot, current); err != nil {
		return fmt.Errorf("nothing was recorded: %w", err)
	}
	return os.WriteFile(snapshot, []byte(strings.Join(current, "\n")+"\n"), 0o644)
}

func TestRecordInterface_KeepsEveryEntry(t *testing.T) {
	const before = "flag zae --yes\njson cli/ name\n"
	for name, tc := range map[string]struct {
		current []string
		refused bool
		want    string
	}{
		"grown":         {[]string{"flag zae --yes", "json cli/ name url"}, false, "flag zae --yes\njson cli/ name url\n"},
		"flag removed":  {[]string{"flag zae --no", "json cli/ name"}, true, before},
		"field removed": {[]string{"flag zae --yes", "json cli/ url"}, true, before},
	} {
		snapshot := filepath.Join(t.TempDir(), "interface.txt")
		must(t, os.WriteFile(snapshot, []byte(before), 0o644))

		if err := recordInterface(snapshot, tc.current); (err != nil) != tc.refused {
			t.Errorf("%s: recording returned %v, want a refusal: %t", name, err, tc.refused)
		}
		if got := read(t, snapshot); got != tc.want {
			t.Errorf("%s: the snapshot is %q, want %q", name, got, tc.want)
		}
	}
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
