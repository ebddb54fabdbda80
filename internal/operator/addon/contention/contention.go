// Package contention detects a second addon controller. The platform's own controller uses the same field manager as
// zae but a different Lease, so neither server-side apply nor leader election keeps the two apart. However, that
// controller does not set zae's annotation zaentrum.io/applied, so its apply removes that annotation.
package contention

import (
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/lastwrite"
	"zaentrum.io/zae/internal/kube/manifest"
)

// Pause is how long zae stops applying an addon after a conflict. The other controller's later applies change nothing
// and are invisible, so only applying again shows whether it still runs.
const Pause = 30 * time.Minute

// Timestamps in managedFields have a resolution of one second, so another controller's apply in the same second as ours
// looks like a manual edit. If that happens to one object repeatLimit times within repeatWindow, it counts as a
// conflict too.
const (
	repeatLimit  = 3
	repeatWindow = 30 * time.Second
)

// Detector tracks one addon. The zero value is ready to use.
type Detector struct {
	applied map[types.UID]ownApply
	losses  []loss

	conflict   error
	until      time.Time
	generation int64
}

// ownApply is zae's last apply of an object.
type ownApply struct {
	lastwrite.Write
	at int64 // Unix time
}

// loss records that an object lost the zaentrum.io/applied annotation.
type loss struct {
	uid  types.UID
	seen time.Time
}

// Record stores when zae last applied each object. Call it with the live objects after an apply.
func (d *Detector) Record(live manifest.Set) {
	d.applied = make(map[types.UID]ownApply, len(live))
	for _, o := range live {
		if at, ok := appliedAt(o); ok && annotated(o) {
			d.applied[o.Unstructured().GetUID()] = ownApply{lastwrite.Of(o.Unstructured()), at}
		}
	}
}

// Check returns an error while the addon must not be applied: for Pause after another controller overwrote a recorded
// object, or until the generation changes. Objects that zae has not applied yet are a takeover, not a conflict.
func (d *Detector) Check(live manifest.Set, generation int64, now time.Time) error {
	if generation == d.generation && now.Before(d.until) {
		return d.conflict
	}
	d.losses = slices.DeleteFunc(d.losses, func(l loss) bool { return now.Sub(l.seen) > repeatWindow })
	for _, o := range live {
		if !annotated(o) && d.overwritten(o, now) {
			*d = Detector{until: now.Add(Pause), generation: generation}
			d.conflict = fmt.Errorf("another addon controller applied %s as field manager %s; stop one of the two controllers. "+
				"zae resumes after %s, on a spec change or on restart", o.ID(), v1alpha1.FieldManager, d.until.UTC().Format(time.RFC3339))
			return d.conflict
		}
	}
	return nil
}

func (d *Detector) overwritten(o manifest.Object, now time.Time) bool {
	u := o.Unstructured()
	ours, recorded := d.applied[u.GetUID()]
	last, managed := appliedAt(o)
	if !recorded || !managed || ours.AheadOf(u) {
		return false
	}
	d.losses = append(d.losses, loss{u.GetUID(), now})
	delete(d.applied, u.GetUID()) // count one loss per apply
	ofObject := slices.DeleteFunc(slices.Clone(d.losses), func(l loss) bool { return l.uid != u.GetUID() })
	return last > ours.at || len(ofObject) >= repeatLimit
}

func annotated(o manifest.Object) bool {
	return object.Map(object.Map(o.Tree["metadata"])["annotations"])[v1alpha1.AnnotationApplied] != nil
}

// appliedAt returns when the object was last changed by an apply with zae's field manager. Edits by other managers do
// not update this time.
func appliedAt(o manifest.Object) (int64, bool) {
	for _, entry := range object.Items(object.Map(o.Tree["metadata"])["managedFields"]) {
		if entry["manager"] == v1alpha1.FieldManager && entry["operation"] == "Apply" {
			text, _ := entry["time"].(string)
			at, err := time.Parse(time.RFC3339, text)
			return at.Unix(), err == nil
		}
	}
	return 0, false
}
