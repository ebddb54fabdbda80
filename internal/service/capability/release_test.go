package capability

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/internal/kube/helmrelease"
	"zaentrum.io/zae/internal/test/upstreamtest"
)

func TestPrerequisite_IsInstalledFirstAndRemovedLast(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	base := f.newDescriptor()
	f.d.Prerequisites = []string{base.ID}
	f.opts.Catalog.Capabilities = append(f.opts.Catalog.Capabilities, base)
	expectKept := func(d *Descriptor) {
		t.Helper()
		if result, err := f.m.Release(t.Context(), d.ID); !result.Done {
			t.Fatalf("Release returned %+v, %v", result, err)
		}
		f.expect(d, Owned)
	}
	f.inUse.Store(true)
	f.start()
	f.ensureUntil(func(s Status) bool {
		return s.Reason == ReasonWaitingForPrerequisite && strings.Contains(s.Message, "0 of 1 pods")
	})
	f.expect(f.d, Absent)
	expectKept(&base) // a consumer is waiting for it

	upstreamtest.FakeRollouts(t, f.config, base.ID)
	f.ensure(ReasonReady)
	expectKept(f.d)
	f.inUse.Store(false)
	expectKept(&base) // an owned capability needs it

	f.release()
	f.expect(f.d, Absent)
	f.expect(&base, Absent)

	f.create(f.controller("theirs"))
	f.start()
	f.ensure(ReasonReady)
	f.expect(&base, Absent) // an adopted capability does not need it
}

func TestRelease_KeepsCapabilityIfCountFails(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.opts.InUse = func(context.Context, string) (bool, error) { return false, failIf(true) }
	f.install()
	if result, err := f.m.Release(t.Context(), f.d.ID); result.Done || err == nil {
		t.Errorf("got %+v, %v", result, err)
	}
	f.expect(f.d, Owned)
}

func TestRelease_IsBlockedByCustomResources(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.d.Cleanup.CRDs = purgeCRDs
	f.install()
	widget := f.createWidget(func(metav1.Object) {})

	f.opts.IgnoreCustomResources = true
	f.start()
	f.release()
	f.expect(f.d, Absent)
	if !f.exists(widget) {
		t.Fatal("the user's custom resource was deleted")
	}

	f.opts.IgnoreCustomResources = false
	f.install()
	f.expectContains(f.release().Blocked, "Widget "+f.d.ID+"/data")
	f.expectContains(f.release().Blocked, "zae capability hand-over "+f.d.ID)
	f.expect(f.d, Owned)
	f.delete(widget)
	f.until(func() (bool, any) { return f.release().Blocked == "", "blocked" })
	f.expectOnce(ReasonUninstallBlocked)
	if len(f.records()) > 0 || f.exists(crdMetadata(f.d.CRDs[0])) {
		t.Error("the release or its CRD remains")
	}
}

func TestRelease_WaitsForFinalizers(t *testing.T) {
	t.Parallel()
	for name, mark := range map[string]func(*fixture, metav1.Object){
		"created by zae": func(_ *fixture, o metav1.Object) { helmrelease.DefaultMarks().Stamp(o) },
		"created by the operator": func(f *fixture, o metav1.Object) {
			owner := &metav1.ObjectMeta{Name: "deleted", UID: "deleted"}
			o.SetOwnerReferences([]metav1.OwnerReference{*metav1.NewControllerRef(owner, f.kind("Widget"))})
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newFixture(t)
			f.opts.IgnoreCustomResources = true
			f.install()
			widget := f.createWidget(func(o metav1.Object) {
				mark(f, o)
				o.SetFinalizers([]string{"test.example/operator"})
			})

			f.delete(widget)
			if err := f.m.uninstall(t.Context(), f.d, f.m.capabilities[f.d.ID]); !errors.Is(err, errPostponed) {
				t.Fatalf("uninstall returned %v", err)
			}

			f.patch(widget, `{"metadata":{"finalizers":null}}`)
			f.release()
			f.expect(f.d, Absent)
		})
	}
}

func TestRelease_DoesNotWaitForStuckDependent(t *testing.T) {
	stuck := customResources{dependentDeleted: time.Now().Add(-2 * time.Minute)}
	if stuck.cleaningUp() {
		t.Error("a broken operator cannot be uninstalled")
	}
}

func TestRelease_RetriesSoonAfterBlockEnds(t *testing.T) {
	m := &Manager{opts: Options{RetryInterval: time.Second}}
	state := &releaseState{
		notify: func() {},
		err:    blockedError("a custom resource remains"),
		retry:  backoff{delay: time.Minute},
	}
	defer state.retry.reset()

	m.finish(state, errPostponed)
	if state.retry.delay != time.Second {
		t.Errorf("the next attempt is in %s", state.retry.delay)
	}
}

func TestRelease_SkipsObjectThatUserReplaced(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.install()
	f.pin("1.1.0", nil)
	f.delete(f.controller("operator"))
	replacement := deployment(f.d.ID, "operator", "web", "nginx")
	f.create(replacement)
	f.start()
	f.expectContains(f.ensure(ReasonInstallFailed).Message, "no longer belongs to the release")
	f.release()
	if len(f.records()) > 0 || !f.exists(replacement) || replacement.Generation != 1 {
		t.Error("the release remains, or the user's Deployment was changed")
	}
}
