// Package variables rolls a Deployment when a new chart or new values change a variable that it reads from a ConfigMap or
// a Secret. It sends no requests.
//
// The variables that one Deployment reads from one source have a version. The pod template lists those versions, so a new
// one rolls the pods. The source stores them too, in the write that changes its data, so the rollout follows even if the
// Deployment is applied much later, or by another process. A version is never derived from the data, which may be secret,
// and is empty until the first change, so an unchanged addon has neither annotation.
package variables

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
)

// Applier compares objects with what it has applied. *apply.Cluster implements it.
type Applier interface {
	ChangedKeys(want, live manifest.Object) []string
	AppliedAt(live manifest.Object) time.Time
}

// Change is the state of an addon before an apply.
type Change struct {
	Applier Applier
	// Chart and DeployedChart are digests, and Checksum is that of the desired values.
	Chart, DeployedChart, Checksum string
	Live                           manifest.Set
	Pods                           []*corev1.Pod
}

// Annotate stores the versions in the desired objects, which must be decorated.
func (c Change) Annotate(desired manifest.Set) {
	bySource := map[manifest.ID]records{}
	for _, deployment := range desired {
		if !object.IsDeployment(deployment) {
			continue
		}

		live, _ := c.Live.Find(deployment.ID())
		reads := readsOf(deployment)
		liveReads := readsOf(live)
		listed := versions{}
		for _, source := range desired {
			id := source.ID()
			if reads[id] == nil && liveReads[id] == nil {
				continue
			}
			next := c.nextRecord(source, deployment.ID(), liveReads[id])
			if next == (record{}) {
				continue
			}
			if bySource[id] == nil {
				bySource[id] = records{}
			}
			bySource[id][deployment.ID().Name] = next
			if reads[id] != nil && next.Version != "" {
				listed[id.String()] = next.Version
			}
		}
		annotate(deployment, encode(listed), "spec", "template", "metadata", "annotations")
	}

	for _, o := range desired {
		if isSource(o.ID()) {
			annotate(o, encode(bySource[o.ID()]), "metadata", "annotations")
		}
	}
}

// nextRecord returns what a desired source stores for a Deployment, whose live version reads some of its keys.
func (c Change) nextRecord(source manifest.Object, deployment manifest.ID, read *selection) record {
	liveSource, _ := c.Live.Find(source.ID())
	live, exists := c.Live.Find(deployment)
	annotations := values.At[map[string]any](live.Tree, "spec", "template", "metadata", "annotations")
	running := decode[versions](values.At[string](annotations, v1alpha1.AnnotationVariables))[source.ID().String()]

	stored := values.At[string](liveSource.Tree, "metadata", "annotations", v1alpha1.AnnotationVariables)
	current, found := decode[records](stored)[deployment.Name]
	if !found { // the source may have been deleted or replaced
		current = record{Version: running}
	}
	if !exists {
		return current
	}

	return current.next(observation{
		desired:  shortHash(c.Chart, c.Checksum),
		deployed: shortHash(c.DeployedChart, values.At[string](annotations, v1alpha1.AnnotationValuesChecksum)),
		running:  running,
		differs:  read != nil && slices.ContainsFunc(c.Applier.ChangedKeys(source, liveSource), read.includes),
		mixed:    current.Previous != "" && c.startedSince(deployment.Name, liveSource, current.PreviousVersion),
	})
}

// startedSince reports whether a pod that lists a version of a live source has started a container after that source was
// last applied, and so has read its current data.
func (c Change) startedSince(deployment string, source manifest.Object, version string) bool {
	applied := c.Applier.AppliedAt(source)
	return slices.ContainsFunc(c.Pods, func(p *corev1.Pod) bool {
		isReplica := p.Labels[v1alpha1.LabelComponent] == deployment && p.DeletionTimestamp == nil && !object.HasExited(p)
		listed := decode[versions](p.Annotations[v1alpha1.AnnotationVariables])[source.ID().String()]
		return isReplica && listed == version && object.LastContainerChange(p).After(applied)
	})
}

// annotate sets the annotation in the map at path, or removes it if text is empty, and updates the object's digest.
func annotate(o manifest.Object, text string, path ...string) {
	if values.At[string](values.At[map[string]any](o.Tree, path...), v1alpha1.AnnotationVariables) == text {
		return
	}
	annotations := object.Child(o.Tree, path...)
	annotations[v1alpha1.AnnotationVariables] = text
	if text == "" {
		delete(annotations, v1alpha1.AnnotationVariables)
	}
	object.Stamp(o)
}
