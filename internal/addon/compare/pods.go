package compare

import (
	"cmp"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/base/imageref"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
)

const podSpec = "spec.template.spec."

// container is a container or init container of a workload.
type container struct {
	path, image string
	tree        any
}

func containers(o manifest.Object) (all []container) {
	for _, list := range []string{"initContainers", "containers"} {
		for _, tree := range values.At[[]any](o.Tree, "spec", "template", "spec", list) {
			all = append(all, container{podSpec + list + "[" + values.At[string](tree, "name") + "]", values.At[string](tree, "image"), tree})
		}
	}
	return all
}

func hasContainer(o manifest.Object, path string) bool {
	return slices.ContainsFunc(containers(o), func(c container) bool { return c.path == path })
}

// containerField returns the pattern of a change relative to its container, or "" if it is not in one.
func containerField(ch change) string {
	for _, list := range []string{"initContainers[].", "containers[]."} {
		if field, ok := strings.CutPrefix(ch.pattern, podSpec+list); ok {
			return field
		}
	}
	return ""
}

func isImage(ch change) bool { return containerField(ch) == "image" }

// imageChange returns the ID for replacing a container's image.
func imageChange(from, to string) string {
	before, _, _ := imageref.Parse(from)
	switch after, tag, digest := imageref.Parse(to); {
	case before != after:
		return ImageRepository
	case digest == "" && cmp.Or(tag, "latest") == "latest":
		return FieldChanged // what it runs would change without any update
	}
	return ImageTag
}

// checkNewContainers reports added containers whose repository the previous version does not use.
func (c *comparer) checkNewContainers(p pair, used map[string]bool) {
	for _, added := range containers(p.after) {
		if repository, _, _ := imageref.Parse(added.image); !used[repository] && !hasContainer(p.before, added.path) {
			c.add(Finding{ID: ImageRepository, Object: p.ref(), Path: added.path + ".image", To: added.image, Problem: "runs " + added.image + ", from a new repository"})
		}
	}
}

// mount is where a container mounts a PVC.
type mount struct{ container, claim, at string }

func mounts(o manifest.Object) (all []mount) {
	claims := map[string]string{}
	for _, volume := range values.At[[]any](o.Tree, "spec", "template", "spec", "volumes") {
		claims[values.At[string](volume, "name")] = values.At[string](volume, "persistentVolumeClaim", "claimName")
	}
	for _, c := range containers(o) {
		for _, m := range slices.Concat(values.At[[]any](c.tree, "volumeMounts"), values.At[[]any](c.tree, "volumeDevices")) {
			at := values.At[string](m, "mountPath") + values.At[string](m, "devicePath")
			for _, field := range []string{"subPath", "subPathExpr"} {
				if sub := values.At[string](m, field); sub != "" {
					at += " (" + field + " " + sub + ")"
				}
			}
			if claim := claims[values.At[string](m, "name")]; claim != "" {
				all = append(all, mount{c.path, claim, at})
			}
		}
	}
	return all
}

// staysInUse reports whether the application keeps a PVC although a container that mounted it is removed: the container
// only ran once, or a new workload takes its place.
func (c *comparer) staysInUse(p pair, removed mount) bool {
	ranOnce := p.ref().Kind == "Job" || strings.HasPrefix(removed.container, podSpec+"initContainers")
	for _, o := range c.after.Objects {
		_, existed := c.before.Objects.Find(o.ID())
		replaces := !existed && p.after.Tree == nil && o.ID().Kind == p.ref().Kind
		for _, m := range mounts(o) {
			inSamePlace := replaces && m.at == removed.at
			if m.claim == removed.claim && (ranOnce || inSamePlace) {
				return true
			}
		}
	}
	return false
}

// compareMounts reports the PVCs that a workload no longer mounts in the same place.
func (c *comparer) compareMounts(p pair) {
	mountsBefore, mountsAfter := mounts(p.before), mounts(p.after)
	for _, before := range mountsBefore {
		renamed := !hasContainer(p.after, before.container)
		if renamed && c.staysInUse(p, before) {
			continue
		}
		f := Finding{ID: MountChanged, Object: p.ref(), Path: before.container + ".volumeMounts", From: before.at, Claim: before.claim}
		kept := false
		for _, after := range mountsAfter {
			if after.claim != before.claim || (after.container != before.container && !renamed) {
				continue
			}
			kept = kept || after.at == before.at
			if !slices.Contains(mountsBefore, after) {
				f.To = after.at
			}
		}
		if f.Problem = "PVC " + before.claim + " is no longer mounted at " + f.From; f.To != "" {
			f.Problem = "PVC " + before.claim + " moves from " + f.From + " to " + f.To
		}
		if !kept {
			c.add(f)
		}
	}
}
