package proxy

import (
	"regexp"
	"strings"
	"testing"
)

var privateCacheControls = map[string]string{
	"":                                    "private",
	" , ,":                                "private",
	"public":                              "private",
	"private":                             "private",
	"no-store":                            "private, no-store",
	"public, max-age=60, immutable":       "private, max-age=60, immutable",
	"PUBLIC,S-MaxAge = 5,\tMax-Age=1":     "private, Max-Age=1",
	`private="Set-Cookie, X-A", no-cache`: "private, no-cache",
	`no-cache="a, public", public`:        `private, no-cache="a, public"`,
	`a="\", public", s-maxage="5"`:        `private, a="\", public"`,
	`public, a="b, max-age=1`:             `private, a="b, max-age=1`,
	`a="\`:                                `private, a="\`,
	"publicity, x-public=1":               "private, publicity, x-public=1",
}

func TestPrivateCacheControl(t *testing.T) {
	t.Parallel()
	for value, want := range privateCacheControls {
		if got := privateCacheControl(value); got != want {
			t.Errorf("%q became %q, want %q", value, got, want)
		}
	}
}

// The result is compared with that of a second parser, which follows the list syntax of RFC 9110.
func FuzzPrivateCacheControl(f *testing.F) {
	for value := range privateCacheControls {
		f.Add(value)
	}
	element := regexp.MustCompile(`(?s)(?:[^,"]|"(?:[^"\\]|\\.?)*"?)+`)
	forSharedCaches := regexp.MustCompile(`(?i)^(public|s-maxage|private)[\s\v\x{85}\pZ]*(=|$)`)

	f.Fuzz(func(t *testing.T, value string) {
		want := []string{"private"}
		for _, directive := range element.FindAllString(value, -1) {
			directive = strings.TrimSpace(directive)
			if directive != "" && !forSharedCaches.MatchString(directive) {
				want = append(want, directive)
			}
		}

		got := privateCacheControl(value)
		if got != strings.Join(want, ", ") {
			t.Errorf("%q became %q, want the directives %q", value, got, want)
		}
		if again := privateCacheControl(got); again != got {
			t.Errorf("%q became %q, and then %q", value, got, again)
		}
	})
}
