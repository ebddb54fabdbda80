package chart

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/test/tartest"
)

func TestReadLocal_ChecksDirectories(t *testing.T) {
	const (
		meta    = "apiVersion: v2\nname: atlas\nversion: 1.0.0\n"
		needs   = meta + "dependencies: [{name: tiles, version: ^2}]\n"
		aliases = meta + "dependencies: [{name: tiles, version: ^1, alias: a}, {name: tiles, version: '>=2', alias: b}]\n"
		pointer = "version https://git-lfs.github.com/spec/v1\noid sha256:4d7a\nsize 12345\n"
	)
	tiles := func(version string) string { return "apiVersion: v2\nname: tiles\nversion: " + version + "\n" }
	packedTiles := func(version string) string {
		return string(packed(t, tartest.Tree(t, map[string]string{"Chart.yaml": tiles(version)})))
	}
	lock := func(versions ...string) string {
		return "dependencies:\n- {name: tiles, version: " + strings.Join(versions, "}\n- {name: tiles, version: ") + "}\n"
	}
	type files = map[string]string
	wrapper := func(own string) files {
		return files{
			"Chart.yaml":                      meta + "dependencies: [{name: tiles, version: ^2, alias: web}]\n",
			WrapperRecord:                     "{}",
			"values.yaml":                     "web: " + own,
			"values.schema.json":              `{"properties": {"web": {"properties": {"image": {"properties": {"tag": {"type": "string"}}}}}}}`,
			"charts/tiles/Chart.yaml":         tiles("2.4.0"),
			"charts/tiles/values.yaml":        "{open: true, either: true, country: DE, ratio: 1, image: {tag: '1'}}",
			"charts/tiles/values.schema.json": `{"properties": {"either": {"type": ["boolean", "string"]}}}`,
		}
	}
	umbrella := wrapper(`{open: "false"}`)
	delete(umbrella, WrapperRecord)

	for name, tc := range map[string]struct {
		files   files
		refusal string
	}{
		"a stale directory": {
			files{"Chart.yaml": needs, "Chart.lock": lock("2.4.0"), "charts/tiles/Chart.yaml": tiles("2.1.3")},
			"charts/tiles has version 2.1.3, but Chart.lock names 2.4.0",
		},
		"a stale archive": {
			files{"Chart.yaml": needs, "Chart.lock": lock("2.4.0"), "charts/tiles-2.1.3.tgz": packedTiles("2.1.3")},
			"charts/tiles-2.1.3.tgz has version 2.1.3, but Chart.lock names 2.4.0",
		},
		"a stale requirement": {
			files{"Chart.yaml": meta, "requirements.yaml": lock("^2"), "requirements.lock": lock("2.4.0"), "charts/tiles/Chart.yaml": tiles("2.1.3")},
			"requirements.lock names 2.4.0",
		},
		"a stale alias": {
			files{"Chart.yaml": aliases, "Chart.lock": lock("1.0.0", "2.4.0"), "charts/a/Chart.yaml": tiles("1.0.0"), "charts/b/Chart.yaml": tiles("2.1.3")},
			"charts/b has version 2.1.3, but Chart.lock names 2.4.0",
		},
		"the locked version":       {files: files{"Chart.yaml": needs, "Chart.lock": lock("2.4.0"), "charts/tiles/Chart.yaml": tiles("2.4.0")}},
		"a newer subchart":         {files: files{"Chart.yaml": needs, "Chart.lock": lock("2.4.0"), "charts/tiles/Chart.yaml": tiles("2.5.0")}},
		"a lock outside the range": {files: files{"Chart.yaml": needs, "Chart.lock": lock("3.0.0"), "charts/tiles/Chart.yaml": tiles("2.1.3")}},
		"an invalid lock":          {files: files{"Chart.yaml": needs, "Chart.lock": "[", "charts/tiles/Chart.yaml": tiles("2.1.3")}},
		"two aliases with two versions": {
			files: files{"Chart.yaml": aliases, "Chart.lock": lock("1.0.0", "2.4.0"), "charts/a/Chart.yaml": tiles("1.0.0"), "charts/b/Chart.yaml": tiles("2.4.0")},
		},

		"two copies": {
			files{"Chart.yaml": needs, "charts/tiles/Chart.yaml": tiles("2.1.3"), "charts/tiles-2.4.0.tgz": packedTiles("2.4.0")},
			"charts/tiles has 2.1.3, and charts/tiles-2.4.0.tgz has 2.4.0",
		},
		"a disabled copy": {files: files{"Chart.yaml": needs, "charts/_tiles/Chart.yaml": tiles("2.1.3"), "charts/tiles/Chart.yaml": tiles("2.4.0")}},
		"a local dependency and its archive": {files: files{
			"Chart.yaml":              meta + "dependencies: [{name: tiles, version: ^2, repository: 'file://./charts/tiles'}]\n",
			"charts/tiles/Chart.yaml": tiles("2.4.0"), "charts/tiles-2.4.0.tgz": packedTiles("2.4.0"),
		}},

		"an appVersion that loses text": {files{"Chart.yaml": meta + "appVersion: 4.30\n"}, "Chart.yaml: appVersion 4.30 is read as 4.3"},
		"an appVersion that keeps it":   {files: files{"Chart.yaml": meta + "appVersion: 4.31\n"}},
		"a quoted appVersion":           {files: files{"Chart.yaml": meta + "appVersion: '4.30'\n"}},
		"a date as appVersion":          {files: files{"Chart.yaml": meta + "appVersion: 2026-01-05\n"}},

		"a wrapper's quoted false":       {wrapper(`{open: "false"}`), "values.yaml: web.open is text, but the chart's default is a boolean"},
		"a wrapper's tag that changes":   {wrapper("{image: {tag: 7.40}}"), "values.yaml: web.image.tag is read as a number"},
		"a wrapper's tag as a number":    {wrapper("{image: {tag: 7.4}}"), "values.yaml: web.image.tag is read as a number"},
		"a wrapper's word over text":     {wrapper("{country: NO}"), "values.yaml: web.country is read as a boolean"},
		"a wrapper's harmless scalars":   {files: wrapper(`{open: "true", either: "false", country: "false", ratio: 0.50, defaultMode: 0644}`)},
		"a quoted false in other charts": {files: umbrella},

		"a Git LFS pointer":  {files{"Chart.yaml": meta, "files/logo.png": pointer}, "files/logo.png: is a Git LFS pointer"},
		"an ignored pointer": {files: files{"Chart.yaml": meta, "files/logo.png": pointer, IgnoreFile: "*.png\n"}},
	} {
		t.Run(name, func(t *testing.T) {
			dir := tartest.Tree(t, tc.files)
			_, err := ReadLocal(dir)
			if tc.refusal != "" {
				tartest.WantFault(t, err, fault.Chart, tc.refusal)
			} else if err != nil {
				t.Fatal(err)
			}

			file := filepath.Join(t.TempDir(), "atlas.tgz")
			if err := os.WriteFile(file, packed(t, dir), 0o600); err != nil {
				t.Fatal(err)
			}
			archive, err := ReadLocal(file)
			if err != nil {
				t.Fatalf("read its archive: %v", err)
			}
			if _, err := Load(archive); err != nil {
				t.Errorf("load its archive: %v", err)
			}
		})
	}
}
