package wrap

import (
	"context"
	"reflect"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/values"
)

var (
	storageKey = lazy.Regexp(`(?i)persist|storage|volume|pvc`)
	// otherStorageKey matches the switches that replace or prepare a volume instead of adding one.
	otherStorageKey = lazy.Regexp(`(?i)permission|chown|hostpath|nfs|existing|emptydir`)
)

func (s *search) isStorageValue(path []string) bool {
	key := withinChart(path)
	return storageKey().MatchString(key) && !otherStorageKey().MatchString(key) && !s.isInLibrary(path)
}

// storageSwitches returns the settings that may turn storage on.
func (s *search) storageSwitches() (all []setting) {
	current := s.effective()
	for _, path := range s.activePaths() {
		if !s.isStorageValue(path) {
			continue
		}
		if volume := values.At[map[string]any](current, path...); last(path) == "data" && volume != nil && len(volume) == 0 {
			all = append(all, setting{Path: child(path, "name"), Value: "data"}) // it has no switch, and is on once it has values
		}
		switch values.At[any](current, path...) {
		case false:
			all = append(all, setting{Path: path, Value: true})
		case nil, "":
			if strings.HasSuffix(strings.ToLower(last(path)), "size") {
				all = append(all, setting{Path: path, Value: claimDefaults["size"]})
			}
		case "emptyDir":
			all = append(all, setting{Path: path, Value: "pvc"}, setting{Path: path, Value: "persistentVolumeClaim"})
		}
	}
	return all
}

// isInLibrary reports whether a value is a default of a library chart, which knows nothing about the application.
func (s *search) isInLibrary(path []string) bool {
	for _, dependency := range s.chart.Helm().Dependencies() {
		for _, sub := range dependency.Dependencies() {
			if sub.Name() == path[1] && sub.Metadata.Type == "library" {
				return true
			}
		}
	}
	return false
}

// claimDefaults are for the charts that leave these values of a volume to the user.
var claimDefaults = map[string]any{"accessMode": "ReadWriteOnce", "size": "10Gi"}

// enableStorage turns on each volume that may hold data, even if that causes a refusal. A volume that was on before an
// update stays on, because an upgrade would delete its PVC.
func (s *search) enableStorage(ctx context.Context) error {
	for _, one := range s.storageSwitches() {
		if !s.mayApply(change{one}) {
			continue
		}
		a, err := s.tryStorage(ctx, one)
		if err != nil {
			return err
		}
		gained := s.gainedStorage(a.got)
		// An update keeps a volume that is already on, even if a new wrapper would omit it.
		wasOn := one.isIn(withSettings(nil, s.previous))
		if len(gained) > 0 && (wasOn || !s.seemsUnneeded(one, gained, a.got)) {
			s.adopt(a.change, a.got, "keeps "+joinOutermost(gained))
		}
	}
	return nil
}

// disposablePath is narrower than scratchPath, because some programs keep their data below /tmp.
var disposablePath = lazy.Regexp(`(?i)^/var/log/|/(logs?|te?mp)/?$`)

// seemsUnneeded reports whether a volume holds only logs and temporary files, or is a default that the chart imports
// from a library and never refers to.
func (s *search) seemsUnneeded(one setting, paths []string, got outcome) bool {
	_, isOwn := values.Get(s.upstream.Defaults, parent(one.Path)[1:])
	isImported := !isOwn && slices.ContainsFunc(s.paths, func(path []string) bool {
		return s.isInLibrary(path) && strings.HasSuffix(withinChart(path), "."+withinChart(one.Path))
	})
	if isImported && !got.refersToAny(paths) {
		return true
	}
	return !slices.ContainsFunc(paths, func(path string) bool { return !disposablePath().MatchString(path) })
}

func (s *search) tryStorage(ctx context.Context, one setting) (attempt, error) {
	c := change{one}
	got, err := s.try(ctx, c)
	if err != nil {
		return attempt{}, err
	}
	hasDefaults := len(values.At[map[string]any](s.defaults, parent(one.Path)...)) > 0
	if hasDefaults && len(got.ValuesErrors) == 0 {
		return attempt{c, got}, nil
	}
	c = append(c, except(s.missingClaimValues(parent(one.Path)), c)...)
	got, err = s.try(ctx, c)
	return attempt{c, got}, err
}

func (s *search) missingClaimValues(volume []string) (c change) {
	for _, key := range values.LeafPaths(claimDefaults) {
		one := setting{Path: child(volume, key...), Value: values.At[any](claimDefaults, key...)}
		if isEmpty(values.At[any](s.defaults, one.Path...)) && s.mayApply(change{one}) {
			c = append(c, one)
		}
	}
	return c
}

// completeVolumes sets the missing values of the volumes that are turned on, if the chart fails without them.
func (s *search) completeVolumes(ctx context.Context) error {
	var c change
	for _, path := range s.activePaths() {
		isOn := last(path) == "enabled" && values.At[bool](s.defaults, path...)
		if isOn && s.isStorageValue(path) {
			c = append(c, s.missingClaimValues(parent(path))...)
		}
	}
	if len(s.current.ValuesErrors) == 0 || len(c) == 0 {
		return nil
	}
	got, err := s.try(ctx, c)
	if err != nil {
		return err
	}
	isRejected := slices.ContainsFunc(got.ValuesErrors, func(e values.Error) bool { return e.Location == "" }) // by the schema
	if !isRejected && !slices.Equal(got.ValuesErrors, s.current.ValuesErrors) {
		s.adopt(c, got, "required by the chart")
	}
	return nil
}

// dropUnusedClaimValues removes the claimDefaults that change no PVC. Lint would report them as unknown values.
func (s *search) dropUnusedClaimValues(ctx context.Context) error {
	for _, one := range s.settings {
		if claimDefaults[last(one.Path)] == nil {
			continue
		}
		others := except(s.settings, change{one})
		got, err := s.render(ctx, others)
		if err != nil {
			return err
		}
		if s.isHarmless(got) && reflect.DeepEqual(got.claimSpecs(), s.current.claimSpecs()) {
			s.settings = others
			s.current = got
		}
	}
	return nil
}

func (o outcome) claimSpecs() (specs []any) {
	for _, object := range o.Objects {
		if object.ID().Kind == "PersistentVolumeClaim" {
			specs = append(specs, object.Tree["spec"])
		}
		specs = append(specs, values.At[[]any](object.Tree, "spec", "volumeClaimTemplates")...)
	}
	return specs
}

// gainedStorage returns the paths that only a harmless outcome keeps. A volume below a kept path would hide its files.
func (s *search) gainedStorage(got outcome) (paths []string) {
	if !s.isHarmless(got) {
		return nil
	}
	for _, before := range s.current.servers() {
		after, _ := got.server(before.name())
		kept := pathsOf(before.mounts(before.persistentVolumes()))
		temporary := pathsOf(before.mounts(before.temporaryVolumes()))
		for _, path := range after.storageMissingFrom(before) {
			if !isBelowAny(path, kept) || slices.Contains(temporary, path) {
				paths = append(paths, path)
			}
		}
	}
	return paths
}

func pathsOf(mounts []mount) (paths []string) {
	for _, m := range mounts {
		paths = append(paths, m.path)
	}
	return paths
}

func isBelowAny(path string, dirs []string) bool {
	return slices.ContainsFunc(dirs, func(dir string) bool { return dir != path && strings.HasPrefix(path, strings.TrimSuffix(dir, "/")+"/") })
}

func joinOutermost(paths []string) string {
	return joinSorted(slices.DeleteFunc(slices.Clone(paths), func(path string) bool { return isBelowAny(path, paths) }))
}
