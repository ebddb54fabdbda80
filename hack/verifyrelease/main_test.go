package main

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"crypto/rand"
	"debug/buildinfo"
	"encoding/base64"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"
)

var noon = time.Date(2026, 9, 1, 12, 0, 0, 0, time.UTC)

func TestRelease_DetectsDefects(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		breaks func(t *testing.T, first, second string)
		finds  string // nothing when empty
	}{
		"nothing": {func(*testing.T, string, string) {}, ""},
		"a file changed after its checksum": {func(t *testing.T, first, _ string) {
			write(t, first, "zae_1.0.0_linux_amd64.deb", "other")
		}, "checksums.txt: zae_1.0.0_linux_amd64.deb is "},
		"a file is missing": {func(t *testing.T, first, _ string) {
			remove(t, first, "zae_1.0.0_darwin_arm64.cdx.json")
		}, "zae_1.0.0_darwin_arm64.cdx.json is missing"},
		"a file is not listed": {func(t *testing.T, first, _ string) {
			text := read(t, first, "checksums.txt")
			write(t, first, "checksums.txt", text[strings.Index(text, "\n")+1:])
		}, "checksums.txt does not list zae_1.0.0_darwin_amd64.tar.gz"},
		"a file is listed twice": {func(t *testing.T, first, _ string) {
			text := read(t, first, "checksums.txt")
			write(t, first, "checksums.txt", text+text[:strings.Index(text, "\n")+1])
		}, "or is duplicated"},
		"a file too many": {func(t *testing.T, first, _ string) {
			write(t, first, "notes.txt", "")
		}, "notes.txt is not part of a release"},
		"a package differs between builds": {func(t *testing.T, _, second string) {
			write(t, second, "zae_1.0.0_linux_arm64.rpm", "other")
		}, "not reproducible: zae_1.0.0_linux_arm64.rpm differs between builds"},
		"a binary differs between builds": {func(t *testing.T, _, second string) {
			write(t, filepath.Join(second, "zae_linux_amd64_v1"), "zae", "other")
		}, "not reproducible: zae_linux_amd64_v1/zae differs between builds"},
		"a file is made only the first time": {func(t *testing.T, _, second string) {
			remove(t, second, "zae_1.0.0_windows_amd64.zip")
		}, "zae_1.0.0_windows_amd64.zip is missing from the second build"},
		"a file is made only the second time": {func(t *testing.T, _, second string) {
			write(t, second, "more", "")
		}, "more exists only in the second build"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			first, second := t.TempDir(), t.TempDir()
			r := &release{targets: allTargets, dir: first, version: "1.0.0"}
			for _, dir := range []string{first, second} {
				var sums strings.Builder
				for _, name := range r.files() {
					write(t, dir, name, name)
					sums.WriteString(string(sum([]byte(name))) + "  " + name + "\n")
				}
				write(t, dir, "checksums.txt", sums.String())
				write(t, dir, "metadata.json", dir) // may differ
				if err := os.Mkdir(filepath.Join(dir, "zae_linux_amd64_v1"), 0o755); err != nil {
					t.Fatal(err)
				}
				write(t, filepath.Join(dir, "zae_linux_amd64_v1"), "zae", "program")
			}
			tc.breaks(t, first, second)
			r.checkFileList()
			r.checkChecksums()
			r.checkReproducible(second)
			found := strings.Join(r.problems, "\n")
			if (tc.finds == "" && found != "") || !strings.Contains(found, tc.finds) {
				t.Errorf("found %q, want %q", found, tc.finds)
			}
		})
	}
	r := &release{dir: t.TempDir()}
	if r.checkReproducible(r.dir); len(r.problems) != 1 {
		t.Errorf("compared with itself: %q", r.problems)
	}
}

func TestRelease_SelectedTargets(t *testing.T) {
	t.Parallel()
	targets, err := parseTargets("linux_arm64")
	if err != nil {
		t.Fatal(err)
	}
	r := &release{targets: targets, dir: t.TempDir(), version: "1.0.0"}
	for _, name := range append(r.files(), "checksums.txt", "zae_1.0.0_linux_amd64.deb") {
		write(t, r.dir, name, "")
	}
	r.checkFileList()
	if len(r.files()) != 6 || len(r.problems) != 1 || r.problems[0] != "zae_1.0.0_linux_amd64.deb is not part of a release" {
		t.Errorf("%v\n%v", r.files(), r.problems)
	}
	if targets, err := parseTargets(""); err != nil || len(targets) != 6 {
		t.Errorf("%v, %v", targets, err)
	}
	if targets, err := parseTargets("windows_amd64 darwin_arm64"); err != nil || fmt.Sprint(targets) != "[darwin_arm64 windows_amd64]" {
		t.Errorf("%v, %v", targets, err)
	}
	if _, err := parseTargets("darwin_arm64 linux"); err == nil {
		t.Error("accepted a target without an architecture")
	}
}

func TestCheckTree(t *testing.T) {
	t.Parallel()
	plain := func(name, body string) tar.Header {
		return tar.Header{Name: name, Mode: 0o644, Size: int64(len(body)), ModTime: noon, Uname: "root", Gname: "root"}
	}
	for name, tc := range map[string]struct {
		change func(*tar.Header)
		finds  string
	}{
		"valid":              {func(*tar.Header) {}, ""},
		"another mode":       {func(h *tar.Header) { h.Mode = 0o664 }, "has mode"},
		"another time":       {func(h *tar.Header) { h.ModTime = noon.Add(time.Second) }, "not the commit time"},
		"another name":       {func(h *tar.Header) { h.Name = "README" }, "README is unexpected"},
		"missing":            {func(h *tar.Header) { h.Name = "README" }, "README.md is missing"},
		"non-root UID":       {func(h *tar.Header) { h.Uid = 1000 }, "not root"},
		"non-root user name": {func(h *tar.Header) { h.Uname = "ann" }, "not root"},
		"outside":            {func(h *tar.Header) { h.Name = "../README.md" }, "escapes"},
		"a link":             {func(h *tar.Header) { h.Typeflag, h.Size, h.Linkname = tar.TypeSymlink, 0, "/etc/passwd" }, "not a regular file"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := plain("README.md", "text")
			tc.change(&h)
			var b bytes.Buffer
			w := tar.NewWriter(&b)
			if err := w.WriteHeader(&h); err != nil {
				t.Fatal(err)
			}
			if h.Size > 0 {
				if _, err := w.Write([]byte("text")); err != nil {
					t.Fatal(err)
				}
			}
			if err := w.Close(); err != nil {
				t.Fatal(err)
			}
			r := &release{time: noon}
			have, err := fromTar(&b)
			if err != nil {
				r.errorf("%v", err)
			} else {
				r.checkTree("x.tar.gz", have, map[string]want{"README.md": {sum([]byte("text")), 0o644}})
			}
			found := strings.Join(r.problems, "\n")
			if (tc.finds == "" && found != "") || !strings.Contains(found, tc.finds) {
				t.Errorf("found %q, want %q", found, tc.finds)
			}
		})
	}
	r := &release{time: noon}
	r.checkTree("x", tree{"a": {mode: 0o644, time: noon, body: []byte("other")}}, map[string]want{"a": {sum([]byte("text")), 0o644}})
	if len(r.problems) != 1 || !strings.Contains(r.problems[0], "is not what was built") {
		t.Errorf("other bytes: %q", r.problems)
	}
}

func TestZip(t *testing.T) {
	t.Parallel()
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	h := &zip.FileHeader{Name: "zae.exe", Modified: noon}
	h.SetMode(0o755)
	f, err := w.CreateHeader(h)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := f.Write([]byte("program")); err != nil {
		t.Fatal(err)
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	have, err := fromZip(b.Bytes())
	if got := have["zae.exe"]; err != nil || got.mode != fs.FileMode(0o755) || !got.time.Equal(noon) || string(got.body) != "program" {
		t.Errorf("%v %v", have, err)
	}
	damaged := bytes.Replace(b.Bytes(), []byte("program"), []byte("profane"), 1)
	if _, err := fromZip(damaged); err == nil {
		t.Error("accepted a corrupt file")
	}
}

func testBinary(t *testing.T) []byte {
	t.Helper()
	own, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	b, err := os.ReadFile(own)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func TestHeader(t *testing.T) {
	t.Parallel()
	b := testBinary(t)
	for _, to := range allTargets {
		err := checkHeader(to, b)
		is := to.os == runtime.GOOS && to.arch == runtime.GOARCH
		if is && err != nil && !strings.Contains(err.Error(), "dynamic linker") { // with the race detector it needs one
			t.Errorf("%v: %v", to, err)
		}
		if !is && err == nil {
			t.Errorf("accepted a %s/%s binary for %v", runtime.GOOS, runtime.GOARCH, to)
		}
	}
	r := &release{version: "1.0.0", commit: rand.Text(), source: ".", goroot: "."} // a literal would be in the binary
	r.checkBinary("x", target{runtime.GOOS, runtime.GOARCH}, b)
	if len(r.problems) == 0 {
		t.Error("accepted a test binary as a release")
	}
}

func TestAPKParts(t *testing.T) {
	t.Parallel()
	for _, size := range []int{0, 1, 5000, 100_000} {
		first, second := gzipped(t, bytes.Repeat([]byte("control"), size)), gzipped(t, []byte("data"))
		control, data, err := apkParts(append(bytes.Clone(first), second...))
		if err != nil || !bytes.Equal(control, first) || !bytes.Equal(data, second) {
			t.Errorf("%d: cut at %d of %d: %v", size, len(control), len(first), err)
		}
		if _, _, err := apkParts(first); err == nil {
			t.Errorf("%d: accepted a package with a single stream", size)
		}
	}
}

func TestCheckSBOM(t *testing.T) {
	t.Parallel()
	b := testBinary(t)
	info, err := buildinfo.Read(bytes.NewReader(b))
	if err != nil {
		t.Fatal(err)
	}
	const head = `{"bomFormat":"CycloneDX","metadata":{"component":{"name":"%s","version":"v1.0.0"}},"components":[%s]}`
	std := `{"name":"std","version":"` + info.GoVersion + `"}`
	modules := []string{std}
	for _, m := range info.Deps {
		h, err := base64.StdEncoding.DecodeString(strings.TrimPrefix(m.Sum, "h1:"))
		if err != nil {
			t.Fatal(err)
		}
		modules = append(modules, fmt.Sprintf(`{"name":%q,"version":%q,"hashes":[{"alg":"SHA-256","content":"%x"}]}`, m.Path, m.Version, h))
	}
	all := strings.Join(modules, ",")
	for name, tc := range map[string]struct{ text, finds string }{
		"true":           {fmt.Sprintf(head, info.Main.Path, all), ""},
		"no library":     {fmt.Sprintf(head, info.Main.Path, strings.Join(modules[1:], ",")), "does not list the standard library"},
		"one too few":    {fmt.Sprintf(head, info.Main.Path, std), "does not list github.com/google/go-containerregistry"},
		"another sum":    {fmt.Sprintf(head, info.Main.Path, strings.Replace(all, `"content":"`, `"content":"00`, 1)), "has a different checksum for"},
		"one too many":   {fmt.Sprintf(head, info.Main.Path, all+`,{"name":"example.org/more","version":"v1.0.0"}`), "names example.org/more v1.0.0, which is not in the binary"},
		"twice":          {fmt.Sprintf(head, info.Main.Path, all+","+std), "has a module twice"},
		"another's":      {fmt.Sprintf(head, "example.org/other", all), "describes example.org/other"},
		"no bill at all": {"{}", "is not a CycloneDX SBOM"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			to := target{runtime.GOOS, runtime.GOARCH}
			r := &release{dir: t.TempDir(), version: "1.0.0"}
			write(t, r.dir, r.bom(to), tc.text)
			r.checkSBOM(to, b)
			found := strings.Join(r.problems, "\n")
			if (tc.finds == "" && found != "") || !strings.Contains(found, tc.finds) {
				t.Errorf("found %q, want %q", found, tc.finds)
			}
		})
	}
}

func TestCheckEmbeddedPage(t *testing.T) {
	t.Parallel()
	source := t.TempDir()
	dir := filepath.Join(source, "web", "dist", "assets")
	if err := os.MkdirAll(dir, 0o755); err != nil {
		t.Fatal(err)
	}
	write(t, filepath.Dir(dir), ".keep", "")
	empty, err := page(source)
	if err != nil {
		t.Fatal(err)
	}
	write(t, filepath.Dir(dir), "index.html", "<page>")
	write(t, dir, "index.js", "script()")
	built, err := page(source)
	if err != nil {
		t.Fatal(err)
	}
	for name, tc := range map[string]struct {
		page   map[string][]byte
		binary string
		finds  string // nothing when empty
	}{
		"all of it":   {built, "code <page> code script() code", ""},
		"not built":   {empty, "code <page> code script() code", "the settings page was not built"},
		"no document": {built, "code script() code", "does not embed the settings page file index.html"},
		"no script":   {built, "code <page> code", "does not embed the settings page file assets/index.js"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := &release{page: tc.page}
			r.checkEmbeddedPage("x", []byte(tc.binary))
			found := strings.Join(r.problems, "\n")
			if (tc.finds == "" && found != "") || !strings.Contains(found, tc.finds) {
				t.Errorf("found %q, want %q", found, tc.finds)
			}
		})
	}
}

func TestAPKVersions(t *testing.T) {
	t.Parallel()
	for version, ok := range map[string]bool{
		"1.2.3": true, "0.0.1_pre1793312345": true, "1.0.0_rc1": true,
		"0.0.1_next": false, "1.2.3-pre1": false, "v1.2.3": false, "1.2.3_0abc": false,
	} {
		if apkVersion.MatchString(version) != ok {
			t.Errorf("%s: %t", version, !ok)
		}
	}
}

func gzipped(t *testing.T, b []byte) []byte {
	t.Helper()
	var out bytes.Buffer
	w := gzip.NewWriter(&out)
	if _, err := w.Write(b); err != nil {
		t.Fatal(err)
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

func write(t *testing.T, dir, name, text string) {
	t.Helper()
	if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}

func read(t *testing.T, dir, name string) string {
	t.Helper()
	b, err := os.ReadFile(filepath.Join(dir, name))
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

func remove(t *testing.T, dir, name string) {
	t.Helper()
	if err := os.Remove(filepath.Join(dir, name)); err != nil {
		t.Fatal(err)
	}
}
