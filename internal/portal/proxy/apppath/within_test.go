package apppath

import (
	"net/url"
	"path"
	"strings"
	"testing"
)

var publicPaths = map[string]bool{
	"/v1": true, "/v1/": true, "/v1/feeds/1": true, "/v1/a%20b.ics": true, "/v1/caf%C3%A9": true, "/v1/a;b": true, "/v1/.hidden": true, "/v1/50%25": true,
	"/reader/api": true, "/reader/api/0": true,
	"/": false, "/v1x": false, "/v1;x": false, "/V1": false, "/%761": false, "/v1%2Fx": false, "//v1": false, "/reader": false, "/x/../v1": false,
	"/v1/..": false, "/v1/%2e%2e/x": false, "/v1/%252e%252e/x": false, "/v1/..;/x": false, "/v1/..%2Fx": false, `/v1/..\x`: false, "/v1//x": false,
	"/v1/..%20/x": false, "/v1/.../x": false, "/v1/..%3F/x": false, "/v1/..#": false, "/v1/%25u002e%25u002e/x": false, "/v1/%c0%ae%c0%ae/x": false,
	"/v1/%EF%BC%8E%EF%BC%8E/x": false, "/v1/x%00": false,
}

var prefixes = []string{"/v1", "/reader/api/"}

func TestWithin(t *testing.T) {
	for raw, want := range publicPaths {
		if got := Within(raw, prefixes); got != want {
			t.Errorf("Within(%q) = %t, want %t", raw, got, want)
		}
	}
	if Within("/x", []string{"", "/"}) {
		t.Error("an empty prefix makes a path public")
	}
}

// FuzzWithin reads each public path in the ways that servers are known to. None may lead out of the prefix.
func FuzzWithin(f *testing.F) {
	for raw := range publicPaths {
		f.Add(raw)
	}
	perSegment := func(change func(string) string) func(string) string {
		return func(p string) string {
			segments := strings.Split(p, "/")
			for i := range segments {
				segments[i] = change(segments[i])
			}
			return strings.Join(segments, "/")
		}
	}
	before := func(separator string) func(string) string {
		return func(p string) string { return strings.SplitN(p, separator, 2)[0] }
	}
	decode := func(p string) string {
		if decoded, err := url.PathUnescape(p); err == nil {
			return decoded
		}
		return p
	}
	steps := []func(string) string{
		decode, decode, before("?"), before("#"), before("\x00"), perSegment(before(";")), perSegment(strings.TrimSpace),
		strings.NewReplacer(`\`, "/", "\uFF0E", ".", "\uFF0F", "/").Replace,
	}
	f.Fuzz(func(t *testing.T, raw string) {
		if !Within(raw, []string{"/v1"}) {
			return
		}
		for chosen := range 1 << len(steps) {
			read := raw
			for i, step := range steps {
				if chosen&(1<<i) != 0 {
					read = step(read)
				}
			}
			if read = path.Clean(read); !strings.HasPrefix(read+"/", "/v1/") {
				t.Fatalf("%q is public, but can be read as %q", raw, read)
			}
		}
	})
}
