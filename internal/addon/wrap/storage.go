package wrap

import (
	"context"
	"fmt"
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
		switch at[any](current, path...) {
		case false:
			all = append(all, setting{Path: path, Value: true})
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

// enableStorage turns on each volume that the chart offers, even if that causes a refusal.
func (s *search) enableStorage(ctx context.Context) error {
	for _, one := range s.storageSwitches() {
		if !s.mayApply(change{one}) {
			continue
		}
		a, err := s.tryStorage(ctx, one)
		if err != nil {
			return err
		}
		if gained := s.gainedStorage(a.got); len(gained) > 0 {
			s.adopt(a.change, a.got, "keeps "+joinOutermost(gained))
		}
	}
	return nil
}

func (s *search) tryStorage(ctx context.Context, one setting) (attempt, error) {
	c := change{one}
	got, err := s.try(ctx, c)
	if err != nil || len(got.ValuesErrors) == 0 {
		return attempt{c, got}, err
	}
	c = append(c, s.missingClaimValues(parent(one.Path))...)
	got, err = s.try(ctx, c)
	return attempt{c, got}, err
}

func (s *search) missingClaimValues(volume []string) (c change) {
	for _, key := range values.LeafPaths(claimDefaults) {
		one := setting{Path: child(volume, key...), Value: at[any](claimDefaults, key...)}
		if isEmpty(at[any](s.defaults, one.Path...)) && s.mayApply(change{one}) {
			c = append(c, one)
		}
	}
	return c
}

// completeVolumes sets the missing values of the volumes that are turned on, if the chart fails without them.
func (s *search) completeVolumes(ctx context.Context) error {
	var c change
	for _, path := range s.activePaths() {
		isOn := last(path) == "enabled" && at[bool](s.defaults, path...)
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

// checkFiles lists the paths that each workload keeps and loses, and the storage that is still off.
func (s *search) checkFiles(ctx context.Context) (items []Item, _ error) {
	for _, w := range s.current.servers() {
		items = append(items, s.describeFiles(w))
	}
	for _, o := range s.current.Objects {
		if slices.Contains(at[[]any](o.Tree, "spec", "accessModes"), any("ReadWriteMany")) {
			items = append(items, todo(topicFiles, "%s is ReadWriteMany: if the cluster's storage lacks that, set its access mode to ReadWriteOnce", o.ID()))
		}
	}
	for _, one := range s.storageSwitches() {
		a, err := s.tryStorage(ctx, one)
		if err != nil {
			return nil, err
		}
		if gained := s.gainedStorage(a.got); len(gained) > 0 {
			items = append(items, todo(topicFiles, "to keep %s, set %s", joinOutermost(gained), a.change))
		} else if len(a.got.ValuesErrors) > 0 && last(one.Path) == "enabled" {
			items = append(items, todo(topicFiles, "this storage is off, and needs more values than %s", one))
		}
	}
	return items, nil
}

var mountsKey = lazy.Regexp(`(?i)volumeMounts$`)

var scratchPath = lazy.Regexp(`(?i)(^|[/.])(tmp|temp|run|cache|logs?|shm)(/|$)`)

func (s *search) describeFiles(w workload) Item {
	kept := pathsOf(w.mounts(w.persistentVolumes()))
	lost := pathsOf(w.mounts(w.temporaryVolumes()))
	text := fmt.Sprintf("%s keeps only %s", w.ID(), joinOutermost(kept))
	if len(kept) == 0 {
		text = fmt.Sprintf("%s keeps no files", w.ID())
	}
	if len(lost) > 0 {
		text += "; a restart empties " + joinSorted(lost)
	}
	holdsData := func(path string) bool { return !scratchPath().MatchString(path) }
	mayLoseData := slices.ContainsFunc(lost, holdsData)
	usesDatabase := s.initial.databaseServer("postgres") != ""
	volumes := w.persistentVolumes()
	switch {
	case slices.ContainsFunc(kept, holdsData):
		return done(topicFiles, "%s", text)
	case len(kept) == 0 && len(volumes) > 0:
		where := s.hintAt(", under ", mountsKey().MatchString)
		return todo(topicFiles, "%s. The chart does not mount its volume %s: mount it where the application stores data%s", text, volumes[0], where)
	case usesDatabase && !mayLoseData:
		return done(topicFiles, "%s", text)
	case w.name() == s.application && s.volumeKey() != "":
		return todo(topicFiles, "%s. If it stores data in files, add a PVC under %s", text, s.volumeKey())
	case mayLoseData:
		return todo(topicFiles, "%s. Check that it stores no data there", text)
	}
	return done(topicFiles, "%s", text)
}

// volumeKey returns the value under which the chart takes its volumes, or "".
func (s *search) volumeKey() string {
	for _, key := range []string{"persistence", "storage", "extraVolumes", "volumes"} {
		if _, found := values.Get(s.defaults, []string{s.key, key}); found {
			return s.key + "." + key
		}
	}
	return ""
}
