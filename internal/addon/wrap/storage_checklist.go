package wrap

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/values"
)

// checkFiles lists the paths that each workload keeps and loses, and the storage that is still off.
func (s *search) checkFiles(ctx context.Context) (items []Item, _ error) {
	for _, w := range s.current.servers() {
		items = append(items, s.describeFiles(w))
		if w.rollsWithPVC() {
			items = append(items, todo(topicFiles, "%s does not use the Recreate strategy, so two pods may need its PVC "+
				"during an upgrade: check that the application and the cluster's storage allow that", w.ID()))
		}
	}

	for _, o := range s.current.Objects {
		if slices.Contains(values.At[[]any](o.Tree, "spec", "accessModes"), any("ReadWriteMany")) {
			items = append(items, todo(topicFiles, "%s is ReadWriteMany: if the cluster's storage lacks that, set its access mode to ReadWriteOnce", o.ID()))
		}
	}

	for _, one := range s.storageSwitches() {
		a, err := s.tryStorage(ctx, one)
		if err != nil {
			return nil, err
		}

		if gained := s.gainedStorage(a.got); len(gained) > 0 {
			item := todo(topicFiles, "to keep %s, set %s", joinOutermost(gained), a.change)
			if s.seemsUnneeded(one, gained, a.got) {
				item.Text += ". It probably holds no data"
			}
			items = append(items, item)
		} else if len(a.got.ValuesErrors) > 0 && last(one.Path) == "enabled" {
			items = append(items, todo(topicFiles, "this storage is off, and needs more values than %s", one))
		}
	}

	return items, nil
}

var mountsKey = lazy.Regexp(`(?i)volumeMounts$`)

var scratchPath = lazy.Regexp(`(?i)(^|[/.])(tmp|temp|run|cache|logs?|shm)(/|$)`)

func mayHoldData(path string) bool { return !scratchPath().MatchString(path) }

// describeFiles leaves the item open unless the chart shows that the workload's data is on a PVC.
func (s *search) describeFiles(w workload) Item {
	volumes := w.persistentVolumes()
	kept := pathsOf(w.mounts(volumes))
	if len(kept) == 0 && len(volumes) > 0 {
		where := s.hintAt(", under ", mountsKey().MatchString)
		return todo(topicFiles, "%s does not mount its volume %s, so a restart loses any files: mount it where they are stored%s", w.ID(), volumes[0], where)
	}
	text := fmt.Sprintf("%s has no PVC, so a restart loses any files", w.ID())
	temporary := ", such as those in "
	if len(kept) > 0 {
		text = fmt.Sprintf("%s keeps only %s", w.ID(), joinOutermost(kept))
		temporary = "; a restart empties "
	}
	if lost := pathsOf(w.mounts(w.temporaryVolumes())); len(lost) > 0 {
		text += temporary + joinSorted(lost)
	}
	if !slices.ContainsFunc(kept, mayHoldData) {
		return todo(topicFiles, "%s. %s", text, s.volumeAdvice(w))
	}
	if s.mayIgnoreVolumes(w, kept) {
		return todo(topicFiles, "%s. Check that it stores its data on that PVC, not in memory: the chart does not pass it the path. "+
			"If it stores nothing there, turn that storage off in values.yaml", text)
	}
	return s.current.unlessRefused(w, done(topicFiles, "%s", text))
}

// mayIgnoreVolumes reports whether the search added all of a workload's storage, and no configuration refers to it. Some
// programs write to a volume only when a setting names it.
func (s *search) mayIgnoreVolumes(w workload, paths []string) bool {
	before, _ := s.initial.server(w.name())
	if len(before.persistentVolumes()) > 0 {
		return false
	}
	return !s.current.refersToAny(paths)
}

func (o outcome) refersToAny(paths []string) bool {
	configuration := o.configuration()
	return slices.ContainsFunc(paths, func(path string) bool { return strings.Contains(configuration, strings.TrimSuffix(path, "/")) })
}

func (s *search) volumeAdvice(w workload) string {
	key := s.volumeKey()
	if key == "" || w.name() != s.application {
		return "Check that it has no data to lose"
	}
	return "If it stores data outside a database server, " + s.volumeSteps(w, key) +
		". Then repeat this command with --update, which checks the mount and its permissions"
}

// volumeSteps describes how to mount a PVC. A value that holds a pod's volumes neither creates nor mounts one.
func (s *search) volumeSteps(w workload, key string) string {
	volumes := s.describeValue([]string{s.key, key})
	if !strings.HasSuffix(strings.ToLower(key), "volumes") {
		return "add a PVC and its mount path under " + volumes + ", as the chart's values.yaml describes"
	}
	mounts := s.hintAt("", func(other string) bool { return other == strings.TrimSuffix(key, "s")+"Mounts" })
	if mounts == "" {
		mounts = "the chart's value for volume mounts"
	}
	return fmt.Sprintf("define a PVC named %[1]s-files in templates/pvc.yaml. In values.yaml, add "+
		"{name: files, persistentVolumeClaim: {claimName: %[1]s-files}} to %[2]s and {name: files, mountPath: DIR} to %[3]s, "+
		"and replace DIR with its data directory", w.ID().Name, volumes, mounts)
}

// volumeKey returns the value under which the chart takes its volumes, or "".
func (s *search) volumeKey() string {
	for _, key := range []string{"persistence", "storage", "extraVolumes", "volumes"} {
		if _, found := values.Get(s.defaults, []string{s.key, key}); found {
			return key
		}
	}
	return ""
}
