package template

import (
	"slices"
	"time"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// delayPerObject spaces out the passes that only follow the health of children, whose cost grows with the instance.
const delayPerObject = 5 * time.Millisecond

// watchChildren schedules a pass when the status of a child changes.
func (ob *observer) watchChildren(desired *render, s scope) {
	schedule := ob.schedule // the filter outlives the pass
	key := ob.instance.Key()
	delay := coalesceDelay + time.Duration(len(desired.ids))*delayPerObject
	_, _ = ob.subscriber.subscribe(topic{s, key}, func(e *event) bool { // the read that follows reports the error
		if e.statusOnly && e.owner == key {
			schedule.requeue(delay)
		}
		return false
	})
}

// reportChildren adds Stalled or Reconciling to a Ready instance if a child has that condition, because GitOps tools
// see only the parent.
func (s *statusReport) reportChildren(live manifest.Set) {
	var stalled []string
	pending := false
	for _, o := range live {
		if !template.IsInstance(o.ID()) {
			continue
		}
		status := object.Map(o.Tree["status"])
		has := func(condition string) bool {
			return slices.ContainsFunc(object.Items(status["conditions"]), func(c map[string]any) bool { return c["type"] == condition })
		}
		switch {
		case status["observedGeneration"] != object.Map(o.Tree["metadata"])["generation"], has(templatesv1.ConditionReconciling):
			pending = true
		case has(templatesv1.ConditionStalled):
			stalled = append(stalled, o.ID().Name)
		}
	}
	slices.Sort(stalled)
	if len(stalled) > 0 {
		s.addCondition(templatesv1.ConditionStalled, true, "ChildStalled").Message = "child instances need attention: " + fault.JoinFirst(stalled)
	} else if pending {
		s.addCondition(templatesv1.ConditionReconciling, true, "WaitingForChildren").Message = "waiting for child instances"
	}
}
