package capability

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/helmrelease"
	"zaentrum.io/zae/internal/test/tier"
	"zaentrum.io/zae/internal/test/upstreamtest"
)

func (f *fixture) configMap(name string) *corev1.ConfigMap {
	return &corev1.ConfigMap{Namespace: f.d.ID, Name: name}
}

func TestEnsure_TwentyCallersCauseOneInstall(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	proceed := make(chan struct{})
	f.intercept = func(req *http.Request) error {
		if req.Method != http.MethodGet {
			<-proceed // Ensure must return while the install is blocked
		}
		return nil
	}
	f.start()
	var callers sync.WaitGroup
	for range 20 {
		callers.Go(func() {
			if s, err := f.m.Ensure(t.Context(), f.d.ID); s.Reason != ReasonInstalling {
				t.Errorf("got %+v, %v", s, err)
			}
		})
	}
	callers.Wait()
	close(proceed)
	f.ensure(ReasonReady)
	f.expectOnce("CapabilityInstalled")
	if created := filter(f.writes(), func(w string) bool { return strings.HasSuffix(w, "/secrets") }); len(created) != 1 {
		t.Errorf("created records: %v", created)
	}
}

func TestEnsure_SendsNoRequestsWhenIdle(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.install()
	f.install() // a new Manager has no watch events left to process
	before := f.requests.Load()
	for i := range 10 {
		f.create(deployment(f.d.ID, fmt.Sprint("web", i), "web", "nginx"))
		time.Sleep(f.opts.RetryInterval / 4) // lets a stray timer fire
		f.ensure(ReasonReady)
	}
	if n := f.requests.Load() - before; n != 0 {
		t.Errorf("sent %d requests", n)
	}
}

func TestEnsure_ReadsOnlyChangedCRDs(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.createCRDs("Widget")
	var reads atomic.Int64
	f.intercept = func(req *http.Request) error {
		if strings.HasSuffix(req.URL.Path, "/customresourcedefinitions/"+f.d.CRDs[1]) {
			reads.Add(1)
		}
		return nil
	}
	f.create(f.controller("theirs"))
	f.start()
	f.ensure(ReasonCRDsIncomplete)
	f.create(f.controller("second"))
	f.ensureUntil(func(s Status) bool { return strings.Contains(strings.Join(s.Evidence, "; "), "/second") })
	if got := reads.Load(); got != 1 {
		t.Errorf("read an unchanged CRD %d times, want 1", got)
	}
	f.createCRDs("Gadget")
	f.ensure(ReasonReady)
}

func TestEnsure_AdoptsControllerThatAppearsBeforeInstall(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.createCRDs("Widget", "Gadget")
	f.start()
	slots := f.m.capabilities[f.d.ID].slots
	for range maxOperations {
		slots <- struct{}{}
	}
	f.ensure(ReasonInstalling)
	f.create(f.controller("theirs"))
	<-slots
	if s := f.ensure(ReasonReady); s.Provenance != Adopted || len(f.writes()) > 0 {
		t.Errorf("got %+v after writes %v", s, f.writes())
	}
}

func TestEnsure_Upgrade(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	crd := upstreamtest.Schemaless(f.kind("Static"))
	files := func(shortName string) map[string]string {
		crd.Spec.Names.ShortNames = []string{shortName}
		data, err := json.Marshal(crd)
		f.check(err)
		return map[string]string{
			"crds/static.yaml":      string(data),
			"templates/config.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: {{ .Values.config }}}",
		}
	}
	f.pin("1.0.1", files("old"))
	f.d.Values = map[string]any{"config": "old"}
	f.install()

	f.stop()
	f.d.Chart.Version, f.d.Values = "1.1.0", map[string]any{"config": "new"}
	f.start()
	if s := f.ensureUntil(func(s Status) bool { return s.hasWarning(ReasonUpgradeFailed) }); !s.Ready {
		t.Errorf("an unpublished pin made the capability unready: %+v", s)
	}

	f.pin("1.1.0", files("new"))
	f.opts.Upgrade = UpgradeNone
	f.delete(f.controller("operator"))
	f.start()
	if s := f.ensure(ReasonReady); s.InstalledChartVersion != "1.0.1" || !f.exists(f.configMap("old")) {
		t.Errorf("a repair changed the version or the values: %+v", s)
	}

	// upgradeFrom holds the version too, and a repair finds that version at its former location.
	f.stop()
	pinned := *f.d
	f.opts.Upgrade, f.d.UpgradeFrom = UpgradePinned, "1.1.0"
	f.d.Chart.Ref, f.d.Chart.FormerRefs = pinned.Chart.Ref+"-moved", map[string]string{"1.0.1": pinned.Chart.Ref}
	f.delete(f.controller("operator"))
	f.start()
	if s := f.ensure(ReasonReady); s.InstalledChartVersion != "1.0.1" || !s.hasWarning(ReasonUpgradeHeld) || !f.exists(f.configMap("old")) {
		t.Errorf("a release from before upgradeFrom was changed, or has no warning: %+v", s)
	}

	f.stop()
	*f.d = pinned
	f.d.UpgradeFrom = "1.0.1"
	f.install()
	f.expectOnce("CapabilityUpgraded")
	if !f.exists(crd) || crd.Spec.Names.ShortNames[0] != "new" || f.exists(f.configMap("old")) || !f.exists(f.configMap("new")) {
		t.Error("the upgrade did not apply the new values and crds directory")
	}
}

func TestEnsure_UpdatesOrphanedCRDs(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.createCRDs("Widget")
	crd := &apiextensionsv1.CustomResourceDefinition{Name: f.d.CRDs[0]}
	f.patch(crd, `{"metadata":{"annotations":{"meta.helm.sh/release-name":"gone","meta.helm.sh/release-namespace":"default"}},
		"spec":{"versions":[{"name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":{"type":"object"}}}]}}`)
	f.install()
	if !f.exists(crd) || crd.Spec.Versions[0].Subresources == nil || crd.Annotations["helm.sh/resource-policy"] != "keep" {
		t.Errorf("the CRD was not updated: %+v", crd)
	}
}

// Crashes after each number of writes, until one is high enough for all operations to complete.
func TestManager_RecoversFromCrashes(t *testing.T) {
	t.Parallel()
	hook := map[string]string{
		"templates/hook.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: hook, annotations: {helm.sh/hook: post-install}}",
	}
	for writes := int64(1); writes <= tier.Pick[int64](2, 100); writes++ {
		f, crashes := newFixture(t), 0
		crash := func(step func() bool) {
			if f.crash(writes, step) {
				crashes++
			}
			for _, record := range f.records() {
				if !helmrelease.DefaultMarks().Owns(&record) {
					t.Errorf("after %d writes: record %s is not marked", writes, record.Name)
				}
			}
		}
		for _, version := range []string{"1.1.0", "1.2.0"} {
			f.pin(version, hook)
			crash(f.ensureStep)
			f.install()
			if !f.exists(f.configMap("hook")) {
				t.Errorf("after %d writes: the install hook did not run", writes)
			}
		}
		crash(f.releaseStep)
		f.install() // needed again in the middle of an uninstall
		crash(f.releaseStep)
		f.start()
		f.release()
		f.stop()
		f.expect(f.d, Absent)
		if len(f.records()) > 0 || !f.exists(crdMetadata(f.d.CRDs[0])) {
			t.Errorf("after %d writes: a record remains or a CRD was deleted", writes)
		}
		if crashes == 0 {
			return
		}
		t.Logf("recovered from %d crashes after %d writes", crashes, writes)
	}
}

func TestClaim_KeepsCRDsOfForeignRelease(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.opts.Upgrade = UpgradeNone
	f.start()
	if err := f.m.Claim(t.Context(), f.d.ID); fault.CodeOf(err) != fault.Invalid {
		t.Errorf("claiming an absent capability returned %v", err)
	}
	f.installForeign(f.d.ID, f.d.ID, "operator")
	if err := f.admin.helm.Uninstall(t.Context(), f.d.Release, waitTimeout); fault.CodeOf(err) != fault.NameTaken {
		t.Errorf("uninstalling before the claim returned %v", err)
	}
	f.check(f.m.Claim(t.Context(), f.d.ID))
	f.expect(f.d, Owned)
	f.release()
	f.expectContains(f.expect(f.d, Absent).Evidence[1], "2 of 2 CRDs")
}

func TestClaim_AfterManualHelmUpgrade(t *testing.T) {
	t.Parallel()
	tier.Slow(t)
	f := newFixture(t)
	f.install()
	f.expectContains(f.helm("list", "--deployed"), f.d.ID+"-1.0.0")
	f.helm("upgrade", "operator", f.chartDir(f.d.ID, "0.9.0", nil), "--set", "tuned=by-hand", "--disable-openapi-validation")
	f.ensureUntil(func(s Status) bool { return s.Provenance == Adopted && s.Claimable })
	f.check(f.m.Claim(t.Context(), f.d.ID))
	f.ensureUntil(f.atPin)
	f.expectOnce("OwnershipLost", "CapabilityClaimed", "CapabilityUpgraded")
	f.expectContains(f.helm("get", "values", "operator"), "tuned: by-hand")
}
