package docs_test

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/addon/route"
)

var (
	// literalKey matches a key of zae's own, or a prefix such as restart.zaentrum.io/, in a Go string or as a YAML key or value.
	literalKey = regexp.MustCompile(`(?m)[" ]((?:[a-z]+\.)*zaentrum\.io/[a-z-]*)(?:"|: |$)`)
	// joinedKey matches the name in Prefix + "name" and Group + "/name".
	joinedKey = regexp.MustCompile(`(\w*Prefix|Group) \+ "(/?[a-z][a-z-]*)"`)
	prefixKey = regexp.MustCompile(`(\w+) += "([a-z.]*zaentrum\.io)/?"|(Prefix): "(zaentrum\.io)"`)
	// documentedKey matches the key, or its prefix, at the start of a table row.
	documentedKey = regexp.MustCompile(`(?m)^\| .([a-z.]*zaentrum\.io/[a-z-]*)`)
)

// metadataKeys returns the keys of the labels, annotations and finalizers that a source file names.
func metadataKeys(source string) (keys []string) {
	// The patterns are slow, and few lines can match.
	isUnrelated := func(line string) bool {
		return !strings.Contains(line, "zaentrum.io") && !strings.Contains(line, ` + "`)
	}
	source = strings.Join(slices.DeleteFunc(strings.Split(source, "\n"), isUnrelated), "\n")
	for _, match := range literalKey.FindAllStringSubmatch(source, -1) {
		keys = append(keys, match[1])
	}
	prefixes := map[string]string{"Group": "zaentrum.io"}
	for _, match := range prefixKey.FindAllStringSubmatch(source, -1) {
		prefixes[match[1]+match[3]] = match[2] + match[4]
	}
	for _, match := range joinedKey.FindAllStringSubmatch(source, -1) {
		if prefix := prefixes[match[1]]; prefix != "" {
			keys = append(keys, path.Join(prefix, match[2]))
		}
	}
	return keys
}

func TestMetadataKeys(t *testing.T) {
	const source = `import "zaentrum.io/zae/api"
	a, b = "zaentrum.io/a", "b.zaentrum.io/" // not zaentrum.io/comment here, nor "zaentrum.io/v1alpha1"
	markPrefix = "c.zaentrum.io/"
	d, e, f = markPrefix + "d", GroupVersion.Group + "/e", otherPrefix + "f"
	labels: {x: y, g.zaentrum.io/g: "true"}`
	want := []string{"zaentrum.io/a", "b.zaentrum.io/", "c.zaentrum.io/", "g.zaentrum.io/g", "c.zaentrum.io/d", "zaentrum.io/e"}
	if got := metadataKeys(source); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestMetadata_DocumentedKeysExist(t *testing.T) {
	repo := os.DirFS("..")
	page, err := fs.ReadFile(repo, "docs/reference/metadata.md")
	if err != nil {
		t.Fatal(err)
	}
	used := []string{"argocd.zaentrum.io/enabled"} // the chart joins it to a configurable prefix
	collect := func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && slices.Contains([]string{"testdata", "testutil"}, entry.Name()):
			return fs.SkipDir
		case !entry.Type().IsRegular(), strings.HasSuffix(name, "_test.go"), path.Ext(name) == ".md":
			return nil
		}
		source, err := fs.ReadFile(repo, name)
		used = append(used, metadataKeys(string(source))...)
		return err
	}
	for _, dir := range []string{"api", "cmd", "deploy/chart", "extensions", "internal"} {
		if err := fs.WalkDir(repo, dir, collect); err != nil {
			t.Fatal(err)
		}
	}
	rows := documentedKey.FindAllStringSubmatch(string(page), -1)
	if len(rows) == 0 {
		t.Fatal("the page lists no key")
	}
	for _, row := range rows {
		if !slices.Contains(used, row[1]) {
			t.Errorf("the page lists %s, which no source file uses", row[1])
		}
	}
}

func TestMetadata_ChartAnnotationsAreDocumented(t *testing.T) {
	page, err := os.ReadFile("reference/charts.md")
	if err != nil {
		t.Fatal(err)
	}
	for key := range route.Annotations {
		name := regexp.MustCompile("`(zaentrum.io/)?" + path.Base(key) + "[`:]")
		if !name.Match(page) {
			t.Errorf("reference/charts.md lacks the annotation %s", key)
		}
	}
}
