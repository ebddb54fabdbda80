package lint

import (
	"errors"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"

	"zaentrum.io/zae/internal/fault"
)

// maxExtra is the size limit, in bytes, of each file that Extra reads.
const maxExtra = 1 << 20

// Extra reads ci/*values.yaml and .zaelint.yaml, which .helmignore may exclude. It does not follow symlinks.
func Extra(dir string) (map[string][]byte, error) {
	names, err := fs.Glob(os.DirFS(dir), ciPattern)
	if err != nil {
		return nil, fault.New(fault.Chart, "cannot read the chart's ci directory").Because(err)
	}
	out := map[string][]byte{}
	for _, inside := range append(names, ExceptionsFile) {
		name := filepath.Join(dir, inside)
		info, err := os.Lstat(name)
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil || !info.Mode().IsRegular() || info.Size() > maxExtra {
			return nil, fault.New(fault.Chart, "%s must be a regular file of at most 1 MiB", inside).Because(err)
		}
		text, err := os.ReadFile(name)
		if err != nil {
			return nil, fault.New(fault.Chart, "cannot read %s", inside).Because(err)
		}
		out[inside] = text
	}
	return out, nil
}

const ciPattern = "ci/*values.yaml"

// auxFiles returns the files that match a pattern, from the chart directory or else from the archive.
func (l *linter) auxFiles(pattern string) map[string][]byte {
	out := map[string][]byte{}
	for _, f := range l.files {
		out[f.Name] = f.Data
	}
	maps.Copy(out, l.src.Extra)
	maps.DeleteFunc(out, func(name string, _ []byte) bool {
		ok, _ := path.Match(pattern, name) // patterns are constants
		return !ok
	})
	return out
}
