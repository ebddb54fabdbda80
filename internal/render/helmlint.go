package render

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/lint"
	"helm.sh/helm/v3/pkg/lint/support"

	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
)

// HelmFinding is a finding of helm lint.
type HelmFinding struct {
	Severity string // error, warning or info
	File     string // chart-relative; empty for the whole chart
	Message  string // rewritten, because Helm's messages quote values
}

// UnpackForHelm writes a chart to a temporary directory for HelmLint. It omits schemas, because Helm would fetch their
// remote references and Validate already covers them. It omits .helmignore, which would hide more files on Windows.
func UnpackForHelm(name string, files []chart.File) (root string, remove func(), err error) {
	dir, err := os.MkdirTemp("", "zae-lint-")
	if err != nil {
		return "", nil, fault.New(fault.Internal, "helm lint: cannot create a temporary directory").WithCause(err)
	}
	remove = func() { _ = os.RemoveAll(dir) }

	fail := func(err error) (string, func(), error) {
		remove()
		return "", nil, fault.New(fault.Internal, "helm lint: cannot unpack the chart").WithCause(err)
	}

	if root, err = filepath.Abs(filepath.Join(dir, filepath.Base(filepath.FromSlash(name)))); err != nil {
		return fail(err)
	}

	// Helm 3 cannot lint templates that call Helm 4's functions.
	needsHelm4 := slices.ContainsFunc(files, func(f chart.File) bool { return callsHelm4(f.Data) })
	for _, f := range files {
		isHelm4Template := needsHelm4 && strings.Contains("/"+f.Name, "/templates/")
		if isHelm4Template || f.Name == chart.IgnoreFile || filepath.Base(f.Name) == "values.schema.json" {
			continue
		}

		to := filepath.Join(root, filepath.FromSlash(f.Name))
		if err := os.MkdirAll(filepath.Dir(to), 0o700); err != nil {
			return fail(err)
		}
		if err := os.WriteFile(to, f.Data, 0o600); err != nil {
			return fail(err)
		}
	}

	return root, remove, nil
}

// HelmLint runs helm lint on a directory from UnpackForHelm, with values that Render accepted. Call it only in a
// worker: it renders without limits and prints values to the global logger.
func HelmLint(root string, values map[string]any, namespace string) (found []HelmFinding) {
	defer func() {
		if recover() != nil { // the panic may quote a value
			found = []HelmFinding{{Severity: "error", File: "Chart.yaml", Message: "helm lint panicked"}}
		}
	}()
	version := &chartutil.KubeVersion{Version: KubeVersion, Major: kubeMajor, Minor: kubeMinor}
	for _, m := range lint.AllWithKubeVersionAndSchemaValidation(root, values, namespace, version, true).Messages {
		if f, keep := helmFinding(root, m); keep {
			found = append(found, f)
		}
	}
	return found
}

// helmMessages maps Helm's messages to replacements that quote no values. The field pattern matches a prefix of Helm's
// message or, if it starts with …, any substring.
var helmMessages = []struct{ pattern, replacement string }{
	{"name is required", "the chart has no name"},
	{"chart name ", "the chart's name is invalid"},
	{"apiVersion is required", "apiVersion is missing"},
	{"apiVersion '", "apiVersion is neither v1 nor v2"},
	{"version is required", "version is missing"},
	{"version '", "version is not a semantic version"},
	{"version should be of type string", "version is not a string: quote it"},
	{"appVersion should be of type string", "appVersion is not a string: quote it"},
	{"version ", "version must be greater than 0.0.0"},
	{"a maintainer entry is empty", "an entry of maintainers is empty"},
	{"each maintainer requires a name", "a maintainer has no name"},
	{"invalid email '", "a maintainer's email address is not valid"},
	{"invalid url '", "a maintainer's url is not valid"},
	{"invalid source URL '", "an entry of sources is not a URL"},
	{"invalid icon URL '", "icon is not a URL"},
	{"chart type is not valid", "type needs apiVersion v2"},
	{"dependencies are not valid", "dependencies need apiVersion v2"},
	{"unable to parse YAML", "not valid YAML as Helm reads it"},
	{"unable to load chart", "Helm cannot load the chart"},
	{"chart metadata is missing these dependencies", "charts/ holds charts that Chart.yaml does not list under dependencies"},
	{"chart directory is missing these dependencies", "charts/ lacks charts that Chart.yaml lists under dependencies"},
	{"multiple dependencies with name or alias", "two dependencies have the same name or alias"},
	{"file extension '", "the file extension must be .yaml, .yml, .tpl or .txt"},
	{"manifest is a crd-install hook", "crd-install hooks were removed in Helm 3"},
	{".Release.Time has been removed", ".Release.Time was removed in Helm 3"},
	{"document starts with an illegal indent", "the output starts with an indent"},
	{"object name does not conform", "an object's name is invalid"},
	{"…must contain matchLabels or matchExpressions", "a workload has no selector"},
	{"annotation 'helm.sh/resource-policy' within List", "helm.sh/resource-policy inside a List does nothing"},
	{"… is deprecated in v", "an object uses a deprecated API version"},
	{"…/deprecated/", "an object uses a deprecated API version"},
	{"template: ", "a template fails when Helm renders it"},
	{"parse error ", "a template does not parse"},
	{"not a directory", "templates is not a directory"},
	{"should be a file, not a directory", "Chart.yaml is a directory"},
}

func helmFinding(root string, m support.Message) (HelmFinding, bool) {
	text := m.Err.Error()
	lacksIcon := strings.HasPrefix(text, "icon is recommended")
	lacksValues := m.Severity == support.InfoSev && strings.HasPrefix(text, "file does not exist")
	if lacksIcon || lacksValues {
		return HelmFinding{}, false // an addon's icon is an annotation, and values.yaml is optional
	}
	f := HelmFinding{Severity: "info", File: m.Path, Message: "helm lint reported a problem; run it for details"}
	switch m.Severity {
	case support.ErrorSev:
		f.Severity = "error"
	case support.WarningSev:
		f.Severity = "warning"
	}
	if m.Path == root {
		f.File = "Chart.yaml"
	}
	f.File = display.Name(strings.TrimSuffix(f.File, "/"))
	for _, w := range helmMessages {
		part, inside := strings.CutPrefix(w.pattern, "…")
		if strings.HasPrefix(text, part) || (inside && strings.Contains(text, part)) {
			f.Message = w.replacement
			break
		}
	}
	return f, true
}
