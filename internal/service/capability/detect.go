package capability

import (
	"cmp"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/types"

	"zaentrum.io/zae/internal/kube/helmrelease"
)

// observation is the cluster state that detection needs for one release.
type observation struct {
	record         *helmrelease.Record // nil if there is no release under the expected name
	crds           []liveCRD           // the descriptor's CRDs that exist
	workloads      []*liveWorkload     // at least the release's workloads and all controllers
	webhookProblem string
}

type liveCRD struct {
	name            string
	resourceVersion string
	terminating     bool
	release         types.NamespacedName // from Helm's annotations
	claimed         bool                 // the CRD belongs to a different release that still exists

	// Read only for required CRDs.
	established bool
	lacks       string // a required version or field that is missing
}

func (o *observation) crd(name string) *liveCRD {
	if i := slices.IndexFunc(o.crds, func(crd liveCRD) bool { return crd.name == name }); i >= 0 {
		return &o.crds[i]
	}
	return nil
}

func (o *observation) workload(ref helmrelease.ObjectRef) *liveWorkload {
	if i := slices.IndexFunc(o.workloads, func(w *liveWorkload) bool { return w.ObjectRef == ref }); i >= 0 {
		return o.workloads[i]
	}
	return nil
}

// releaseWorkloads returns the workloads in the release manifest that exist.
func (o *observation) releaseWorkloads() []*liveWorkload {
	return filter(o.workloads, func(w *liveWorkload) bool { return slices.Contains(o.record.Workloads, w.ObjectRef) })
}

// managedElsewhere returns a workload of the release that another tool manages, or nil.
func (o *observation) managedElsewhere() *liveWorkload {
	for _, w := range o.releaseWorkloads() {
		if w.manager != "" {
			return w
		}
	}
	return nil
}

// owned reports whether there is a release that zae may change.
func (o *observation) owned() bool {
	return o.record != nil && o.record.Owned() && o.managedElsewhere() == nil
}

// detect determines provenance and readiness. It is a pure function.
func detect(d *Descriptor, o *observation) Status {
	controllers := filter(o.workloads, func(w *liveWorkload) bool { return d.identify(w) != "" })
	s := Status{Name: d.ID, BundledChartVersion: d.Chart.Version, Evidence: evidence(d, o, controllers)}
	s.Controller = describeController(d, controllers)
	if o.record == nil {
		return detectWithoutRelease(s, d, o, controllers)
	}
	s.ReleaseName, s.ReleaseNamespace, s.InstalledChartVersion = d.Release.Name, d.Release.Namespace, o.record.Version
	if d.isWorkload() {
		s.Controller = describeController(d, o.releaseWorkloads())
	}
	if o.owned() {
		return detectOwned(s, d, o, controllers)
	}
	return detectForeignRelease(s, d, o, controllers)
}

func detectOwned(s Status, d *Descriptor, o *observation, controllers []*liveWorkload) Status {
	s.Provenance, s.uninstalling, s.values = Owned, o.record.Uninstalling(), o.record.Values
	if o.record.Chart != d.Chart.Name {
		return nameOccupied(s, d, o)
	}
	if rivals := filter(controllers, func(w *liveWorkload) bool { return w.release != d.Release }); len(rivals) > 0 {
		s = s.withWarning(ReasonRivalController, "%s also runs %s; upgrades and repairs are paused until one of the two is removed", rivals[0], d.ID)
	}
	if d.holds(o.record.Version) {
		s = s.withWarning(ReasonUpgradeHeld, "%s keeps version %s and its values, because an upgrade restarts its datastores; to allow it, set upgradeFrom: %[2]s in the catalog",
			d.ID, o.record.Version)
	}
	if !o.record.Deployed() {
		return s.notReady(ReasonNeedsRepair, "Helm release %s has status %s", d.Release, o.record.Status)
	}
	for _, ref := range o.record.Workloads {
		if o.workload(ref) == nil {
			return s.notReady(ReasonNeedsRepair, "%s is missing", ref)
		}
	}
	for _, name := range d.CRDs {
		if o.crd(name) == nil && slices.Contains(o.record.CRDs, name) {
			return s.notReady(ReasonNeedsRepair, "CRD %s is missing", name)
		}
	}
	return assess(s, d, o, o.releaseWorkloads())
}

func detectForeignRelease(s Status, d *Descriptor, o *observation, controllers []*liveWorkload) Status {
	s.Provenance = Adopted
	sameChart := o.record.Chart == d.Chart.Name
	// An umbrella chart has another name but still provides the controller.
	if !sameChart && !slices.ContainsFunc(controllers, func(w *liveWorkload) bool { return w.release == d.Release }) {
		return nameOccupied(s, d, o)
	}
	s.Claimable = sameChart && o.record.Deployed()
	marked := o.record.Labeled || o.record.Annotated
	if w := o.managedElsewhere(); w != nil {
		s.Claimable, s.takenOver = false, o.record.Owned()
		s.Evidence = append(s.Evidence, fmt.Sprintf("%s is managed by %s", w, w.manager))
		if s.takenOver {
			s = s.withWarning(ReasonManagedElsewhere, "%s is managed by %s, so zae neither upgrades nor uninstalls %s", w, w.manager, d.ID)
		}
	} else if marked {
		s = s.withWarning(ReasonOwnershipIncomplete, "Helm release %s has %s, so zae does not manage it", d.Release, describeMarks(o.record))
	}
	if len(controllers) == 0 {
		controllers = o.releaseWorkloads()
	}
	return assess(s, d, o, controllers)
}

func detectWithoutRelease(s Status, d *Descriptor, o *observation, controllers []*liveWorkload) Status {
	if len(controllers) > 0 && slices.ContainsFunc(o.crds, func(crd liveCRD) bool { return !crd.terminating }) {
		s.Provenance = Adopted
		s.ReleaseName, s.ReleaseNamespace = controllers[0].release.Name, controllers[0].release.Namespace
		_, s.InstalledChartVersion = splitImage(s.Controller.Image)
		return assess(s, d, o, controllers)
	}
	s.Provenance = Indeterminate
	if len(controllers) > 0 {
		return s.notReady(ReasonCRDsMissing, "%s runs %s without its CRDs; complete or remove that installation", controllers[0], d.ID)
	}
	for _, crd := range o.crds {
		switch {
		case crd.terminating:
			return s.notReady(ReasonCRDsTerminating, "waiting for CRD %s to be deleted", crd.name)
		case crd.claimed:
			return s.notReady(ReasonCRDsClaimed, "CRD %s belongs to Helm release %s, but no controller was found; complete or remove that installation",
				crd.name, crd.release)
		}
	}
	s.Provenance = Absent
	return s.notReady(ReasonNotInstalled, "%s is not installed", d.ID)
}

func nameOccupied(s Status, d *Descriptor, o *observation) Status {
	s = s.notReady(ReasonNameOccupied, "Helm release %s uses chart %q instead of %q; remove it or use another release name",
		d.Release, o.record.Chart, d.Chart.Name)
	s.InstalledChartVersion = ""
	return s.withWarning(s.Reason, "%s", s.Message)
}

// describeController prefers a controller that belongs to the expected release.
func describeController(d *Descriptor, controllers []*liveWorkload) *Controller {
	if len(controllers) == 0 {
		return nil
	}
	w := controllers[max(0, slices.IndexFunc(controllers, func(w *liveWorkload) bool { return w.release == d.Release }))]
	c := &Controller{Namespace: w.Namespace, Kind: w.Kind, Name: w.Name}
	if containers := w.pod.Spec.Containers; len(containers) > 0 {
		c.Image = cmp.Or(w.findImage(d.Identity.Images), containers[0].Image)
	}
	return c
}

// maxListedControllers keeps the evidence small enough for a resource's status.
const maxListedControllers = 5

func evidence(d *Descriptor, o *observation, controllers []*liveWorkload) []string {
	lines := []string{fmt.Sprintf("no Helm release %s", d.Release)}
	if r := o.record; r != nil {
		lines[0] = fmt.Sprintf("Helm release %s (%s %s, revision %d, %s) has %s", d.Release, r.Chart, r.Version, r.Revision, r.Status, describeMarks(r))
	}
	if d.isWorkload() {
		return lines
	}
	lines = append(lines, fmt.Sprintf("%d of %d CRDs exist", len(o.crds), len(d.CRDs)))
	if len(controllers) == 0 {
		return append(lines, "no workload has the controller's labels or image")
	}
	for _, w := range controllers[:min(len(controllers), maxListedControllers)] {
		lines = append(lines, fmt.Sprintf("%s has %s", w, d.identify(w)))
	}
	return lines
}

func describeMarks(r *helmrelease.Record) string {
	switch {
	case r.Owned():
		return "both ownership marks"
	case r.Labeled:
		return "the ownership label but not the annotation"
	case r.Annotated:
		return "the ownership annotation but not the label"
	}
	return "no ownership marks"
}

func filter[T any](items []T, keep func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(items), func(item T) bool { return !keep(item) })
}
