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

// failureSet collects the desired objects that cannot be applied in one pass.
type failureSet struct {
	byID         map[manifest.ID]failure
	instance     *templatesv1.TemplateInstance
	takeover     takeover
	subscriber   *subscriber
	showMessages bool
}

func (fs *failureSet) add(f failure) { fs.byID[f.id] = f }

func (fs *failureSet) count() int { return len(fs.byID) }

func (fs *failureSet) ids() sets.Set[manifest.ID] { return sets.KeySet(fs.byID) }

func (fs *failureSet) recordForeign(ids ...manifest.ID) {
	for _, id := range ids {
		owner := fs.takeover.managerOf(id)
		if owner == "" && template.ReadsKeyOf(fs.instance, id) {
			message := id.String() + ": " + template.SourceConflict
			fs.byID[id] = failure{id: id, reason: templatesv1.ReasonOwnershipConflict, message: message}
			continue
		}
		if owner == "" {
			fs.byID[id] = failure{id: id, reason: templatesv1.ReasonOwnershipConflict, message: fs.describeForeign(id), foreign: true}
			continue
		}
		fs.byID[id] = failure{
			id:      id,
			reason:  templatesv1.ReasonOwnershipConflict,
			owner:   owner,
			awaited: fs.takeover.claimOf(owner, id) != claimKept,
			message: fmt.Sprintf("%s: already exists and is managed by instance %s", id, owner),
		}
		_, _ = fs.subscriber.subscribe(topic{scopeOf(id), anyOwner}, func(e *event) bool { // a failed pass is also retried
			return !e.statusOnly && e.namespace == id.Namespace && e.name == id.Name
		})
	}
}

func (fs *failureSet) describeForeign(ids ...manifest.ID) string {
	warning := "adopted data is kept when it is no longer rendered, unless it has " + templatesv1.AnnotationDeletionPolicy + "=Delete"
	if slices.ContainsFunc(ids, func(id manifest.ID) bool { return !id.IsData() }) {
		warning = "an adopted object is deleted when it is no longer rendered, unless it holds data or has " + templatesv1.AnnotationDeletionPolicy + "=Orphan"
	}
	return fmt.Sprintf("%s: already exists and is not managed by this instance; to adopt it, annotate it with %s=%s (%s)",
		summarize(ids), templatesv1.AnnotationAdopt, fs.instance.Key(), warning)
}

func (fs *failureSet) recordRefused(desired *render, refusals ...apply.Refusal) {
	for _, r := range refusals {
		if r.Quota != "" {
			rendered := slices.Concat(desired.ids, template.QualifiedIDs(desired.partial))
			r = template.WithQuotaAdvice(r, rendered, desired.template.Spec.Sync)
		}

		f := failure{id: r.ID, reason: template.ReasonApplyFailed, message: r.String(), immutable: r.Immutable, skipped: r.Needs != manifest.ID{}}
		switch {
		case r.Reason == apply.ReasonMissingPermission:
			f.reason = r.Reason
		case r.Immutable && !r.ID.IsData() && !clientgoscheme.Scheme.Recognizes(r.ID.GVK()):
			f.message += "; to have it replaced, render it with " + templatesv1.AnnotationDeletionPolicy + ": Delete"
		case !r.Immutable && r.Quota == "" && !f.skipped && !fs.showMessages:
			f.message += " (details are hidden because a parameter comes from a Secret)"
		}
		fs.byID[r.ID] = f
	}
}

// sorted puts causes before the objects that were skipped because of them. It omits the awaited objects,
// and is empty if there is no other cause.
func (fs *failureSet) sorted() []failure {
	var causes, skipped []failure
	for _, id := range slices.SortedFunc(maps.Keys(fs.byID), manifest.CompareIDs) {
		if f := fs.byID[id]; f.skipped {
			skipped = append(skipped, f)
		} else if !f.awaited {
			causes = append(causes, f)
		}
	}
	if len(causes) == 0 && len(skipped) < len(fs.byID) {
		return nil
	}
	return append(causes, skipped...)
}

// describeAwaited names the objects that relatives are about to hand over.
func (fs *failureSet) describeAwaited() string {
	var ids []manifest.ID
	owners := sets.New[string]()
	for _, f := range fs.byID {
		if f.awaited {
			ids = append(ids, f.id)
			owners.Insert(f.owner)
		}
	}
	slices.SortFunc(ids, manifest.CompareIDs)
	return fmt.Sprintf("waiting for %s to hand over %s", fault.JoinFirst(sets.List(owners)), summarize(ids))
}

// check ends the pass if an object has failed, unless the instance isolates failures.
func (fs *failureSet) check() error {
	if len(fs.byID) == 0 || fs.instance.Spec.IsolateFailures {
		return nil
	}
	return fs.err("")
}

// err summarizes the failures, of which there must be at least one.
func (fs *failureSet) err(prefix string) error {
	all := fs.sorted()
	if len(all) == 0 {
		return waitingError(prefix + fs.describeAwaited())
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
		parts = append(parts, fs.describeForeign(foreign...))
	}
	if len(others) > 0 {
		parts = append(parts, summarize(others))
	}
	return because(reason, fmt.Errorf("%s%s", prefix, strings.Join(parts, "; ")))
}

// setFailures lists the failures in the status.
func (s *statusReport) setFailures() {
	failures := s.failures.sorted()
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

// isolateScope handles a scope that cannot be listed. If the instance isolates failures and lacks the permission in one
// namespace, it fails the desired objects there, and reports whether there were any.
func (fs *failureSet) isolateScope(desired *render, s scope, err error) (isolated bool) {
	permission, missing := apply.MissingPermission(err)
	if !missing || s.namespace == "" || !fs.instance.Spec.IsolateFailures {
		return false
	}
	for _, id := range desired.ids {
		if id.GVK() == s.kind && id.Namespace == s.namespace {
			fs.recordRefused(desired, apply.Refusal{ID: id, Reason: apply.ReasonMissingPermission, Hint: "missing permission to " + permission.String()})
			isolated = true
		}
	}
	desired.withhold(func(o manifest.Object) bool { return fs.has(o.QualifiedID()) })
	return isolated
}

func (fs *failureSet) has(id manifest.ID) bool {
	_, failed := fs.byID[id]
	return failed
}

// skipDependents withholds the new objects that require a failed one, and reports whether there
// were any. Existing objects are still updated, because an update can revoke access.
func (fs *failureSet) skipDependents(desired *render, creates []manifest.ID) bool {
	if len(fs.byID) == 0 {
		return false
	}
	failed := map[string]manifest.ID{}
	for id := range fs.byID {
		failed[id.String()] = id
	}
	isNew := sets.New(creates...)
	return desired.withhold(func(o manifest.Object) bool {
		id := o.QualifiedID()
		for _, name := range template.Requirements(o) {
			if needs, ok := failed[name]; ok && isNew.Has(id) {
				fs.byID[id] = failure{id: id, reason: template.ReasonApplyFailed, message: fmt.Sprintf("%s: requires %s", id, needs), skipped: true}
				return true
			}
		}
		return false
	})
}
