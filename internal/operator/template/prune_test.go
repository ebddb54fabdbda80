package template

import (
	"slices"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
)

func TestBrake_ReleasesExactlyTheApprovedSet(t *testing.T) {
	f := newFixture(t)
	f.start()
	before, after := numbered("a", 12), numbered("b", 13)
	f.template("x", configMaps)
	f.instance("x", literal(before...))
	f.await("x", "Ready")
	f.instance("x", literal(append(after, before[0])...))
	status := f.await("x", "deleting 11 objects needs approval")
	f.equal(meta.IsStatusConditionTrue(status.Conditions, templatesv1.ConditionPruneHeld), true)
	f.awaitEvent("PruneHeld")

	f.instance("x", literal(after...))
	held := f.await("x", "deleting 12 objects").HeldPrune
	f.annotate(instanceKind, "x", templatesv1.AnnotationApprovePrune, status.HeldPrune.Digest)
	f.idle()
	f.equal(f.owned(configMapKind), slices.Concat(before, after))
	f.equal(f.metric("zae_template_prunes_held", ""), 1)

	f.annotate(instanceKind, "x", templatesv1.AnnotationApprovePrune, held.Digest)
	f.equal(f.await("x", "Ready").HeldPrune, nil)
	f.equal(f.owned(configMapKind), after)
}

func TestPlan_MatchesWhatResumingDoes(t *testing.T) {
	f := newFixture(t)
	f.start()
	f.template("x", configMaps)
	f.instance("x", literal("deleted", "edited", "orphaned", "same"))
	f.await("x", "Ready")
	f.instance("x", literal("created", "edited", "same"), "suspend: true")
	f.await("x", "Planned")
	f.annotate(configMapKind, "orphaned", templatesv1.AnnotationDeletionPolicy, "Orphan")
	f.must(f.patch(configMapKind, "edited", "data: {key: other}"))
	plan := f.await("x", "1 to create, 1 to update, 1 to delete, 1 to orphan").Plan
	f.equal(plan.Unchanged, 1)
	f.equal(plan.Changes[2].Fields, "[data.key]")
	f.equal(f.owned(configMapKind), "[deleted edited orphaned same]")

	f.instance("x", literal("created", "edited", "same"))
	f.equal(f.await("x", "Ready").Plan, nil)
	f.equal(f.owned(configMapKind), "[created edited same]")
	f.equal(f.field(configMapKind, "orphaned", "data", "key"), "value")
}

func TestTeardown_RespectsPoliciesFinalizersAndCopies(t *testing.T) {
	f := newFixture(t)
	f.start()
	f.template("x", configMaps)
	f.instance("x", literal("a"))
	f.await("x", "Ready")
	original, copied := f.list(configMapKind)[0], f.ref(configMapKind, "copy")
	copied.SetLabels(original.GetLabels())
	copied.SetAnnotations(original.GetAnnotations())
	f.must(f.admin.Create(t.Context(), copied))
	f.must(f.patch(configMapKind, "a", "metadata: {finalizers: [example.com/keep]}"))
	f.annotate(configMapKind, "a", templatesv1.AnnotationDeletionPolicy, "orphan")
	f.awaitField([]string{finalizerInUse}, templateKind, "x", "metadata", "finalizers")

	f.must(f.delete(templateKind, "x"))
	f.must(f.delete(instanceKind, "x"))
	f.await("x", "Deleting", "must be Orphan or Delete")
	f.annotate(configMapKind, "a", templatesv1.AnnotationDeletionPolicy, "Delete")
	f.await("x", "Deleting", "waiting for the finalizers of ConfigMap")
	f.equal(len(f.list(templateKind)), 1)
	f.must(f.patch(configMapKind, "a", "metadata: {finalizers: null}"))
	f.awaitGone(templateKind, "x")
	f.equal(f.owned(configMapKind), "[copy]")
}
