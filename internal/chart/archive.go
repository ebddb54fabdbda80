package chart

import (
	"archive/tar"
	"bytes"
	"cmp"
	"compress/gzip"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/base/lru"
	"zaentrum.io/zae/internal/fault"
)

const (
	maxUnpacked = 20 << 20 // uncompressed bytes, including subcharts
	maxEntries  = 5000     // entries, including subcharts
	maxNesting  = 8        // subchart depth
	maxPath     = 512      // bytes in an entry's name
)

// File is a chart file. Its name is relative to the chart's root.
type File struct {
	Name string
	Data []byte
}

func (f File) isDir() bool { return strings.HasSuffix(f.Name, "/") }

// Files returns the files of an archive in order, within the limits of Load. Subchart archives are not unpacked.
func Files(a *Archive) ([]File, error) {
	if len(a.Bytes) > MaxArchiveBytes {
		return nil, ArchiveTooLarge(len(a.Bytes))
	}
	files, err := unpack(a.Bytes, "", newBudget())
	return slices.DeleteFunc(files, File.isDir), err
}

// SameFiles reports whether two archives hold the same files. Their digests can still differ, for example by compression.
func SameFiles(a, b *Archive) bool {
	first, err := Files(a)
	if err != nil {
		return false
	}
	second, err := Files(b)
	if err != nil {
		return false
	}
	return slices.EqualFunc(first, second, func(x, y File) bool { return x.Name == y.Name && bytes.Equal(x.Data, y.Data) })
}

// budget tracks the remaining limits while a chart and its subcharts are unpacked.
type budget struct {
	bytes   int64
	entries int
	raw     int64 // includes tar headers and padding, to stop an archive of endless headers
}

const maxRaw = 2*maxUnpacked + maxEntries*1024

func newBudget() *budget {
	return &budget{bytes: maxUnpacked, entries: maxEntries, raw: maxRaw}
}

func (b *budget) entry() error {
	if b.entries--; b.entries < 0 {
		return fault.New(fault.Chart, "a chart archive of at least %d entries is over the limit of %d", maxEntries-b.entries, maxEntries)
	}
	return nil
}

func (b *budget) take(n int64) error {
	if b.bytes -= n; b.bytes < 0 {
		return unpackedTooLarge(maxUnpacked - b.bytes)
	}
	return nil
}

func unpackedTooLarge(unpacked int64) *fault.Fault {
	return fault.New(fault.Chart, "a chart archive that unpacks to at least %s is over the limit of %s", FormatSize(unpacked), FormatSize(maxUnpacked)).
		WithHint(HintSize)
}

// unpack reads a gzipped tar with a single top-level directory. at is the archive's location in the parent chart, for
// errors. Directories are omitted, except that crds directories are returned with a trailing slash, because even an
// empty one is a violation.
func unpack(archive []byte, at string, b *budget) ([]File, error) {
	zip, err := gzip.NewReader(bytes.NewReader(archive))
	if err != nil {
		return nil, corruptArchive(at)
	}

	raw := &io.LimitedReader{R: zip, N: b.raw}
	defer func() { b.raw = raw.N }()

	tr := tar.NewReader(raw)
	var files []File
	seen := map[string]bool{}
	for {
		h, err := tr.Next()
		if errors.Is(err, io.EOF) && raw.N > 0 {
			return files, nil
		}
		if err != nil {
			if raw.N <= 0 {
				return nil, unpackedTooLarge(maxRaw)
			}
			return nil, corruptArchive(at)
		}

		if err := b.entry(); err != nil {
			return nil, err
		}
		if h.Typeflag == tar.TypeXGlobalHeader {
			continue
		}
		if h.Typeflag != tar.TypeReg && h.Typeflag != tar.TypeDir {
			return nil, badEntry(at, h.Name, "is not a regular file or directory")
		}

		name, err := entryName(at, h.Name, h.Typeflag == tar.TypeDir)
		if err != nil {
			return nil, err
		}

		if h.Typeflag == tar.TypeDir {
			if name == crdsDir || strings.HasSuffix(name, "/"+crdsDir) {
				files = append(files, File{Name: name + "/"})
			}
			continue
		}

		if seen[name] {
			return nil, badEntry(at, h.Name, "is a duplicate entry")
		}

		seen[name] = true
		if h.Size > b.bytes {
			return nil, b.take(h.Size)
		}

		data, err := io.ReadAll(io.LimitReader(tr, h.Size))
		if err != nil || int64(len(data)) != h.Size {
			return nil, corruptArchive(at)
		}
		if err := b.take(h.Size); err != nil {
			return nil, err
		}
		files = append(files, File{name, bytes.TrimPrefix(data, utf8BOM)})
	}
}

var utf8BOM = []byte{0xEF, 0xBB, 0xBF}

const crdsDir = "crds"

// entryName validates an entry's name and strips the top-level directory.
func entryName(at, name string, dir bool) (string, error) {
	if dir {
		name = strings.TrimSuffix(name, "/")
	}
	if why := checkEntryName(name); why != "" {
		return "", badEntry(at, name, why)
	}
	_, inside, ok := strings.Cut(name, "/")
	if dir && !ok {
		return "", nil // the top-level directory itself
	}
	if !ok || inside == "" {
		return "", badEntry(at, name, "is outside the chart directory")
	}
	return path.Clean(inside), nil
}

// checkEntryName returns the reason why a path is not allowed in a chart, or "".
func checkEntryName(name string) string {
	switch {
	case name == "":
		return "has no name"
	case len(name) > maxPath:
		return fmt.Sprintf("has a path of %d bytes, over the limit of %d", len(name), maxPath)
	case strings.HasPrefix(name, "/"):
		return "has an absolute path"
	case strings.Contains(name, `\`), len(name) > 1 && name[1] == ':':
		return "has a Windows-style path"
	case !utf8.ValidString(name), strings.ContainsFunc(name, unicode.IsControl):
		return "has control characters in its path"
	case slices.Contains(strings.Split(name, "/"), ".."):
		return "has a path that escapes the chart directory"
	}
	return ""
}

func badEntry(at, name, why string) *fault.Fault {
	return fault.New(fault.Chart, "chart archive: %s%s %s", at, Printable(name), why)
}

func corruptArchive(at string) *fault.Fault {
	return fault.New(fault.Chart, "chart archive: %s is not a complete gzipped tar", cmp.Or(strings.TrimSuffix(at, ": "), "the file")).
		WithHint("package the chart with helm package")
}

// MaxArchiveBytes limits the size of a compressed archive.
const MaxArchiveBytes = 10 << 20

// HintSize is the hint for an archive that is too large.
const HintSize = "exclude unneeded files with .helmignore"

// Printable truncates and escapes an untrusted name for display.
func Printable(name string) string { return display.Name(display.Truncate(name, 120)) }

// Archive is a packaged chart. Its bytes must not be modified.
type Archive struct {
	Bytes  []byte
	Digest string // sha256:… of Bytes
	// Stale is the registry's error, if the archive came from the cache because of it.
	Stale string
	// Signature is set if a rule of the trust policy covers the chart.
	Signature *v1alpha1.ChartSignature
	// Uncovered is set if there is a trust policy, but none of its rules covers the chart.
	Uncovered bool
	// Symlinks lists the links that Pack followed, as "name -> target".
	Symlinks []string
	// Omitted lists the private files that Pack left out.
	Omitted []PrivateFile

	parsed     *lru.Cache[*Chart] // the fetcher's cache of loaded charts, or nil
	superseded bool               // see FetchMaintained
}

// DigestOf returns the digest of an archive or a manifest.
func DigestOf(data []byte) string {
	sum := sha256.Sum256(data)
	return "sha256:" + hex.EncodeToString(sum[:])
}

// FormatSize includes the exact byte count when rounding could hide that a limit is exceeded.
func FormatSize(n int64) string {
	if n >= 1<<20 && n%(1<<20) == 0 {
		return fmt.Sprintf("%d MiB", n>>20)
	}
	if n >= 1<<20 {
		return fmt.Sprintf("%.1f MiB (%d bytes)", float64(n)/(1<<20), n)
	}
	return fmt.Sprintf("%d bytes", n)
}
