package source

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/kube/manifest"
)

// subchart maps Helm's path for a subchart, which uses its name or alias, to its directory or archive in the chart.
type subchart struct {
	helm, file string // no trailing slash
	packed     bool
}

// chartMetadata is the part of Chart.yaml that names subcharts.
type chartMetadata struct {
	Name         string
	Dependencies []struct{ Name, Alias string }
}

var packedName = lazy.Regexp(`^(.+?)-v?[0-9]+\.[0-9]+\.[0-9]+.*\.tgz$`)

// findSubcharts recursively lists the subcharts of the chart in dir, whose Helm path is helm.
func findSubcharts(text map[string]string, helm, dir string) []subchart {
	var own chartMetadata
	_ = manifest.Unmarshal([]byte(text[path.Join(dir, ChartFile)]), &own) // already validated by the loader
	var out []subchart
	seen := map[string]bool{}
	for file := range text {
		rest, below := strings.CutPrefix(file, path.Join(dir, "charts")+"/")
		name, inside, folder := strings.Cut(rest, "/")
		at := path.Join(dir, "charts", name)
		if !below || seen[at] {
			continue
		}
		seen[at] = true

		if !folder || inside == "" {
			if m := packedName().FindStringSubmatch(name); m != nil {
				for _, called := range own.namesOf(m[1]) {
					out = append(out, subchart{path.Join(helm, "charts", called), at, true})
				}
			}
			continue
		}

		var sub chartMetadata
		_ = manifest.Unmarshal([]byte(text[path.Join(at, ChartFile)]), &sub)
		for _, called := range own.namesOf(cmp.Or(sub.Name, name)) {
			as := path.Join(helm, "charts", called)
			out = append(out, subchart{as, at, false})
			out = append(out, findSubcharts(text, as, at)...)
		}
	}

	slices.SortFunc(out, func(a, b subchart) int { // innermost first
		return cmp.Or(cmp.Compare(len(b.helm), len(a.helm)), cmp.Compare(a.helm, b.helm), cmp.Compare(a.file, b.file))
	})
	return out
}

// namesOf returns a subchart's name and aliases.
func (d *chartMetadata) namesOf(name string) []string {
	out := []string{name}
	for _, one := range d.Dependencies {
		if one.Name == name && one.Alias != "" {
			out = append(out, one.Alias)
		}
	}
	return out
}

// Resolve converts Helm's path for a file to its path in the chart. For a packed subchart it returns the archive.
func (c *Files) Resolve(file string) (resolved string, packed bool) {
	if _, ok := c.Text[file]; ok {
		return file, false
	}
	for _, sub := range c.subcharts {
		if rest, ok := strings.CutPrefix(file, sub.helm+"/"); ok {
			if sub.packed {
				return sub.file, true
			}
			return path.Join(sub.file, rest), false
		}
	}
	return file, false
}
