package imageref

import (
	"strings"
	"testing"
)

func TestNewer_KeepsTheForm(t *testing.T) {
	tags := strings.Fields(`latest nightly-rootless 1 1.25 1.26 1.25.5 1.25.10 1.9.9 1.25.5-rootless 1.27.1-rootless 28.4.0-rootless
		28-rootless 29.0.0-rc1-rootless 29.0.0rc1 v2.0.0 lab-4.6.6 hub-5.0.0 2026-11-02 sha256-12ab.sig 99999999999999999999.0.0`)
	for current, want := range map[string]string{
		"1.25.5-rootless": "28.4.0-rootless 1.27.1-rootless",
		"1.25.5":          "1.25.10",
		"1.25":            "1.26",
		"lab-4.6.4":       "lab-4.6.6",
		"v1.0.0":          "v2.0.0",
		"28.4.0-rootless": "",
		"latest":          "",
	} {
		if got := strings.Join(Newer(tags, current), " "); got != want {
			t.Errorf("newer than %s: got %q, want %q", current, got, want)
		}
	}
}

func TestOlder(t *testing.T) {
	for tags, want := range map[[2]string]bool{
		{"1.25.5-rootless", "28.4.0"}: true, {"1.9.0", "v1.10.0"}: true, {"1.1", "1.2.3"}: true,
		{"1.2", "1.2.3"}: false, {"2.0.0", "1.9.9"}: false, {"latest", "1.0.0"}: false, {"1a2b3c", "9f8e7d"}: false,
	} {
		if got := Older(tags[0], tags[1]); got != want {
			t.Errorf("Older(%q) = %t", tags, got)
		}
	}
}

func FuzzNewer(f *testing.F) {
	f.Add("1.2.3-slim", "1.10.0-slim")
	f.Fuzz(func(t *testing.T, current, other string) {
		if len(Newer([]string{other}, current)) > 0 && (!Older(current, other) || Older(other, current)) {
			t.Errorf("%q is offered as newer than %q, which is not older", other, current)
		}
	})
}
