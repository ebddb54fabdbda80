package template

import (
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// delayPerObject spaces out the passes that only follow the health of children, whose cost grows with the instance.
const delayPerObject = 5 * time.Millisecond

// watchChildren schedules a pass when the status of a child changes.
func (p *pass) watchChildren(s scope) {
	queue := p.queue
	key := p.instance.Key()
	request := reconcile.Request{NamespacedName: client.ObjectKeyFromObject(p.instance)}
	delay := coalesceDelay + time.Duration(len(p.ids))*delayPerObject
	_, _ = p.state.subscriber.subscribe(topic{s, key}, func(e *event) bool { // the read that follows reports the error
		if e.statusOnly && e.owner == key {
			queue.AddAfter(request, delay)
		}
		return false
	})
}

// reportChildren adds Stalled or Reconciling to a Ready instance if a child has that condition, because GitOps tools
// see only the parent.
func (p *pass) reportChildren(live manifest.Set) {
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
		p.addCondition(templatesv1.ConditionStalled, true, "ChildStalled").Message = "child instances need attention: " + fault.JoinFirst(stalled)
	} else if pending {
		p.addCondition(templatesv1.ConditionReconciling, true, "WaitingForChildren").Message = "waiting for child instances"
	}
}
