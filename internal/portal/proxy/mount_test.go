package proxy

import "testing"

func TestSplitPath(t *testing.T) {
	t.Parallel()
	for in, want := range map[string]struct {
		way       mount
		key, rest string
		ok        bool
	}{
		"/api/portal/apps/example/a/b": {mountAPI, "example", "/a/b", true},
		"/api/portal/apps/example/":    {mountAPI, "example", "/", true},
		"/api/portal/apps/example":     {}, // not a proxy path
		"/api/portal/apps/":            {},
		"/api/portal/apps//a":          {mountAPI, "", "/a", true},
		"/api/portal/apps/../addons":   {mountAPI, "..", "/addons", true},
		"/api/portal/apps/a%2fb/c":     {mountAPI, "a%2fb", "/c", true},
		"/portal/app/example":          {mountConsole, "example", "", true},
		"/portal/app/example/":         {mountConsole, "example", "/", true},
		"/portal/app/":                 {},
		"/portal/apps/example/":        {},
		"/api/portal/addons":           {},
	} {
		w, key, rest, ok := splitPath(in)
		if (w != want.way && ok) || key != want.key || rest != want.rest || ok != want.ok {
			t.Errorf("%s: %v %q %q %v", in, w, key, rest, ok)
		}
	}
}
