package chart

import (
	"bytes"
	"maps"
	"path"
	"slices"
	"strings"

	helmchart "helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chartutil"
	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/manifest"
)

// checkDirectory refuses a chart directory that would render something other than its files state. Archives are not
// checked, because published and deployed charts must keep loading. A file that does not parse is left to Load.
func checkDirectory(files []File) error {
	if err := checkLFSPointers(files); err != nil {
		return err
	}
	var metadata helmchart.Metadata
	if !decodeFile(files, "Chart.yaml", &metadata) {
		return nil
	}
	if err := checkAppVersion(fileData(files, "Chart.yaml"), metadata.AppVersion); err != nil {
		return err
	}

	decodeFile(files, "requirements.yaml", &metadata)
	dependencies := slices.DeleteFunc(metadata.Dependencies, func(d *helmchart.Dependency) bool { return d == nil })
	if len(dependencies) == 0 {
		return nil
	}
	vendored := vendoredCharts(files)
	if err := checkCopies(dependencies, vendored); err != nil {
		return err
	}
	if err := checkLock(files, dependencies, vendored); err != nil {
		return err
	}
	return checkWrapperValues(files)
}

// fileData returns the content of a file, or nil if there is none.
func fileData(files []File, name string) []byte {
	if i := slices.IndexFunc(files, func(f File) bool { return f.Name == name }); i >= 0 {
		return files[i].Data
	}
	return nil
}

// decodeFile decodes a YAML file as Helm does, and reports whether it exists and is valid.
func decodeFile(files []File, name string, into any) bool {
	data := fileData(files, name)
	return data != nil && manifest.CheckAliases(data) == nil && yaml.Unmarshal(data, into) == nil
}

// A Git LFS pointer has a fixed first line, an object ID and a maximum size.
const (
	lfsPointerStart = "version https://git-lfs.github.com/spec/v1"
	maxLFSPointer   = 1024
)

func checkLFSPointers(files []File) error {
	for _, f := range files {
		if len(f.Data) < maxLFSPointer && bytes.HasPrefix(f.Data, []byte(lfsPointerStart)) && bytes.Contains(f.Data, []byte("\noid sha256:")) {
			return invalidFile(fault.Position{File: f.Name}, "is a Git LFS pointer, not the file's content").
				WithHint("run git lfs pull, or list the file in %s", IgnoreFile)
		}
	}
	return nil
}

// checkAppVersion compares the appVersion that Helm reads with the text in Chart.yaml.
func checkAppVersion(metadata []byte, read string) error {
	var written struct {
		AppVersion string `yaml:"appVersion"`
	}
	isLossless := manifest.Unmarshal(metadata, &written) != nil || written.AppVersion == "" || written.AppVersion == read
	if isLossless {
		return nil
	}
	text := Printable(written.AppVersion)
	return invalidFile(fault.Position{File: "Chart.yaml", Key: "appVersion"}, "appVersion "+text+" is read as "+Printable(read)).
		WithHint("put it in quotes: appVersion: %q", text)
}

// vendoredChart is a directory or archive in charts/.
type vendoredChart struct{ path, name, version string }

// vendoredCharts returns the subcharts in the order in which a render matches them with the dependencies.
func vendoredCharts(files []File) (vendored []vendoredChart) {
	contents := map[string][]File{}
	b := newBudget()
	for _, f := range files {
		rest, inCharts := strings.CutPrefix(f.Name, "charts/")
		name, inside, _ := strings.Cut(rest, "/")
		if !inCharts || strings.HasPrefix(name, "_") || strings.HasPrefix(name, ".") {
			continue
		}
		if inside == "Chart.yaml" {
			contents[name] = []File{{inside, f.Data}}
		} else if inside == "" && path.Ext(name) == ".tgz" {
			contents[name], _ = unpack(f.Data, "", b) // Load reports the error
		}
	}

	for _, name := range slices.Sorted(maps.Keys(contents)) {
		var metadata helmchart.Metadata
		if decodeFile(contents[name], "Chart.yaml", &metadata) {
			vendored = append(vendored, vendoredChart{"charts/" + name, metadata.Name, metadata.Version})
		}
	}
	return vendored
}

func satisfies(d *helmchart.Dependency, name, version string) bool {
	return name == d.Name && (d.Version == "" || chartutil.IsCompatibleRange(d.Version, version))
}

// copiesOf returns the subcharts that match a dependency. The first one is rendered.
func copiesOf(d *helmchart.Dependency, vendored []vendoredChart) []vendoredChart {
	return slices.DeleteFunc(slices.Clone(vendored), func(sub vendoredChart) bool { return !satisfies(d, sub.name, sub.version) })
}

// checkCopies refuses a second copy of a dependency that no other alias uses.
func checkCopies(dependencies []*helmchart.Dependency, vendored []vendoredChart) error {
	rendered := map[string]bool{}
	for _, d := range dependencies {
		if copies := copiesOf(d, vendored); len(copies) > 0 {
			rendered[copies[0].path] = true
		}
	}

	for _, d := range dependencies {
		copies := copiesOf(d, vendored)
		for _, other := range copies {
			first := copies[0]
			// helm dependency update packs a directory in charts/ that is the dependency's own repository.
			isPackedSource := other.version == first.version && path.Clean(strings.TrimPrefix(d.Repository, "file://")) == first.path
			if rendered[other.path] || isPackedSource {
				continue
			}
			return invalidChart("", "two copies match the dependency %s: %s has %s, and %s has %s",
				Printable(d.Name), Printable(first.path), Printable(first.version), Printable(other.path), Printable(other.version)).
				WithHint("delete one of them")
		}
	}
	return nil
}

// checkLock refuses a subchart that is older than every version that the lock file has for its dependency. Several
// aliases can lock one chart.
func checkLock(files []File, dependencies []*helmchart.Dependency, vendored []vendoredChart) error {
	lockFile := "Chart.lock"
	if fileData(files, lockFile) == nil {
		lockFile = "requirements.lock"
	}
	var lock struct {
		Dependencies []struct{ Name, Version string }
	}
	if !decodeFile(files, lockFile, &lock) {
		return nil // an invalid lock file does not affect rendering
	}

	for _, d := range dependencies {
		var oldest string
		for _, entry := range lock.Dependencies {
			if satisfies(d, entry.Name, entry.Version) && (oldest == "" || IsNewer(oldest, entry.Version)) {
				oldest = entry.Version
			}
		}
		if copies := copiesOf(d, vendored); len(copies) > 0 && IsNewer(oldest, copies[0].version) {
			return invalidChart("", "%s has version %s, but %s names %s", Printable(copies[0].path), Printable(copies[0].version), lockFile, Printable(oldest)).
				WithHint("delete it, and run helm dependency build")
		}
	}
	return nil
}
