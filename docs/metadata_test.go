package docs_test

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const modulePath = "zaentrum.io/zae"

var (
	// literalKey matches a key of zae's own, or a prefix such as restart.zaentrum.io/, in a Go string or as a YAML key or value.
	literalKey = regexp.MustCompile(`(?m)[" ]((?:[a-z]+\.)*zaentrum\.io/[a-z-]*)(?:"|: |$)`)
	// joinedKey matches the name in Prefix + "name" and Group + "/name".
	joinedKey = regexp.MustCompile(`(\w*Prefix|Group) \+ "(/?[a-z][a-z-]*)"`)
	prefixKey = regexp.MustCompile(`(\w+) += "([a-z.]*zaentrum\.io)/?"|(Prefix): "(zaentrum\.io)"`)
	firstCell = regexp.MustCompile(`(?m)^\| [^|]+`)
)

// metadataKeys returns the keys of the labels, annotations and finalizers that a source file names.
func metadataKeys(source string) (keys []string) {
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

func TestMetadata_EveryKeyIsDocumented(t *testing.T) {
	repo := os.DirFS("..")
	page, err := fs.ReadFile(repo, "docs/reference/metadata.md")
	if err != nil {
		t.Fatal(err)
	}
	documented := strings.Join(firstCell.FindAllString(string(page), -1), "")
	check := func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && slices.Contains([]string{"testdata", "testutil"}, entry.Name()):
			return fs.SkipDir
		case !entry.Type().IsRegular(), strings.HasSuffix(name, "_test.go"), path.Ext(name) == ".md":
			return nil
		}
		source, err := fs.ReadFile(repo, name)
		keys := metadataKeys(string(source))
		slices.Sort(keys)
		for _, key := range slices.Compact(keys) {
			isPrefix := strings.HasSuffix(key, "/")
			found := strings.Contains(documented, "`"+key+"`") || (isPrefix && strings.Contains(documented, "`"+key))
			if !found && key != modulePath {
				t.Errorf("%s uses %s. In docs/reference/metadata.md, add a row to the table for the objects that carry it: start with "+
					"\"| `%[2]s` |\", and fill in the table's other columns, such as its type (L, A or F), writer and meaning", name, key)
			}
		}
		return err
	}
	for _, dir := range []string{"api", "cmd", "deploy/chart", "extensions", "internal"} {
		if err := fs.WalkDir(repo, dir, check); err != nil {
			t.Fatal(err)
		}
	}
}
