package portal_test

import (
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
)

// startRevision creates a ready pod of a Deployment's revision.
func (f *podsFixture) startRevision(addon, name, revision string) *fakePod {
	f.t.Helper()
	p := f.addPod(addon, name)
	p.object.Labels[appsv1.DefaultDeploymentUniqueLabelKey] = revision
	f.must(f.cluster.Update(f.t.Context(), p.object))
	p.listen()
	p.setReady(corev1.ConditionTrue)
	return p
}

func TestDirectProxy_LeavesOldPodsBeforeTheirDeletion(t *testing.T) {
	t.Parallel()
	f := newPodsFixture(t, new(stoppedClock).use)
	for _, addon := range bothModes {
		first := f.startRevision(addon, "first", "old")
		second := f.startRevision(addon, "second", "old")
		f.waitForPicks(addon, first, second)
		f.post(addon) // leaves a connection to an old pod

		next := f.startRevision(addon, "new", "new")
		f.waitForPicks(addon, next)
		f.expectAnswer(f.post(addon), "new")
		f.expectAnswer(f.second.post(addon), "new")

		first.terminate()
		f.waitForPicks(addon, second, next)
	}
}

func TestDirectProxy_ReturnsToOldPodThatStays(t *testing.T) {
	t.Parallel()
	clock := new(stoppedClock)
	f := newPodsFixture(t, clock.use)
	old := f.startRevision("notes", "old", "old")
	f.waitForPicks("notes", old)
	next := f.startRevision("notes", "new", "new")
	f.waitForPicks("notes", next)

	clock.set(clock.now.Load().Add(500 * time.Millisecond))
	f.waitForPicks("notes", old, next)
}

func TestDirectProxy_SparesNewPodOfLargeDeployment(t *testing.T) {
	t.Parallel()
	f := newPodsFixture(t, new(stoppedClock).use)
	var pods []*fakePod
	for _, name := range []string{"a", "b", "c", "d"} {
		pods = append(pods, f.startRevision("notes", name, "old"))
	}
	f.waitForPicks("notes", pods...)

	pods = append(pods, f.startRevision("notes", "new", "new"))
	f.waitForPicks("notes", pods...)
}
