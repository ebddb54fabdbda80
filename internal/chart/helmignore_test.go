package chart

import (
	"errors"
	"io/fs"
	"path"
	"strings"
	"testing"
	"testing/fstest"

	"helm.sh/helm/v3/pkg/ignore"
)

func FuzzIgnoreRules_MatchHelm(f *testing.F) {
	for _, text := range []string{
		"", "*", "/", "!", "*.tgz", "/*.tgz", "charts/*", "charts/", "/charts/", "a.tgz/", "*/*/", "!*.tgz", "!charts/", "!/charts",
		"*.tgz\n!a.tgz", "\ufeffa.tgz\r\n  files \r\n", "#a", `\#a`, "[a-c].t?z", "charts?a.tgz", "**/a", "[",
	} {
		f.Add(text)
	}
	tree := fstest.MapFS{"a.tgz": {}, "#a": {}, "charts/a.tgz": {}, "files/charts/b": {}, "templates/.a": {}, "templates/b/.a": {}}
	f.Fuzz(func(t *testing.T, text string) {
		rules, err := parseIgnoreRules([]byte(text))
		if errors.Is(err, path.ErrBadPattern) || strings.Contains(text, "//") {
			return // Helm checks only the start of a pattern, and trims another leading slash with each match
		}
		helm, helmErr := ignore.Parse(strings.NewReader(text))
		if (err == nil) != (helmErr == nil) {
			t.Fatalf("%q: got the error %v, want %v", text, err, helmErr)
		}
		if err != nil {
			return
		}
		helm.AddDefaults()
		err = fs.WalkDir(tree, ".", func(name string, _ fs.DirEntry, _ error) error {
			info, err := tree.Stat(name)
			if err != nil {
				return err
			}
			if got := rules.hide(name, info.IsDir()); got != helm.Ignore(name, info) {
				t.Errorf("%q hides %s: got %t, unlike Helm", text, name, got)
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	})
}
