package chart

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	helmchart "helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"
	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/values"
)

// Load loads an archive of at most 10 MiB, or 20 MiB unpacked including subcharts. Errors have the code Chart and never
// quote values. The result may be shared with other callers.
func Load(a *Archive) (*Chart, error) {
	if c, ok := a.parsed.Get(a.Digest); ok {
		return c, nil
	}
	if len(a.Bytes) > MaxArchiveBytes {
		return nil, ArchiveTooLarge(len(a.Bytes))
	}
	b := newBudget()
	files, err := unpack(a.Bytes, "", b)
	if err != nil {
		return nil, err
	}
	c, err := load(files, b)
	if err != nil {
		return nil, err
	}
	c.Digest = a.Digest
	if DigestOf(a.Bytes) == a.Digest { // a wrong digest must not poison the shared cache
		a.parsed.Put(c.Digest, c, c.weight)
	}
	return c, nil
}

func load(files []File, b *budget) (*Chart, error) {
	l := &chartLoader{budget: b}
	h, err := l.chart(files, "", 0)
	if err != nil {
		return nil, err
	}
	m := h.Metadata
	slices.Sort(l.crds)
	return &Chart{
		Name:        m.Name,
		Version:     m.Version,
		AppVersion:  m.AppVersion,
		Description: m.Description,
		APIVersion:  m.APIVersion,
		Type:        m.Type,
		Annotations: m.Annotations,
		Schema:      h.Schema,
		Defaults:    h.Values,
		Subcharts:   valueKeys(h),
		CRDs:        l.crds,
		helm:        h,
		weight:      maxUnpacked - b.bytes,
	}, nil
}

// KubeVersion is the Kubernetes version that charts see. It is fixed so that a chart renders the same everywhere.
const KubeVersion = "v1.37.0"

// SupportsKubeVersion reports whether version satisfies a chart's kubeVersion constraint, which may be empty.
func SupportsKubeVersion(constraint, version string) bool {
	return constraint == "" || chartutil.IsCompatibleRange(constraint, version)
}

// valueKeys returns the keys that hold subchart values.
func valueKeys(h *helmchart.Chart) []string {
	keys := map[string]bool{}
	for _, sub := range h.Dependencies() {
		keys[sub.Name()] = true
	}
	for _, d := range h.Metadata.Dependencies {
		if d.Alias != "" {
			keys[d.Alias] = true
		}
	}
	return slices.Sorted(maps.Keys(keys))
}

// chartLoader holds the state shared between a chart and its subcharts.
type chartLoader struct {
	budget *budget
	crds   []string
}

// chart builds a chart from its files. at is its path in the top-level chart, empty or ending in a slash. Subcharts and
// values bypass Helm's loader, to enforce the limits and keep integers exact.
func (l *chartLoader) chart(files []File, at string, depth int) (*helmchart.Chart, error) {
	if depth > maxNesting {
		return nil, invalidChart(at, "subcharts are nested %d deep, over the limit of %d", depth, maxNesting)
	}

	slices.SortFunc(files, func(a, b File) int { return strings.Compare(a.Name, b.Name) })
	var own []*loader.BufferedFile
	var meta, defaults, requirements []byte
	subcharts := map[string][]File{}
	for _, f := range files {
		switch rest, inCharts := strings.CutPrefix(f.Name, "charts/"); {
		case inCharts && filepath.Ext(f.Name) != ".prov":
			name, inside, _ := strings.Cut(rest, "/")
			subcharts[name] = append(subcharts[name], File{inside, f.Data})
		case strings.HasSuffix(f.Name, "/"), f.Name == "Chart.lock", f.Name == "requirements.lock":
			// Directories and lock files do not affect rendering.
		case f.Name == "values.yaml":
			defaults = f.Data
		case f.Name == "requirements.yaml":
			requirements = f.Data
		default:
			if f.Name == "Chart.yaml" {
				meta = f.Data
			}
			own = append(own, &loader.BufferedFile{Name: f.Name, Data: f.Data})
		}
	}

	l.crds = append(l.crds, crds(files, at)...)
	if meta == nil {
		return nil, invalidChart(at, "Chart.yaml is missing")
	}

	about, err := decodeMapping(at+"Chart.yaml", meta)
	if err != nil {
		return nil, err
	}

	h, err := loader.LoadFiles(own)
	if err != nil {
		return nil, badMetadata(at+"Chart.yaml", err)
	}

	// Helm converts booleans and numbers to strings, but zaentrum.io annotations must be written as strings.
	written, _ := about["annotations"].(map[string]any)
	maps.DeleteFunc(h.Metadata.Annotations, func(k, _ string) bool {
		_, isString := written[k].(string)
		// Without its restriction, a chart would admit more people.
		return !isString && route.Annotations[k] != route.Restriction && strings.HasPrefix(k, v1alpha1.GroupVersion.Group+"/")
	})

	h.Raw = nil // unused, and doubles the memory
	if requirements != nil {
		// Helm reads requirements.yaml for charts of any apiVersion.
		if _, err := decodeMapping(at+"requirements.yaml", requirements); err != nil {
			return nil, err
		}
		if err := yaml.Unmarshal(requirements, h.Metadata); err != nil {
			return nil, badMetadata(at+"requirements.yaml", err)
		}
		if err := h.Validate(); err != nil {
			return nil, badMetadata(at+"requirements.yaml", err)
		}
	}

	if h.Values, err = values.DecodeFile(defaults); err != nil {
		return nil, malformedFile(at+"values.yaml", err)
	}

	for _, name := range slices.Sorted(maps.Keys(subcharts)) {
		if strings.HasPrefix(name, "_") || strings.HasPrefix(name, ".") {
			continue
		}
		sub, err := l.subchart(subcharts[name], at+"charts/"+name, depth+1)
		if err != nil {
			return nil, err
		}
		h.AddDependency(sub)
	}

	return h, checkDependencies(h, at)
}

// crds returns the paths in the crds directory, or the directory itself if it is empty.
func crds(files []File, at string) []string {
	var paths []string
	for _, f := range files {
		if strings.HasPrefix(f.Name, crdsDir+"/") {
			paths = append(paths, at+f.Name)
		}
	}
	if len(paths) > 1 { // the directory is not empty, so drop its own entry
		paths = slices.DeleteFunc(paths, func(p string) bool { return p == at+crdsDir+"/" })
	}
	return paths
}

// subchart loads a directory or archive under charts/.
func (l *chartLoader) subchart(files []File, at string, depth int) (*helmchart.Chart, error) {
	if filepath.Ext(at) == ".tgz" {
		if len(files) != 1 || files[0].Name != "" {
			return nil, invalidChart("", "%s is a directory, not an archive", Printable(at))
		}
		var err error
		if files, err = unpack(files[0].Data, at+": ", l.budget); err != nil {
			return nil, err
		}
	} else {
		files = slices.DeleteFunc(files, func(f File) bool { return f.Name == "" })
	}
	return l.chart(files, at+"/", depth)
}

func decodeMapping(path string, data []byte) (map[string]any, error) {
	tree, err := values.Decode(data)
	if err != nil {
		return nil, malformedFile(path, err)
	}
	return tree, nil
}

// malformedFile adds the file's path to a decoding error.
func malformedFile(path string, err error) *fault.Fault {
	return invalidFile(fault.Position{File: path, Line: fault.PositionOf(err).Line}, err.Error())
}

func invalidFile(at fault.Position, problem string) *fault.Fault {
	return invalidChart("", "%s: %s", Printable(at.File), problem).WithPosition(at)
}

// helmMetadataKey matches the key that one of Helm's validation errors names.
var helmMetadataKey = lazy.Regexp(`chart\.metadata\.([A-Za-z]+)`)

// badMetadata translates Helm's error for invalid chart metadata.
func badMetadata(path string, err error) *fault.Fault {
	at := fault.Position{File: path}
	var ve helmchart.ValidationError
	var te *json.UnmarshalTypeError
	switch {
	case errors.As(err, &ve):
		if match := helmMetadataKey().FindStringSubmatch(ve.Error()); match != nil {
			at.Key = match[1]
		}
		return invalidFile(at, strings.TrimPrefix(ve.Error(), "validation: "))
	case errors.As(err, &te) && te.Field != "":
		return invalidFile(at, Printable(te.Field)+" has the wrong type")
	default:
		return invalidFile(at, "invalid chart metadata")
	}
}

// checkDependencies fails if a declared dependency is missing from charts/.
func checkDependencies(h *helmchart.Chart, at string) error {
	var names []string
	for _, d := range h.Metadata.Dependencies {
		found := slices.ContainsFunc(h.Dependencies(), func(sub *helmchart.Chart) bool {
			return satisfies(d, sub.Name(), sub.Metadata.Version)
		})
		if !found {
			names = append(names, Printable(strings.TrimSpace(d.Name+" "+d.Version)))
		}
	}
	if len(names) == 0 {
		return nil
	}
	return invalidChart(at, "missing from charts/: %s", strings.Join(names, ", ")).
		WithHint("dependencies are not downloaded; run helm dependency build, or for a wrapper zae addon init NAME --chart REF --update")
}

// invalidChart returns an error for the subchart at the path at, or for the top-level chart if at is empty.
func invalidChart(at, format string, args ...any) *fault.Fault {
	where := ""
	if at != "" {
		where = Printable(strings.TrimSuffix(at, "/")) + ": "
	}
	return fault.New(fault.Chart, "chart: %s%s", where, fmt.Sprintf(format, args...))
}
