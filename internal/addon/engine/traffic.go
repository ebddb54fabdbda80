package engine

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/guard"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
)

// trafficKinds are the Service and workload kinds that the operator may read. Other workloads are found by their pods.
var trafficKinds = []schema.GroupVersionKind{
	{Version: "v1", Kind: "Service"},
	{Group: "apps", Version: "v1", Kind: "Deployment"},
	{Group: "batch", Version: "v1", Kind: "Job"},
}

// checkTraffic checks new selectors, labels and names against foreign objects in the namespace. It sends no request if
// nothing is new, or if reuse.results is set and the same changes passed the previous check.
func (e *Engine) checkTraffic(
	ctx context.Context,
	owner apply.Owner,
	desired manifest.Set,
	obs *apply.Observation,
	reuse reusable,
) ([]guard.Finding, error) {
	changed := guard.NeedNeighborCheck(desired, without(obs.Owned, obs.Adopted)) // adopted objects were never checked
	if len(changed) == 0 {
		return nil, nil
	}

	var all []any
	for _, o := range changed {
		all = append(all, o.ID(), guard.Selector(o), guard.AntiAffinity(o))
	}
	text, err := json.Marshal(all)
	if err != nil {
		return nil, err
	}
	if reuse.results && e.Cluster.Checked(owner.UID, text) {
		return nil, nil
	}

	near, err := e.neighbors(ctx, owner, obs.Owned, reuse.listsSince)
	if err != nil {
		return nil, err
	}
	if len(guard.CheckNeighbors(changed, near)) == 0 {
		e.Cluster.MarkChecked(owner.UID, text)
		return nil, nil
	}

	// Findings need a stable order. Sorting costs more than checking, so sort only if there are findings.
	for _, list := range [][]guard.Neighbor{near.Services, near.Workloads} {
		slices.SortFunc(list, func(a, b guard.Neighbor) int { return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Kind, b.Kind)) })
	}
	return e.AllowRules.Apply(guard.CheckNeighbors(changed, near)), nil
}

// neighbors lists the foreign Services and workloads. Workloads other than Deployments and Jobs are visible only while
// they have pods.
func (e *Engine) neighbors(ctx context.Context, owner apply.Owner, live manifest.Set, since time.Time) (guard.Neighbors, error) {
	var near guard.Neighbors
	pods, err := e.Cluster.ForeignPods(ctx, owner, since)
	if err != nil {
		return near, err
	}

	others, err := e.Cluster.ForeignObjects(ctx, owner, since, trafficKinds...)
	if err != nil {
		return near, err
	}

	own := idSet(live)
	missingOwners := map[manifest.ID]bool{}
	for _, p := range pods {
		missingOwners[p.Owner] = true
	}

	for _, o := range others {
		if own[o.ID] { // about to be adopted
			continue

		}
		// A restore fills a PVC before the addon takes it. No chart can set this label.
		isBackupJob := o.Labels[v1alpha1.LabelBackupTask] != ""
		if o.Kind == "Service" {
			near.Services = append(near.Services, o.Neighbor)
		} else if !isBackupJob {
			delete(missingOwners, o.ID)
			near.Workloads = append(near.Workloads, o.Neighbor)
		}
	}

	for _, p := range pods {
		isGarbage := missingOwners[p.Owner] && awaitsCollection(p)
		if own[p.Owner] || isGarbage {
			continue
		}

		n := guard.Neighbor{Kind: p.Owner.Kind, Name: p.Owner.Name, Labels: p.Labels}
		if n.Kind == "" {
			n.Kind = "Pod"
			n.Name = p.Name
		}
		near.Workloads = append(near.Workloads, n)
	}

	return near, nil
}

func idSet(set manifest.Set) map[manifest.ID]bool {
	out := map[manifest.ID]bool{}
	for _, id := range set.IDs() {
		out[id] = true
	}
	return out
}

// awaitsCollection reports whether a pod whose owner is deleted belonged to a Job or an addon's Deployment, and so is
// about to be garbage collected.
func awaitsCollection(p apply.Pod) bool {
	switch p.Owner.Kind {
	case "Deployment":
		return p.Labels[v1alpha1.LabelComponent] == p.Owner.Name
	case "Job":
		return true
	}
	return false
}
