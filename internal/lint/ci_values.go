package lint

import (
	"errors"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/lint/explore"
	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/lint/source"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

// maxExtra is the size limit, in bytes, of each file that Extra reads.
const maxExtra = 1 << 20

// Extra reads ci/*values.yaml and .zaelint.yaml from dir, because .helmignore may exclude them from the archive. It
// does not follow symlinks.
func Extra(dir string) (map[string][]byte, error) {
	names, err := fs.Glob(os.DirFS(dir), ciPattern)
	if err != nil {
		return nil, fault.New(fault.Chart, "cannot read the chart's ci directory").WithCause(err)
	}
	out := map[string][]byte{}
	for _, inside := range append(slices.DeleteFunc(names, isDotfile), ConfigFile) {
		name := filepath.Join(dir, inside)
		info, err := os.Lstat(name)
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil || !info.Mode().IsRegular() || info.Size() > maxExtra {
			return nil, fault.New(fault.Chart, "%s must be a regular file of at most 1 MiB", inside).WithCause(err)
		}
		text, err := os.ReadFile(name)
		if err != nil {
			return nil, fault.New(fault.Chart, "cannot read %s", inside).WithCause(err)
		}
		out[inside] = text
	}
	return out, nil
}

const ciPattern = "ci/*values.yaml"

// isDotfile matches what Finder and editors leave beside a file, such as ._values.yaml.
func isDotfile(name string) bool { return strings.HasPrefix(path.Base(name), ".") }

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

// ciScenarios returns a scenario for each ci/*values.yaml, sorted by name.
func (l *linter) ciScenarios() []explore.Scenario {
	texts := l.auxFiles(ciPattern)
	var out []explore.Scenario
	for _, name := range slices.Sorted(maps.Keys(texts)) {
		if isDotfile(name) {
			continue
		}
		tree, err := values.DecodeFile(texts[name])
		if err != nil {
			l.findings.add(report.Finding{
				Rule:    "ci-refused",
				File:    name,
				Line:    fault.PositionOf(err).Line,
				Column:  1,
				Message: "cannot parse the values file: " + err.Error(),
				Fix:     "Make the file a valid YAML mapping.",
			}, explore.Always)
			continue
		}
		l.validateCIFile(name, tree)
		out = append(out, l.space.FileScenarios(name, tree, l.checker.Declares)...)
	}
	return out
}

// validateCIFile validates a file in ci/ as written. The file may omit secret and generated inputs.
func (l *linter) validateCIFile(file string, tree map[string]any) {
	spec := values.Merge(values.CloneTree(l.space.Base), tree)
	delete(spec, v1alpha1.PlatformKey)
	generated := map[string]string{}
	for _, in := range l.space.Schema.Inputs() {
		if v, found := values.Get(spec, strings.Split(in.Path, ".")); in.Generate != "" && !in.Unaddressable && (!found || v == nil || v == "") {
			generated[in.Path] = l.space.Sampler.Generated(in)
		}
	}
	layers := values.Layers{Defaults: l.space.Defaults, Subcharts: l.space.Subcharts, Generated: generated, Spec: spec}
	l.addInvalidCIValues(file, slices.DeleteFunc(l.space.Schema.Validate(layers.Merged()), func(problem values.Error) bool {
		path := problem.Path
		if problem.ID != v1alpha1.DetailRequired {
			return false
		}
		if _, found := values.Get(spec, strings.Split(path, ".")); found { // explicitly null
			return false
		}
		in, known := l.space.Schema.Input(path)
		return (known && in.Secret) || (!known && l.onlySecrets(path))
	}))
}

// setsSecret reports whether the values of a file include a secret or generated input.
func (l *linter) setsSecret(tree map[string]any) bool {
	if len(tree) == 0 {
		return false
	}
	setsGenerated := slices.ContainsFunc(l.space.Schema.Inputs(), func(in inputs.Input) bool {
		v, _ := values.Get(tree, strings.Split(in.Path, "."))
		return in.Generate != "" && v != nil && v != ""
	})
	return setsGenerated || len(l.space.Schema.PlainSecrets(tree)) > 0
}

// onlySecrets reports whether every required input of a group is secret or generated.
func (l *linter) onlySecrets(group string) bool {
	return !slices.ContainsFunc(l.space.Schema.Inputs(), func(in inputs.Input) bool {
		return strings.HasPrefix(in.Path, group+".") && in.RequiredInGroup && !in.Secret && in.Generate == ""
	})
}

// addInvalidCIValues reports the schema errors of a file in ci/.
func (l *linter) addInvalidCIValues(file string, problems values.Errors) {
	doc := source.ParseYAML(l.auxFiles(ciPattern)[file])
	for _, problem := range problems {
		if l.isAuthorValue(problem) {
			continue // reported once, for the baseline
		}
		f := report.Finding{Rule: "ci-refused", File: file, Path: problem.Path, Message: problem.String()}
		l.findings.add(f.At(doc.Position(strings.Split(problem.Path, "."))), explore.Always).failure = problem
	}
}
