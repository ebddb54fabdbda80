package wrap

import (
	"slices"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/values"
)

// mount is a path in a container, and its volume.
type mount struct{ container, volume, path string }

func (w workload) mounts(volumes []string) (all []mount) {
	for _, container := range w.containers() {
		for _, m := range values.At[[]any](container, "volumeMounts") {
			if name := values.At[string](m, "name"); slices.Contains(volumes, name) {
				all = append(all, mount{values.At[string](container, "name"), name, values.At[string](m, "mountPath")})
			}
		}
	}
	return all
}

// systemPath matches the host paths that hold devices and configuration, not an application's files.
var systemPath = lazy.Regexp(`^/(dev|etc|proc|run|sys|var/run)(/|$)`)

// persistentVolumes returns the names of the volumes that outlive a pod.
func (w workload) persistentVolumes() (names []string) {
	for _, claim := range values.At[[]any](w.Tree, "spec", "volumeClaimTemplates") {
		names = append(names, values.At[string](claim, "metadata", "name"))
	}
	for _, volume := range values.At[[]any](w.pod(), "volumes") {
		hostPath := values.At[string](volume, "hostPath", "path")
		holdsHostData := hostPath != "" && !systemPath().MatchString(hostPath)
		if holdsHostData || values.At[any](volume, "persistentVolumeClaim") != nil || values.At[any](volume, "nfs") != nil {
			names = append(names, values.At[string](volume, "name"))
		}
	}
	return names
}

func (w workload) temporaryVolumes() (names []string) {
	for _, volume := range values.At[[]any](w.pod(), "volumes") {
		fields, _ := volume.(map[string]any)
		if _, isEmptyDir := fields["emptyDir"]; isEmptyDir || len(fields) == 1 { // the default source is an emptyDir
			names = append(names, values.At[string](volume, "name"))
		}
	}
	return names
}

// storageMissingFrom returns the paths that the workload keeps and another render of it does not.
func (w workload) storageMissingFrom(other workload) (paths []string) {
	volumes := other.persistentVolumes()
	kept := other.mounts(volumes)
	for _, m := range w.mounts(w.persistentVolumes()) {
		hasContainer := slices.ContainsFunc(other.containers(), func(c any) bool { return values.At[string](c, "name") == m.container })
		wasSidecar := !hasContainer && slices.Contains(volumes, m.volume)
		if !wasSidecar && !slices.ContainsFunc(kept, func(k mount) bool { return k.path == m.path }) {
			paths = append(paths, m.path)
		}
	}
	if len(paths) == 0 && len(volumes) == 0 {
		for _, name := range w.persistentVolumes() { // no container mounts them
			paths = append(paths, "the volume "+name)
		}
	}
	return paths
}
