package wrap

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"
	"go.yaml.in/yaml/v3"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart"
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
  zaentrum.io/primary: %q
  zaentrum.io/title: %[1]q
  zaentrum.io/manifest: "{}"
  zaentrum.io/mode: isolated
`

const serviceYAML = `# zae sends the addon's requests to port 80 of this Service. It selects the same pods as the dependency's own.
apiVersion: v1
kind: Service
metadata:
  name: %q
spec:
  selector:
%s  ports:
    - name: http
      port: 80
      targetPort: %#v
`

func (w *Wrapper) serviceName() string { return w.Name + "-primary" }

func dependencyFile(name, version string) string { return "charts/" + name + "-" + version + ".tgz" }

// File returns the chart as a file of its wrapper.
func (u Upstream) File() chart.File {
	return chart.File{Name: dependencyFile(u.Name, u.Version), Data: u.Archive.Bytes}
}

// Files returns the wrapper's files.
func (w *Wrapper) Files() ([]chart.File, error) {
	u := w.Upstream
	defaults, err := w.valuesYAML()
	files := []chart.File{
		{Name: "Chart.yaml", Data: fmt.Appendf(nil, chartYAML, w.Name, u.Description, u.AppVersion, u.Name, u.Version, u.Repository, w.serviceName())},
		{Name: "values.yaml", Data: defaults},
		{Name: ".helmignore", Data: []byte(".git/\n/*.tgz\n")},
		u.File(),
	}
	if schema := u.imageInputs(); schema != nil {
		files[0].Data = fmt.Appendf(files[0].Data, "  %s: %q\n", v1alpha1.ChartAnnotationImageInputs, u.Name+".image")
		files = append(files, chart.File{Name: "values.schema.json", Data: schema})
	}
	if w.primary != nil {
		files = append(files, chart.File{Name: "templates/service.yaml", Data: fmt.Appendf(nil, serviceYAML, w.serviceName(), w.selectorYAML(), w.primary.targetPort)})
	}
	return files, err
}

func (w *Wrapper) selectorYAML() string {
	var text strings.Builder
	for _, key := range slices.Sorted(maps.Keys(w.primary.selector)) {
		value := at[string](w.primary.selector, key)
		if namesRelease := key == v1alpha1.LabelInstance || key == "release"; namesRelease && value == w.Name {
			value = "{{ .Release.Name }}"
		}
		fmt.Fprintf(&text, "    %s: %q\n", key, value)
	}
	return text.String()
}

func (w *Wrapper) valuesYAML() ([]byte, error) {
	var root yaml.Node
	if err := root.Encode(map[string]any{w.Upstream.Name: treeOf(w.Settings)}); err != nil {
		return nil, err
	}
	for _, s := range w.Settings {
		if s.Reason != "" {
			field(field(&root, w.Upstream.Name), s.Path...).LineComment = "otherwise refused: " + s.Reason
		}
	}
	return encode(&root)
}

// field returns the node at a path of keys. If there is none, it returns an empty node that is not in the document.
func field(node *yaml.Node, path ...string) *yaml.Node {
	if len(path) == 0 {
		return node
	}
	for i := 0; i+1 < len(node.Content); i += 2 {
		if node.Content[i].Value == path[0] {
			return field(node.Content[i+1], path[1:]...)
		}
	}
	return &yaml.Node{}
}

func encode(node *yaml.Node) ([]byte, error) {
	var out bytes.Buffer
	encoder := yaml.NewEncoder(&out)
	encoder.SetIndent(2)
	err := errors.Join(encoder.Encode(node), encoder.Close())
	return out.Bytes(), err
}

// Update returns a wrapper's Chart.yaml for another version of its dependency, and the file of the version that this replaces.
// It raises the wrapper's own version, unless the dependency's is the same.
func Update(text []byte, u Upstream) (updated []byte, replaced string, _ error) {
	var document yaml.Node
	if err := yaml.Unmarshal(text, &document); err != nil || len(document.Content) == 0 {
		return nil, "", fault.New(fault.Chart, "the wrapper's Chart.yaml is not valid YAML")
	}
	root := document.Content[0]
	dependencies := field(root, "dependencies").Content
	i := slices.IndexFunc(dependencies, func(d *yaml.Node) bool { return field(d, "name").Value == u.Name })
	if i < 0 {
		return nil, "", fault.New(fault.Usage, "the wrapper has no dependency named %s; nothing was written", u.Name)
	}
	pinned := field(dependencies[i], "version")
	version, err := semver.NewVersion(field(root, "version").Value)
	if _, pinErr := semver.NewVersion(pinned.Value); err != nil || pinErr != nil {
		return nil, "", fault.New(fault.Chart, "the wrapper's Chart.yaml needs exact versions for itself and for %s; nothing was written", u.Name)
	}
	if replaced = dependencyFile(u.Name, pinned.Value); pinned.Value == u.Version {
		return text, replaced, nil
	}
	pinned.SetString(u.Version)
	field(dependencies[i], "repository").SetString(u.Repository)
	field(root, "appVersion").SetString(u.AppVersion)
	field(root, "version").SetString(version.IncMinor().String())
	updated, err = encode(&document)
	return updated, replaced, err
}
