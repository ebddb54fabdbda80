package template

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// An object that failed may replace an obsolete one, so a failure postpones pruning as follows:
//
//   - A grant is pruned, subject to the brake; see revoke. So is a Secret with keys, unless a Secret in its namespace failed.
//   - Data and cluster-scoped objects are kept.
//   - A child instance is kept. With isolateFailures, that holds only if the failed object is another child, is
//     cluster-scoped, or is in a namespace where this child has data.
//   - Any other object is kept. With isolateFailures, that holds only if the failed object is in its namespace.

const maxFailures = 25 // in the status

// failure is why one desired object cannot be applied.
type failure struct {
	id              manifest.ID
	reason, message string
	foreign         bool   // the whole object exists, and no instance manages it
	owner           string // the key of the instance that manages it instead
	awaited         bool   // that instance is about to hand it over
	immutable       bool   // only a deletion can update it
	skipped         bool   // because of another failure
}

func (f failure) String() string { return f.message }

func (p *pass) recordForeign(ids ...manifest.ID) {
	for _, id := range ids {
		owner := p.takeover.managerOf(id)
		if owner == "" && template.ReadsKeyOf(p.instance, id) {
			message := id.String() + ": " + template.SourceConflict
			p.failures[id] = failure{id: id, reason: templatesv1.ReasonOwnershipConflict, message: message}
			continue
		}
		if owner == "" {
			p.failures[id] = failure{id: id, reason: templatesv1.ReasonOwnershipConflict, message: p.describeForeign(id), foreign: true}
			continue
		}
		p.failures[id] = failure{
			id:      id,
			reason:  templatesv1.ReasonOwnershipConflict,
			owner:   owner,
			awaited: p.takeover.claimOf(owner, id) != claimKept,
			message: fmt.Sprintf("%s: already exists and is managed by instance %s", id, owner),
		}
		_, _ = p.state.subscriber.subscribe(topic{scopeOf(id), anyOwner}, func(e *event) bool { // a failed pass is also retried
			return !e.statusOnly && e.namespace == id.Namespace && e.name == id.Name
		})
	}
}

func (p *pass) describeForeign(ids ...manifest.ID) string {
	warning := "adopted data is kept when it is no longer rendered, unless it has " + templatesv1.AnnotationDeletionPolicy + "=Delete"
	if slices.ContainsFunc(ids, func(id manifest.ID) bool { return !id.IsData() }) {
		warning = "an adopted object is deleted when it is no longer rendered, unless it holds data or has " + templatesv1.AnnotationDeletionPolicy + "=Orphan"
	}
	return fmt.Sprintf("%s: already exists and is not managed by this instance; to adopt it, annotate it with %s=%s (%s)",
		summarize(ids), templatesv1.AnnotationAdopt, p.instance.Key(), warning)
}

func (p *pass) recordRefused(refusals ...apply.Refusal) {
	for _, r := range refusals {
		if r.Quota != "" {
			rendered := slices.Concat(p.ids, template.QualifiedIDs(p.partial.desired))
			r = template.WithQuotaAdvice(r, rendered, p.template.Spec.Sync)
		}

		f := failure{id: r.ID, reason: template.ReasonApplyFailed, message: r.String(), immutable: r.Immutable, skipped: r.Needs != manifest.ID{}}
		switch {
		case r.Reason == apply.ReasonMissingPermission:
			f.reason = r.Reason
		case r.Immutable && !r.ID.IsData() && !clientgoscheme.Scheme.Recognizes(r.ID.GVK()):
			f.message += "; to have it replaced, render it with " + templatesv1.AnnotationDeletionPolicy + ": Delete"
		case !r.Immutable && r.Quota == "" && !f.skipped && !p.cluster.ShowMessages:
			f.message += " (details are hidden because a parameter comes from a Secret)"
		}
		p.failures[r.ID] = f
	}
}

// sortedFailures puts causes before the objects that were skipped because of them. It omits the awaited objects,
// and is empty if there is no other cause.
func (p *pass) sortedFailures() []failure {
	var causes, skipped []failure
	for _, id := range slices.SortedFunc(maps.Keys(p.failures), manifest.CompareIDs) {
		if f := p.failures[id]; f.skipped {
			skipped = append(skipped, f)
		} else if !f.awaited {
			causes = append(causes, f)
		}
	}
	if len(causes) == 0 && len(skipped) < len(p.failures) {
		return nil
	}
	return append(causes, skipped...)
}

// describeAwaited names the objects that relatives are about to hand over.
func (p *pass) describeAwaited() string {
	var ids []manifest.ID
	owners := sets.New[string]()
	for _, f := range p.failures {
		if f.awaited {
			ids = append(ids, f.id)
			owners.Insert(f.owner)
		}
	}
	slices.SortFunc(ids, manifest.CompareIDs)
	return fmt.Sprintf("waiting for %s to hand over %s", fault.JoinFirst(sets.List(owners)), summarize(ids))
}

// checkFailures ends the pass if an object has failed, unless the instance isolates failures.
func (p *pass) checkFailures() error {
	if len(p.failures) == 0 || p.instance.Spec.IsolateFailures {
		return nil
	}
	return p.failuresError("")
}

// failuresError summarizes the failures, of which there must be at least one.
func (p *pass) failuresError(prefix string) error {
	all := p.sortedFailures()
	if len(all) == 0 {
		return waitingError(prefix + p.describeAwaited())
	}
	var foreign []manifest.ID
	var others []failure
	for _, f := range all {
		if f.foreign {
			foreign = append(foreign, f.id)
		} else {
			others = append(others, f)
		}
	}
	reason := all[0].reason
	var parts []string
	if len(foreign) > 0 {
		reason = templatesv1.ReasonOwnershipConflict
		parts = append(parts, p.describeForeign(foreign...))
	}
	if len(others) > 0 {
		parts = append(parts, summarize(others))
	}
	return because(reason, fmt.Errorf("%s%s", prefix, strings.Join(parts, "; ")))
}

// setFailures lists the failures in the status.
func (p *pass) setFailures() {
	s := p.status
	failures := p.sortedFailures()
	s.FailedObjects = len(failures)
	s.Failures = nil
	s.NeedsDeletion = nil
	for _, f := range failures {
		if len(s.Failures) < maxFailures {
			s.Failures = append(s.Failures, templatesv1.ObjectFailure{Object: f.id.String(), Reason: f.reason, Message: f.message, Owner: f.owner, Adoptable: f.foreign})
		}
		if f.immutable && len(s.NeedsDeletion) < maxListed {
			s.NeedsDeletion = append(s.NeedsDeletion, f.id.String())
		}
	}
}

func (p *pass) isolation() template.Isolation {
	return template.NewIsolation(sets.KeySet(p.failures), p.family)
}

// isolateScope handles a scope that cannot be listed. If the instance isolates failures and lacks the permission in one
// namespace, it fails the desired objects there, and reports whether there were any.
func (p *pass) isolateScope(s scope, err error) (isolated bool) {
	permission, missing := apply.MissingPermission(err)
	if !missing || s.namespace == "" || !p.instance.Spec.IsolateFailures {
		return false
	}
	for _, id := range p.ids {
		if id.GVK() == s.kind && id.Namespace == s.namespace {
			p.recordRefused(apply.Refusal{ID: id, Reason: apply.ReasonMissingPermission, Hint: "missing permission to " + permission.String()})
			isolated = true
		}
	}
	p.desired = slices.DeleteFunc(p.desired, func(o manifest.Object) bool { return p.failed(o.QualifiedID()) })
	return isolated
}

func (p *pass) failed(id manifest.ID) bool {
	_, failed := p.failures[id]
	return failed
}

// skipDependents drops the new objects that require a failed one from the desired objects, and reports whether there
// were any. Existing objects are still updated, because an update can revoke access.
func (p *pass) skipDependents(creates []manifest.ID) bool {
	if len(p.failures) == 0 {
		return false
	}
	failed := map[string]manifest.ID{}
	for id := range p.failures {
		failed[id.String()] = id
	}
	isNew := sets.New(creates...)
	before := len(p.desired)
	p.desired = slices.DeleteFunc(slices.Clone(p.desired), func(o manifest.Object) bool {
		id := o.QualifiedID()
		for _, name := range template.Requirements(o) {
			if needs, ok := failed[name]; ok && isNew.Has(id) {
				p.failures[id] = failure{id: id, reason: template.ReasonApplyFailed, message: fmt.Sprintf("%s: requires %s", id, needs), skipped: true}
				return true
			}
		}
		return false
	})
	return len(p.desired) < before
}
