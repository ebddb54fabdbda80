package capability

import (
	"errors"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
)

// Identity recognizes a capability's controller, wherever and however it was installed.
type Identity struct {
	Labels        []labels.Set `json:"labels"`        // any one set must match
	Images        []string     `json:"images"`        // repositories, used if no label set matches
	ExcludeImages []string     `json:"excludeImages"` // unrelated projects that use the same labels
}

// ScopeHints name the settings that limit a controller to a comma-separated list of namespaces.
type ScopeHints struct {
	Env   []string `json:"env"`
	Flags []string `json:"flags"` // including dashes
}

func (id Identity) validate() error {
	if len(id.Labels)+len(id.Images) == 0 {
		return errors.New("identity needs labels or images")
	}
	for _, set := range id.Labels {
		if len(set) == 0 || (len(set) == 1 && set.Has("control-plane")) {
			return errors.New("identity.labels has a label set that would match unrelated controllers")
		}
	}
	return nil
}

// identify returns the evidence that w is the capability's controller, or "". It ignores init containers, because
// CloudNativePG runs the operator image as an init container for every database and pooler.
func (d *Descriptor) identify(w *liveWorkload) string {
	wrongKind := len(d.WorkloadKinds) > 0 && !slices.Contains(d.WorkloadKinds, w.Kind)
	if wrongKind || w.terminating || w.findImage(d.Identity.ExcludeImages) != "" {
		return ""
	}
	for _, set := range d.Identity.Labels {
		if selector := labels.ValidatedSetSelector(set); selector.Matches(w.labels) || selector.Matches(labels.Set(w.pod.Labels)) {
			return "labels " + set.String()
		}
	}
	if image := w.findImage(d.Identity.Images); image != "" {
		return "image " + image
	}
	return ""
}

// findImage returns the first container image from one of the repositories or a mirror of it, or "".
func (w *liveWorkload) findImage(repositories []string) string {
	for _, container := range w.pod.Spec.Containers {
		path, _ := splitImage(container.Image)
		for _, repository := range repositories {
			if known, _ := splitImage(repository); strings.HasSuffix("/"+path, "/"+known) {
				return container.Image
			}
		}
	}
	return ""
}

// splitImage returns an image's repository path, without the registry, and its tag.
func splitImage(image string) (path, tag string) {
	image, _, _ = strings.Cut(image, "@")
	if host, rest, ok := strings.Cut(image, "/"); ok && (strings.ContainsAny(host, ".:") || host == "localhost") {
		image = rest
	}
	path, tag, _ = strings.Cut(image, ":")
	return strings.TrimPrefix(path, "library/"), tag
}

// watchedBy returns the union of the namespaces that the controllers watch, or nil for all namespaces.
func (h ScopeHints) watchedBy(controllers []*liveWorkload) (all []string) {
	for _, w := range controllers {
		namespaces := strings.Fields(strings.ReplaceAll(h.setting(w), ",", " "))
		if len(namespaces) == 0 {
			return nil
		}
		all = append(all, namespaces...)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

func (h ScopeHints) setting(w *liveWorkload) string {
	for _, container := range w.pod.Spec.Containers {
		args := slices.Concat(container.Command, container.Args)
		for i, arg := range args {
			if flag, value, inline := strings.Cut(arg, "="); slices.Contains(h.Flags, flag) {
				if !inline && i+1 < len(args) {
					return args[i+1]
				}
				return value
			}
		}
		for _, env := range container.Env {
			if slices.Contains(h.Env, env.Name) {
				return w.resolve(env)
			}
		}
	}
	return ""
}

// resolve returns the value of a variable, or "" if it is in a ConfigMap or Secret.
func (w *liveWorkload) resolve(env corev1.EnvVar) string {
	if env.ValueFrom == nil || env.ValueFrom.FieldRef == nil {
		return env.Value
	}
	path := env.ValueFrom.FieldRef.FieldPath
	if path == "metadata.namespace" {
		return w.Namespace
	}
	// Operator Lifecycle Manager passes the watched namespaces in an annotation.
	return w.pod.Annotations[strings.TrimSuffix(strings.TrimPrefix(path, "metadata.annotations['"), "']")]
}
