package chart

import (
	"fmt"
	"io/fs"
	"path"
	"strings"
)

// builtinChart is a chart that is embedded in zae.
type builtinChart struct {
	Metadata
	archive []byte
}

// packBuiltin packages each chart directory in charts, which may be nil, and returns them by reference.
func packBuiltin(charts fs.FS) (map[string]builtinChart, error) {
	if charts == nil {
		return nil, nil
	}
	found, err := fs.Glob(charts, "*/Chart.yaml")
	if err != nil {
		return nil, err
	}
	all := map[string]builtinChart{}
	for _, file := range found {
		name := path.Dir(file)
		if all[BuiltinRepository+"/"+name], err = packEmbedded(charts, name); err != nil {
			return nil, fmt.Errorf("built-in chart %s: %w", name, err)
		}
	}
	return all, nil
}

func packEmbedded(charts fs.FS, dir string) (builtinChart, error) {
	var files []File
	err := fs.WalkDir(charts, dir, func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		data, err := fs.ReadFile(charts, name)
		files = append(files, File{strings.TrimPrefix(name, dir+"/"), data})
		return err
	})
	if err != nil {
		return builtinChart{}, err
	}
	archive, err := Repack(dir, files)
	if err != nil {
		return builtinChart{}, err
	}
	summary, err := Summarize(archive)
	if err != nil {
		return builtinChart{}, err
	}
	return builtinChart{summary.Metadata, archive.Bytes}, nil
}

// ListBuiltin returns the embedded charts, unordered.
func (f *Fetcher) ListBuiltin() (all []Metadata) {
	for _, c := range f.builtin {
		all = append(all, c.Metadata)
	}
	return all
}
