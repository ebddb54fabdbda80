package addon_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/test/tier"
	"zaentrum.io/zae/internal/test/wait"
)

func TestSecretGC_GracePeriods(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.clock.stop()
	h.create(h.exampleWithKey(), v1alpha1.PhaseInstalling)
	h.secret("zaentrum-addon-example-values-b", "example", map[string]string{"database.url": canary})
	h.must(h.Create(t.Context(), &corev1.Secret{
		Namespace: h.namespace, Name: "zaentrum-addon-example-values-kept",
		Labels:     map[string]string{v1alpha1.LabelAddon: "example", v1alpha1.LabelKeep: "true"},
		StringData: map[string]string{"database.url": canary},
	}))
	h.secret("zaentrum-addon-absent-values-a", "absent", map[string]string{"database.url": canary})
	h.deployWith("zaentrum-addon-example-values-b")
	h.waitCollected("example")
	h.waitCollected("absent")

	stamped := func(name string) string {
		s := &corev1.Secret{}
		h.must(h.Get(t.Context(), h.key(name), s))
		return s.Annotations[v1alpha1.AnnotationUnreferencedSince]
	}
	if stamped("zaentrum-addon-example-values-a")+stamped("zaentrum-addon-absent-values-a") != "" {
		t.Error("annotated immediately, which costs two writes for a Secret that is about to be used")
	}
	noticed := h.clock.now()
	h.clock.step(10 * time.Second)
	h.advance(0, "example", "absent")
	wait.For(h, func() error {
		if stamped("zaentrum-addon-example-values-a") == "" || stamped("zaentrum-addon-absent-values-a") == "" {
			return errors.New("unreferenced Secrets are not annotated")
		}
		if stamped("zaentrum-addon-example-values-b") != "" || stamped("zaentrum-addon-example-values-kept") != "" {
			return errors.New("a referenced or kept Secret is annotated")
		}
		return nil
	})
	if at, err := time.Parse(time.RFC3339, stamped("zaentrum-addon-example-values-a")); err != nil || at.After(noticed) {
		t.Errorf("annotation is %s, want no later than %s", at, noticed)
	}
	// The grace period survives a restart.
	h.stop()
	h.clock.step(9 * time.Minute)
	h.start()
	h.advance(0, "example")
	if !h.exists(&corev1.Secret{}, "zaentrum-addon-example-values-a") {
		t.Fatal("deleted before ten minutes")
	}
	h.advance(2*time.Minute, "example")
	wait.For(h, func() error {
		if h.exists(&corev1.Secret{}, "zaentrum-addon-example-values-a") {
			return errors.New("not deleted after ten minutes")
		}
		return nil
	})
	h.advance(45*time.Minute, "absent")
	if !h.exists(&corev1.Secret{}, "zaentrum-addon-absent-values-a") {
		t.Fatal("deleted before an hour")
	}
	h.advance(10*time.Minute, "absent")
	wait.For(h, func() error {
		if h.exists(&corev1.Secret{}, "zaentrum-addon-absent-values-a") {
			return errors.New("not deleted after an hour")
		}
		return nil
	})
	for _, name := range []string{"zaentrum-addon-example-values-b", "zaentrum-addon-example-values-kept", "zaentrum-addon-example-generated"} {
		if !h.exists(&corev1.Secret{}, name) {
			t.Errorf("%s is gone", name)
		}
	}
}

func TestSecretGC_CountsFromLastReference(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	h := newFixture(t)
	h.clock.stop()
	a := h.create(h.exampleWithoutData(), v1alpha1.PhaseInstalling)
	const first, second = "zaentrum-addon-example-values-a", "zaentrum-addon-example-values-b"
	h.secret(second, "example", map[string]string{"database.url": canary})
	h.waitAdopted(a, first)
	h.advance(time.Minute, "example")

	// A slow client references the Secret long after creating it.
	h.advance(8*time.Minute+30*time.Second, "example")
	h.wantSecret(true, second, "nine and a half minutes without a reference")
	h.deployWith(second)
	h.waitAdopted(a, second)
	wait.For(h, func() error {
		if since := h.getSecret(second).Annotations[v1alpha1.AnnotationUnreferencedSince]; since != "" {
			return fmt.Errorf("the referenced Secret is annotated as unreferenced since %s", since)
		}
		return nil
	})
	h.advance(time.Minute, "example")
	h.wantSecret(true, second, "referenced after nine and a half minutes")
	h.wantSecret(true, first, "two minutes after nothing references it, hours after it was created")

	// A brief reference restarts the grace period.
	h.advance(8*time.Minute, "example")
	h.wantSecret(true, first, "nine minutes")
	h.deployWith(first)
	h.advance(0, "example")
	h.deployWith(second)
	h.advance(0, "example")
	h.advance(9*time.Minute, "example")
	h.wantSecret(true, first, "nine minutes after it was used again")
	h.advance(2*time.Minute, "example")
	h.wantSecret(false, first, "eleven minutes after it was used again")
	h.wantSecret(true, second, "used")
}

// A pending or failed change can be reverted, so the deployed revision's Secret must stay.
func TestSecretGC_KeepsDeployedSecret(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.create(h.example(), v1alpha1.PhaseInstalling)
	const runs, second, third = "zaentrum-addon-example-values-a", "zaentrum-addon-example-values-b", "zaentrum-addon-example-values-c"
	h.secret(second, "example", map[string]string{"database.url": canary})
	h.change("example", func(a *v1alpha1.ZaentrumAddon) {
		a.Spec.Suspend = true
		a.Spec.ValuesFrom = []v1alpha1.ValuesSource{h.from(second)}
	})
	h.waitPhase("example", v1alpha1.PhasePlanned)
	h.secret(third, "example", map[string]string{"database.url": canary})
	h.pointAt(third)
	h.waitPhase("example", v1alpha1.PhasePlanned)
	h.advance(time.Minute, "example")
	h.advance(24*time.Hour, "example")
	h.wantSecret(true, runs, "a change has waited for a day")
	h.wantSecret(false, second, "superseded by a later change")
	h.wantSecret(true, third, "used by the pending change")

	// The reference is removed, and later restored.
	h.change("example", func(a *v1alpha1.ZaentrumAddon) { a.Spec.ValuesFrom = nil })
	h.waitPhase("example", v1alpha1.PhasePlanFailed)
	h.advance(time.Minute, "example")
	h.advance(time.Hour, "example")
	h.wantSecret(true, runs, "removed from the spec")
	h.change("example", func(a *v1alpha1.ZaentrumAddon) {
		a.Spec.Suspend = false
		a.Spec.ValuesFrom = []v1alpha1.ValuesSource{h.from(runs)}
	})
	h.waitPhase("example", v1alpha1.PhaseInstalling)

	// Only a successful apply releases the Secret.
	h.change("example", func(a *v1alpha1.ZaentrumAddon) { a.Spec.ValuesFrom = nil })
	h.waitPhase("example", v1alpha1.PhaseFailed)
	h.advance(time.Minute, "example")
	h.advance(time.Hour, "example")
	h.wantSecret(true, runs, "a change failed")
	const fourth = "zaentrum-addon-example-values-d"
	h.secret(fourth, "example", map[string]string{"database.url": canary})
	h.deployWith(fourth)
	h.advance(time.Minute, "example")
	h.wantSecret(true, runs, "just replaced")
	h.advance(11*time.Minute, "example")
	h.wantSecret(false, runs, "replaced")
	h.wantSecret(true, fourth, "used")
}

func TestSecretGC_ToleratesClockJumps(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	h := newFixture(t)
	h.clock.stop()
	h.create(h.exampleWithoutData(), v1alpha1.PhaseInstalling)
	const other = "zaentrum-addon-example-values-b"
	h.clock.step(24 * 365 * time.Hour)
	h.secret(other, "example", map[string]string{"database.url": canary})
	h.waitCollected("example")
	h.advance(time.Minute, "example") // annotated with a time one year ahead
	h.advance(-24*365*time.Hour, "example")
	h.wantSecret(true, other, "the clock went back a year")
	h.advance(9*time.Minute, "example")
	h.wantSecret(true, other, "nine minutes after the clock went back")
	h.advance(2*time.Minute, "example")
	h.wantSecret(false, other, "eleven minutes after the clock went back")

	// Clock jumps do not stall the reconciler.
	for i, d := range []time.Duration{-time.Hour, 2 * time.Hour, -24 * time.Hour} {
		h.clock.step(d)
		h.change("example", func(a *v1alpha1.ZaentrumAddon) {
			a.Spec.Values = rawValues(fmt.Sprintf(`{"worker":{"replicas":%d}}`, i))
		})
		h.waitPhase("example", v1alpha1.PhaseInstalling)
	}
}

func TestSecretGC_RequiresPrefixAndLabel(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	const db, spare = "zaentrum-addon-example-db", "zaentrum-addon-example-x"
	h.secret(db, "example", map[string]string{"database.url": canary})
	h.secret(spare, "example", nil)
	foreign := map[string]*corev1.Secret{}
	for name, label := range map[string]string{
		"example-by-hand":                  "example",          // label without prefix
		"zaentrum-addon-example-bare":      "",                 // prefix without label
		"zaentrum-addon-example-two-db":    "example-two",      // belongs to an addon with a longer name
		"zaentrum-addon-examples-values-a": "example",          // similar prefix
		"zaentrum-addon-example-theirs":    "other",            // another addon's label
		"by-hand":                          "zaentrum-addon-x", // neither
	} {
		foreign[name] = h.secret(name, label, map[string]string{"database.url": canary})
	}
	a := h.exampleWithoutData()
	a.Spec.ValuesFrom = []v1alpha1.ValuesSource{h.from(db)}
	a = h.create(a, v1alpha1.PhaseInstalling)
	h.waitAdopted(a, db)

	h.advance(time.Minute, "example")
	h.advance(11*time.Minute, "example")
	h.wantSecret(false, spare, "eleven minutes without a reference")
	h.wantSecret(true, db, "referenced")
	h.waitFor("an event names the deleted Secret", func() bool {
		return slices.ContainsFunc(h.eventsOf("example", "ValuesSecretDeleted"), func(e eventsv1.Event) bool {
			return strings.HasPrefix(e.Note, "Secret "+spare+" was deleted")
		})
	})

	h.change("example", func(a *v1alpha1.ZaentrumAddon) {
		metav1.SetMetaDataAnnotation(&a.ObjectMeta, v1alpha1.AnnotationKeepValues, "true")
	})
	h.waitFinalizer("example", true)
	h.must(h.Delete(t.Context(), a))
	h.waitDeleted("example")
	if s := h.getSecret(db); s.Labels[v1alpha1.LabelKeep] != "true" || len(s.OwnerReferences) > 0 {
		t.Errorf("not kept: labels %v, owners %v", s.Labels, s.OwnerReferences)
	}
	// This one belongs to the collector of example-two, which annotates it and deletes it after an hour.
	const sibling = "zaentrum-addon-example-two-db"
	if s := h.getSecret(sibling); s.Labels[v1alpha1.LabelKeep] != "" || len(s.OwnerReferences) > 0 {
		t.Errorf("example took %s: labels %v, owners %v", sibling, s.Labels, s.OwnerReferences)
	}
	delete(foreign, sibling)
	h.advance(2*time.Hour, "example")
	for name, before := range foreign {
		if now := h.getSecret(name); now.ResourceVersion != before.ResourceVersion {
			t.Errorf("%s was written to: labels %v, annotations %v, owners %v", name, now.Labels, now.Annotations, now.OwnerReferences)
		}
	}
}

func TestSecretGC_IgnoresKeptSecret(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	const kept = "zaentrum-addon-example-values-kept"
	h.must(h.Create(t.Context(), &corev1.Secret{
		Namespace: h.namespace, Name: kept, Labels: map[string]string{v1alpha1.LabelAddon: "example", v1alpha1.LabelKeep: "true"},
		Annotations: map[string]string{v1alpha1.AnnotationUnreferencedSince: "2001-01-01T00:00:00Z"},
		StringData:  map[string]string{"database.url": canary},
	}))
	before := h.getSecret(kept)
	same := func(when string) {
		t.Helper()
		if now := h.getSecret(kept); now.ResourceVersion != before.ResourceVersion {
			t.Errorf("%s: labels %v, annotations %v, owners %v", when, now.Labels, now.Annotations, now.OwnerReferences)
		}
	}
	h.advance(2*time.Hour, "example")
	same("without an addon")

	a := h.exampleWithoutData()
	a.Spec.ValuesFrom = []v1alpha1.ValuesSource{h.from(kept)}
	a = h.create(a, v1alpha1.PhaseInstalling)
	h.waitCollected("example")
	same("referenced")

	h.secret("zaentrum-addon-example-values-b", "example", map[string]string{"database.url": canary})
	h.pointAt("zaentrum-addon-example-values-b")
	h.waitAdopted(a, "zaentrum-addon-example-values-b")
	h.advance(2*time.Hour, "example")
	same("no longer referenced")

	for _, keep := range []string{"true", "false", "true"} {
		h.change("example", func(a *v1alpha1.ZaentrumAddon) {
			metav1.SetMetaDataAnnotation(&a.ObjectMeta, v1alpha1.AnnotationKeepValues, keep)
		})
		h.waitFinalizer("example", keep == "true")
		same("keep-values=" + keep)
	}
	h.must(h.Delete(t.Context(), a))
	h.waitDeleted("example")
	h.advance(2*time.Hour, "example")
	same("the addon was removed with its values kept")
}

func TestSecretGC_OrphansNewlyKeptSecret(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	a := h.create(h.exampleWithoutData(), v1alpha1.PhaseInstalling)
	secrets := []string{"zaentrum-addon-example-values-a"}
	h.waitAdopted(a, secrets...)
	for _, name := range secrets {
		h.must(h.Patch(t.Context(), h.getSecret(name), client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"labels":{"zaentrum.io/keep":"true"}}}`))))
	}
	free := func() error {
		for _, name := range secrets {
			if s := h.getSecret(name); len(s.OwnerReferences) > 0 {
				return fmt.Errorf("%s would go with the addon: %v", name, s.OwnerReferences)
			}
		}
		return nil
	}
	wait.For(h, free)
	h.change("example", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Values = nil }) // a reconcile must not adopt them again
	h.waitPhase("example", v1alpha1.PhaseInstalling)
	h.waitCollected("example")
	if err := free(); err != nil {
		t.Error(err)
	}
}

func (h *fixture) wantSecret(there bool, name, when string) {
	h.Helper()
	if h.exists(&corev1.Secret{}, name) != there {
		h.Errorf("%s: Secret %s exists: %t", when, name, !there)
	}
}

// waitCollected waits for a full pass of the Secret collector at the current time. It has two expired Secrets deleted
// in turn: the second deletion proves that the first pass has finished.
func (h *fixture) waitCollected(addon string) {
	h.Helper()
	for i := range 2 {
		name := fmt.Sprintf("%s%s-witness-%d-%d", v1alpha1.ReservedPrefix, addon, h.clock.now().UnixNano(), i)
		h.must(h.Create(h.Context(), &corev1.Secret{
			Namespace: h.namespace, Name: name, Labels: map[string]string{v1alpha1.LabelAddon: addon},
			Annotations: map[string]string{v1alpha1.AnnotationUnreferencedSince: h.clock.now().Add(-2 * time.Hour).UTC().Format(time.RFC3339)},
		}))
		wait.For(h, func() error {
			if h.exists(&corev1.Secret{}, name) {
				return fmt.Errorf("the collector has not run for %s", addon)
			}
			return nil
		})
	}
}

// advance steps the clock and waits for the Secret collector.
func (h *fixture) advance(d time.Duration, addons ...string) {
	h.Helper()
	h.clock.step(d)
	for _, addon := range addons {
		h.waitCollected(addon)
	}
}

// deployWith is pointAt, and waits until the change is deployed, which releases the previous Secret.
func (h *fixture) deployWith(secret string) {
	h.Helper()
	h.pointAt(secret)
	wait.For(h, func() error {
		a := &v1alpha1.ZaentrumAddon{}
		h.must(h.Get(h.Context(), h.key("example"), a))
		if len(a.Status.History) == 0 || !slices.Equal(a.Status.History[0].ValuesFrom, a.Spec.ValuesFrom) {
			return fmt.Errorf("not deployed with %s", secret)
		}
		return nil
	})
	// The collector shares the reconciler's cache. Once a later change is reconciled, the cache has this status.
	h.change("example", func(a *v1alpha1.ZaentrumAddon) {
		if a.Spec.Values == nil {
			a.Spec.Values = rawValues(`{"worker":{"replicas":2}}`)
		} else {
			a.Spec.Values = nil
		}
	})
	h.waitPhase("example", v1alpha1.PhaseInstalling)
}
