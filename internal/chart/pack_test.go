package chart

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/rand"
	"errors"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"helm.sh/helm/v3/pkg/chart/loader"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/test/tartest"
)

const packable = "apiVersion: v2\nname: example\nversion: 1.2.0\n"

func packed(t testing.TB, dir string) []byte {
	t.Helper()
	data, err := Pack(dir)
	if err != nil {
		t.Fatal(err)
	}
	return data.Bytes
}

// entries lists an archive in order.
func entries(t testing.TB, archive []byte) (names []string, headers []*tar.Header) {
	t.Helper()
	zip, err := gzip.NewReader(bytes.NewReader(archive))
	if err != nil {
		t.Fatal(err)
	}
	if !zip.ModTime.IsZero() || zip.Name != "" || len(zip.Extra) > 0 {
		t.Errorf("the gzip header is not reproducible: %+v", zip.Header)
	}
	for r := tar.NewReader(zip); ; {
		h, err := r.Next()
		if errors.Is(err, io.EOF) {
			return names, headers
		}
		if err != nil {
			t.Fatal(err)
		}
		names, headers = append(names, h.Name), append(headers, h)
	}
}

func TestPack_IsReproducible(t *testing.T) {
	t.Parallel()
	files := map[string]string{
		"Chart.yaml": packable, "values.yaml": "a: 1\n", "templates/b.yaml": "b", "templates/a.yaml": "a", "templates/a/z.yaml": "z",
		"files/" + strings.Repeat("long/", 40) + "name": "x", "files/ünï": "y", ".helmignore": "none\n",
	}
	one, two := tartest.Tree(t, files), tartest.Tree(t, files)
	past := time.Date(2001, 1, 1, 0, 0, 0, 0, time.UTC)
	if err := os.Chtimes(filepath.Join(two, "values.yaml"), past, past); err != nil {
		t.Fatal(err)
	}
	if err := os.Chmod(filepath.Join(two, "templates/a.yaml"), 0o755); err != nil {
		t.Fatal(err)
	}
	first, second := packed(t, one), packed(t, two)
	if !bytes.Equal(first, second) {
		t.Error("they differ")
	}
	names, headers := entries(t, first)
	if !slices.IsSorted(names) || len(names) != len(files) || !slices.Contains(names, "example/Chart.yaml") {
		t.Errorf("got %q", names)
	}
	for _, h := range headers {
		if h.ModTime.Unix() != 0 || h.Uid != 0 || h.Gid != 0 || h.Uname != "" || h.Gname != "" || h.Mode != 0o644 {
			t.Errorf("%s is not reproducible: %+v", h.Name, h)
		}
	}
}

func TestPack_HelmignoreMatchesHelm(t *testing.T) {
	t.Parallel()
	dir := tartest.Tree(t, map[string]string{
		"Chart.yaml": packable, ".helmignore": "# what stays here\nci/\n*.tgz\n/notes.md\nfiles/*.txt\n",
		"ci/values.yaml": "a: 1", "old-1.0.0.tgz": "x", "notes.md": "n", "files/notes.md": "n", "files/a.txt": "a", "files/b.bin": "b",
		"templates/.hidden.yaml": "h", "templates/a.yaml": "a: 1", "README.md": "r", "values.yaml": "x: 1", "values.schema.json": "{}",
	})
	helm, err := loader.LoadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	var want []string
	for _, f := range helm.Raw {
		want = append(want, "example/"+f.Name)
	}
	slices.Sort(want)
	got, _ := entries(t, packed(t, dir))
	if d := cmp.Diff(want, got); d != "" {
		t.Error(d)
	}
	if slices.Contains(got, "example/ci/values.yaml") || slices.Contains(got, "example/templates/.hidden.yaml") {
		t.Errorf("got %q", got)
	}
}

func TestPack_LoadsLikeDirectory(t *testing.T) {
	t.Parallel()
	for _, dir := range []string{"../../examples/example/1.3.0", "../../examples/tiny"} {
		a, err := ReadLocal(dir)
		if err != nil {
			t.Fatal(err)
		}
		got, err := Load(a)
		if err != nil {
			t.Fatal(err)
		}
		want, err := loadDir(dir)
		if err != nil {
			t.Fatal(err)
		}
		facts := got.Facts()
		facts.Digest = ""
		if d := cmp.Diff(want.Facts(), facts); d != "" {
			t.Error(d)
		}
		if d := cmp.Diff(want.Helm().Templates, got.Helm().Templates); d != "" {
			t.Error(d)
		}
		if _, err := loader.LoadArchive(bytes.NewReader(a.Bytes)); err != nil {
			t.Errorf("Helm cannot load it: %v", err)
		}
		if d := cmp.Diff(want.Defaults, got.Defaults); d != "" {
			t.Error(d)
		}
		if name, err := a.FileName(); err != nil || name != got.Name+"-"+got.Version+".tgz" {
			t.Errorf("%s, %v", name, err)
		}
	}
}

func TestPack_Errors(t *testing.T) {
	t.Parallel()
	noise := make([]byte, MaxArchiveBytes+1)
	if _, err := rand.Read(noise); err != nil {
		t.Fatal(err)
	}
	for name, tc := range map[string]struct {
		files  map[string]string
		change func(dir string) error
		want   []string
	}{
		"a dangling link": {nil, func(dir string) error { return os.Symlink("missing", filepath.Join(dir, "templates")) },
			[]string{"templates cannot be read: no such file"}},
		"a link to its own directory": {nil, func(dir string) error { return os.Symlink(dir, filepath.Join(dir, "charts")) },
			[]string{"charts is a symlink loop"}},
		"a pipe": {nil, func(dir string) error { return syscall.Mkfifo(filepath.Join(dir, "pipe"), 0o600) },
			[]string{"pipe is not a regular file or directory"}},
		"a name of another system": {map[string]string{`templates\a.yaml`: ""}, nil, []string{"has a Windows-style path"}},
		"a control character":      {map[string]string{"files/a\x1bb": ""}, nil, []string{`"files/a\x1bb" has control characters in its path`}},
		"too large packed":         {map[string]string{"noise": string(noise)}, nil, []string{"over the limit of 10 MiB", ".helmignore"}},
		"too large unpacked":       {map[string]string{"zeros": strings.Repeat("\x00", maxUnpacked)}, nil, []string{"over the limit of 20 MiB"}},
		"no description":           {nil, func(dir string) error { return os.Remove(filepath.Join(dir, "Chart.yaml")) }, []string{"Chart.yaml is missing", "zae addon init"}},
		"an invalid pattern":       {map[string]string{IgnoreFile: "a\nb*[\n"}, nil, []string{".helmignore is invalid: line 2"}},
		"a pattern in UTF-16":      {map[string]string{IgnoreFile: "a\nb\x00\r\x00\n\x00"}, nil, []string{".helmignore is not UTF-8"}},
		"a schema in UTF-16":       {map[string]string{"values.schema.json": "\xff\xfe{\x00}\x00"}, nil, []string{"values.schema.json is not UTF-8"}},
		"a template in UTF-16":     {map[string]string{"templates/a.yaml": "\xff\xfea\x00"}, nil, []string{"templates/a.yaml is not UTF-8"}},
		"a broken description":     {map[string]string{"Chart.yaml": "name: [hunter2"}, nil, []string{"Chart.yaml"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			files := map[string]string{"Chart.yaml": packable}
			maps.Copy(files, tc.files)
			dir := tartest.Tree(t, files)
			if tc.change != nil {
				if err := tc.change(dir); err != nil {
					t.Fatal(err)
				}
			}
			_, err := Pack(dir)
			f := fault.From(err)
			if f == nil || f.Code != fault.Chart {
				t.Fatalf("got %v", err)
			}
			for _, want := range tc.want {
				if !strings.Contains(f.Message+"\n"+f.Hint, want) {
					t.Errorf("got %s (%s), want %s", f.Message, f.Hint, want)
				}
			}
			if strings.Contains(f.Message, "hunter2") {
				t.Errorf("quotes the file: %s", f.Message)
			}
		})
	}
}

func TestPack_InvalidChartName(t *testing.T) {
	t.Parallel()
	for _, name := range []string{`"../up"`, `""`, "a/b", `"a\tb"`} {
		a, err := ReadLocal(tartest.Tree(t, map[string]string{"Chart.yaml": "apiVersion: v2\nversion: 1.0.0\nname: " + name + "\n"}))
		if err != nil {
			t.Fatal(err)
		}
		if names, _ := entries(t, a.Bytes); !slices.Equal(names, []string{"chart/Chart.yaml"}) {
			t.Errorf("%s: got %q", name, names)
		}
		if _, err := a.FileName(); err == nil && name != `"a\tb"` { // Helm replaces the tab with a space
			t.Errorf("%s: makes a file name", name)
		}
	}
}

func TestReadLocal_Errors(t *testing.T) {
	t.Parallel()
	if _, err := ReadLocal(filepath.Join(t.TempDir(), "gone")); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("got %v", err)
	}
	dir := tartest.Tree(t, map[string]string{"file.tgz": "no archive"})
	a, err := ReadLocal(filepath.Join(dir, "file.tgz"))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := a.FileName(); fault.CodeOf(err) != fault.Chart {
		t.Errorf("got %v", err)
	}
}

// An empty crds folder is a violation in a directory as in an archive.
func TestPack_EmptyCRDDirectory(t *testing.T) {
	t.Parallel()
	dir := tartest.Tree(t, map[string]string{"Chart.yaml": packable})
	if err := os.Mkdir(filepath.Join(dir, "crds"), 0o700); err != nil {
		t.Fatal(err)
	}
	a, err := ReadLocal(dir)
	if err != nil {
		t.Fatal(err)
	}
	c, err := Load(a)
	if err != nil || !slices.Equal(c.CRDs, []string{"crds/"}) {
		t.Errorf("got %v, %v", c, err)
	}
}

func TestLocalSource_RefusesInvalidArchives(t *testing.T) {
	t.Parallel()
	_, err := LocalSource(&Archive{Bytes: make([]byte, MaxStoredBytes+1)})
	tartest.WantFault(t, err, fault.TooLarge, "513 KiB", "512 KiB")
	for _, metadata := range []string{"name: a", "{name: ../builtin/a, version: 1.0.0}", "{name: a, version: ^1}", "version: 1.0.0"} {
		archive, err := Repack("a", []File{{"Chart.yaml", []byte(metadata)}})
		if err != nil {
			t.Fatal(err)
		}
		_, err = LocalSource(archive)
		tartest.WantFault(t, err, fault.Chart, "Chart.yaml")
	}
}
