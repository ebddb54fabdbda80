package wrap

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"
	"go.yaml.in/yaml/v3"

	"zaentrum.io/zae/internal/addon/compare"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
)

// Update derives an existing wrapper again, for any version of its dependency. It raises the wrapper's own version if
// that changes a file.
func Update(ctx context.Context, o Options, existing []chart.File) (*Result, error) {
	before := filesOf(existing)
	w := &wrapper{Options: o, files: maps.Clone(before)}
	if err := w.readRecord(); err != nil {
		return nil, err
	}
	if err := w.replaceDependency(); err != nil {
		return nil, err
	}
	if err := w.addRestrictions(); err != nil {
		return nil, err
	}

	delete(w.files, primaryFile)
	if w.hasLegacyPrimary(ctx, before) {
		delete(w.files, legacyPrimaryFile)
	}

	result, err := w.derive(ctx)
	if err != nil {
		return nil, err
	}

	// After an interrupted update, the file is newer than the record.
	if !slices.Contains([]string{"", w.previous.Primary, w.record.Primary}, digest(before[primaryFile])) {
		return nil, fault.New(fault.Usage, "%s was edited, and --update would replace it; nothing was written", primaryFile).
			WithHint("move it to templates/ to keep it, or delete it")
	}

	result.Obsolete, err = w.obsoleteValues(before)
	if err != nil {
		return nil, err
	}

	result.Writes, err = w.planWrites(before)
	if err != nil {
		return nil, err
	}
	return result, nil
}

// readRecord finds out what was derived before. A derived value that the author has changed is the author's.
func (w *wrapper) readRecord() error {
	current, err := w.files.values()
	if err != nil {
		return err
	}
	if text, found := w.files[recordFile]; found {
		w.previous, err = parseRecord(text)
	} else {
		w.previous, err = w.legacyRecord(current)
	}
	if err != nil {
		return err
	}
	w.previous.Values = slices.DeleteFunc(w.previous.Values, func(s setting) bool { return !s.isIn(current) })
	w.User = cmp.Or(w.User, w.previous.User)
	return nil
}

// versionsOf returns the versions of a dependency that are in charts/. A bot may have put another in Chart.yaml.
func (f files) versionsOf(dependency string) (versions []string) {
	for _, name := range slices.Sorted(maps.Keys(f)) {
		version := strings.TrimSuffix(strings.TrimPrefix(name, "charts/"+dependency+"-"), ".tgz")
		if _, err := semver.NewVersion(version); err == nil && name == dependencyFile(dependency, version) {
			versions = append(versions, version)
		}
	}
	return versions
}

func (w *wrapper) replaceDependency() error {
	u := w.Upstream
	for _, version := range w.files.versionsOf(u.Name) {
		delete(w.files, dependencyFile(u.Name, version))
	}
	w.files[u.file()] = u.Archive.Bytes
	if chart.IsNewer(w.previous.Version, u.Version) {
		w.notes = append(w.notes, fmt.Sprintf("this downgrades %s from %s to %s, which may be unable to read the newer version's data", u.Name, w.previous.Version, u.Version))
	}
	return w.files.editMetadata(u.Name, func(root, dependency *yaml.Node) error {
		w.key = cmp.Or(field(dependency, "alias").Value, u.Name)
		field(dependency, "version").SetString(u.Version)
		if w.previous.Version != u.Version {
			field(dependency, "repository").SetString(u.Repository)
			field(root, "appVersion").SetString(u.AppVersion)
		}
		return nil
	})
}

// obsoleteValues returns the keys in values.yaml that only the previous version of the dependency has.
func (w *wrapper) obsoleteValues(before files) ([]string, error) {
	own, err := w.files.values()
	if err != nil {
		return nil, err
	}
	previous := defaultsOf(before[dependencyFile(w.Upstream.Name, w.previous.Version)])
	current := render.Defaults(w.Upstream.Chart)
	mentioned := mentionedPaths(w.Upstream.Chart)
	var obsolete []string
	for _, path := range values.LeafPaths(values.At[map[string]any](own, w.key)) {
		missing := compare.FirstMissing(current, path)
		isMentioned := slices.ContainsFunc(mentioned, func(other []string) bool { return values.HasPrefix(other, missing) })
		if _, existed := values.Get(previous, missing); missing != nil && existed && !isMentioned {
			obsolete = append(obsolete, w.key+"."+values.JoinPath(missing))
		}
	}
	return slices.Compact(obsolete), nil
}

// defaultsOf returns nil for an archive that is missing or damaged, which an update repairs.
func defaultsOf(data []byte) map[string]any {
	archive, err := chart.NewArchive(data)
	if err != nil {
		return nil
	}
	loaded, err := chart.Load(archive)
	if err != nil {
		return nil
	}
	return render.Defaults(loaded)
}

// planWrites orders the writes so that repeating an interrupted update completes it. Until the last one, the record
// lists both the old and the new derived values, so that neither is taken for the author's.
func (w *wrapper) planWrites(before files) ([]chart.File, error) {
	if maps.EqualFunc(before, w.files, func(a, b []byte) bool { return digest(a) == digest(b) }) {
		return nil, nil
	}
	if err := w.files.editMetadata(w.Upstream.Name, raiseVersion); err != nil {
		return nil, err
	}
	interim := w.previous
	interim.Version = cmp.Or(interim.Version, w.record.Version)
	interim.Values = slices.Concat(w.previous.Values, except(w.record.Values, w.previous.Values))
	text, err := interim.encode()
	if err != nil {
		return nil, err
	}
	writes := []chart.File{{Name: recordFile, Data: text}}
	// Templates are deleted before the archive that is needed to recognize them.
	for _, f := range slices.Backward(before.list()) {
		if _, kept := w.files[f.Name]; !kept {
			writes = append(writes, chart.File{Name: f.Name})
		}
	}
	for _, f := range w.files.list() {
		if f.Name != recordFile && digest(f.Data) != digest(before[f.Name]) {
			writes = append(writes, f)
		}
	}
	return append(writes, chart.File{Name: recordFile, Data: w.files[recordFile]}), nil
}
