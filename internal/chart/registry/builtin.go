package registry

import (
	"fmt"
	"io/fs"
	"path"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
)

// builtinChart is a chart that is embedded in zae.
type builtinChart struct {
	chart.Metadata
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
		if all[chart.BuiltinRepository+"/"+name], err = packEmbedded(charts, name); err != nil {
			return nil, fmt.Errorf("built-in chart %s: %w", name, err)
		}
	}
	return all, nil
}

func packEmbedded(charts fs.FS, dir string) (builtinChart, error) {
	archive, err := chart.PackFS(charts, dir)
	if err != nil {
		return builtinChart{}, err
	}
	summary, err := chart.Summarize(archive)
	if err != nil {
		return builtinChart{}, err
	}
	return builtinChart{summary.Metadata, archive.Bytes}, nil
}

// ListBuiltin returns the embedded charts, unordered.
func (f *Fetcher) ListBuiltin() ([]chart.Metadata, error) {
	charts, err := f.builtin()
	if err != nil {
		return nil, err
	}
	var all []chart.Metadata
	for _, c := range charts {
		all = append(all, c.Metadata)
	}
	return all, nil
}

// fetchWithoutRegistry returns a stored or an embedded archive.
func (f *Fetcher) fetchWithoutRegistry(req request) (*chart.Archive, outcome, error) {
	data := []byte(req.stored)
	if req.stored == "" {
		charts, err := f.builtin()
		if err != nil {
			return nil, failed, err
		}
		builtin, found := charts[req.ref.String()]
		if !found || builtin.Version != req.version {
			hint := "upload it again: pass ./DIRECTORY to zae addon add, or to zae addon upgrade NAME --chart"
			if found {
				hint = "this release of zae has version " + builtin.Version + " of the chart; to choose the application's version, pass --set image.tag=TAG"
			} else if chart.IsBuiltin(req.ref.String()) {
				hint = "this release of zae does not include that chart; see: zae addon search"
			}
			return nil, failed, fault.New(fault.ChartMissing, "chart %s is not stored in the cluster", req).
				WithHint("%s", hint)
		}
		data = builtin.archive
	}
	digest := chart.DigestOf(data)
	if req.digest != "" && req.digest != digest {
		return nil, failed, digestMismatch(req, record{Archive: digest})
	}
	return f.parsed.Archive(data, digest), cached, nil
}
