package template

import (
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
	"zaentrum.io/zae/internal/template/prune"
)

// diffReport is the predicted effect of an edit.
type diffReport struct {
	Checked int `json:"checked"`
	Changed int `json:"changed"`
	// Failed excludes the instances that already fail, unless an object conflicts or is refused.
	Failed int `json:"failed"`
	// Objects holds the totals of all plans.
	Objects templatesv1.Plan `json:"objects"`
	// Instances are those that would change or fail, most severe first.
	Instances []instanceDiff `json:"instances"`
	// Random holds the random fields of all checked instances.
	Random  []templatesv1.RandomFields `json:"random,omitempty"`
	DryRuns dryRunReport               `json:"dryRuns"`
	// HeldParents would hold the data that their children delete together.
	HeldParents []string `json:"heldParents,omitempty"`
	// VolumesUnchecked is true if the caller may not list the PVCs that make a custom resource data, or that keep a key.
	VolumesUnchecked bool `json:"volumesUnchecked,omitempty"`

	changedRandom []templatesv1.RandomFields // of the objects that change, or whose random fields do
}

type instanceDiff struct {
	Instance       string `json:"instance"`
	Error          string `json:"error,omitempty"`
	AlreadyFailing bool   `json:"alreadyFailing,omitempty"`
	// Suspended means that the plan applies only once the instance is resumed.
	Suspended bool             `json:"suspended,omitempty"`
	PruneHeld bool             `json:"pruneHeld,omitempty"`
	Plan      templatesv1.Plan `json:"plan"`
	// Failures are the objects that conflict or are refused. Plan omits them, and Error repeats the first.
	Failures []templatesv1.ObjectFailure `json:"failures,omitempty"`
	// Kept are the obsolete objects that stay for now. Plan omits them, except from its data.
	Kept []keptObject `json:"kept,omitempty"`
	// Waits holds the reason for each object that Plan removes only after a wait.
	Waits map[string]prune.Reason `json:"waits,omitempty"`
	// Revoked are the objects that lose their members at once, although they wait or are orphaned.
	Revoked []string `json:"revoked,omitempty"`
	// Keys are the random keys that the plan changes, or that keep a fixed value.
	Keys []keyChange `json:"keys,omitempty"`

	template      types.NamespacedName
	values        map[manifest.ID][]string // see describeChanges
	holdsOnlyData bool
	retired       bool // its parent cannot delete it at once
	heldAbove     bool // an ancestor's brake holds its deletion, so it only ends access
	pruning       prune.Plan
	path          []string              // see template.Result.Path
	handedOver    sets.Set[manifest.ID] // by any instance
	besideOrphans sets.Set[string]      // the namespaces in which even a shared key is saved
	isolated      bool                  // see spec.isolateFailures
	unowned       []manifest.ID         // the conflicting objects that no instance manages
	projects      manifest.Set          // see tenantProjects

	// The inputs of the dry runs.
	owner     apply.Owner
	ownership template.Ownership
	writes    []plannedWrite
	rendered  []manifest.ID
	sync      templatesv1.SyncMode
	sensitive bool // the API server's messages may quote a secret
	redact    func(string) string
}

// parent returns the key of the instance's parent, or "".
func (d instanceDiff) parent() string {
	if len(d.path) < 2 {
		return ""
	}
	return d.path[len(d.path)-2]
}

// excludeFailures removes the failed objects from the plan.
func (d *instanceDiff) excludeFailures() {
	if len(d.Failures) == 0 {
		return
	}
	failed := sets.New[string]()
	for _, f := range d.Failures {
		failed.Insert(f.Object)
	}
	plan := templatesv1.Plan{Unchanged: d.Plan.Unchanged, Data: d.Plan.Data}
	for _, c := range d.Plan.Changes {
		if !failed.Has(changeID(c).String()) {
			plan.Add(c)
		}
	}
	d.Plan = plan
	d.Error = d.Failures[0].Message
}

func (d instanceDiff) severity() int {
	switch {
	case d.Error != "" && !d.AlreadyFailing:
		return 3
	case d.PruneHeld:
		return 2
	default:
		return min(d.Plan.Delete, 1)
	}
}

func (r *diffReport) add(d instanceDiff) {
	r.Checked++
	r.Objects.Create += d.Plan.Create
	r.Objects.Update += d.Plan.Update
	r.Objects.Replace += d.Plan.Replace
	r.Objects.Delete += d.Plan.Delete
	r.Objects.Orphan += d.Plan.Orphan
	r.Objects.Unchanged += d.Plan.Unchanged
	changed := len(d.Plan.Changes)+len(d.Keys)+len(d.Kept) > 0
	if changed {
		r.Changed++
	}
	if d.Error != "" && !d.AlreadyFailing {
		r.Failed++
	}
	if changed || d.Error != "" {
		r.Instances = append(r.Instances, d)
	}
}

// addRandom records the random fields of an instance. before is empty if the deployed version is unknown.
func (r *diffReport) addRandom(plan templatesv1.Plan, before, after template.Result) {
	changed := sets.New[manifest.ID]()
	for _, c := range plan.Changes {
		changed.Insert(manifest.ID{Kind: c.Kind, Namespace: c.Namespace, Name: c.Name})
	}
	known := sets.New[string]()
	for _, fields := range randomOf(before) {
		known.Insert(object.Hash(fields))
	}
	for _, fields := range randomOf(after) {
		r.Random = append(r.Random, fields)
		isNew := before.Instance != nil && !known.Has(object.Hash(fields))
		if isNew || changed.Has(manifest.ID{Kind: fields.Kind, Namespace: fields.Namespace, Name: fields.Name}) {
			r.changedRandom = append(r.changedRandom, fields)
		}
	}
}
