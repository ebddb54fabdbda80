package wrap

import (
	"fmt"
	"slices"

	"github.com/Masterminds/semver/v3"
	"go.yaml.in/yaml/v3"

	"zaentrum.io/zae/internal/fault"
)

const chartYAML = `apiVersion: v2
name: %q
description: %q
type: application
version: 0.1.0
appVersion: %q
dependencies:
  - name: %q
    version: %q
    repository: %q
annotations:
  zaentrum.io/addon: "true"
  zaentrum.io/primary: "%[1]s-primary"
  zaentrum.io/title: %[1]q
  zaentrum.io/manifest: "{}"
  zaentrum.io/mode: isolated
`

func newMetadata(name string, u Upstream) []byte {
	return fmt.Appendf(nil, chartYAML, name, u.Description, u.AppVersion, u.Name, u.Version, u.Repository)
}

func dependencyFile(name, version string) string { return "charts/" + name + "-" + version + ".tgz" }

func (u Upstream) file() string { return dependencyFile(u.Name, u.Version) }

// editMetadata passes Chart.yaml and the entry of a dependency to edit. It reformats the file only if that changes it.
func (f files) editMetadata(name string, edit func(root, dependency *yaml.Node) error) error {
	document, root, err := f.parseMapping(chartFile)
	if err != nil {
		return err
	}
	dependencies := field(root, "dependencies").Content
	i := slices.IndexFunc(dependencies, func(d *yaml.Node) bool { return field(d, "name").Value == name })
	if i < 0 {
		return fault.New(fault.Usage, "the wrapper has no dependency named %s; nothing was written", name)
	}
	before, err := encode(document)
	if err != nil {
		return err
	}
	if err := edit(root, dependencies[i]); err != nil {
		return err
	}
	after, err := encode(document)
	if err != nil {
		return err
	}
	if !slices.Equal(before, after) {
		f[chartFile] = after
	}
	return nil
}

func raiseVersion(root, _ *yaml.Node) error {
	node := field(root, "version")
	version, err := semver.NewVersion(node.Value)
	if err != nil {
		return fault.New(fault.Chart, "the wrapper's %s has an invalid version; nothing was written", chartFile)
	}
	node.SetString(version.IncMinor().String())
	return nil
}
