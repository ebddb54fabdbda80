package portal_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/test/charttest"
)

// deployed records the spec as a new Ready revision.
func deployed(a *v1alpha1.ZaentrumAddon) {
	running(a)
	a.Status.History = slices.Insert(a.Status.History, 0, v1alpha1.Installation{
		Chart: *a.Status.LastAppliedChart, Values: a.Spec.Values, ValuesFrom: a.Spec.ValuesFrom, InstalledAt: metav1.Now(), Ready: true,
	})
	for _, source := range a.Spec.ValuesFrom {
		a.Status.ValuesSecrets = append(a.Status.ValuesSecrets, v1alpha1.ValuesSecret{Name: source.Name, CreatedAt: metav1.Now()})
	}
}

// installExample creates a deployed addon with one plain value and one secret input.
func (b *fixture) installExample() v1alpha1.ZaentrumAddonSpec {
	b.t.Helper()
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{
		Chart: exampleChart(), Values: &runtime.RawExtension{Raw: []byte(`{"replicas":2}`)},
		ValuesFrom: []v1alpha1.ValuesSource{secretEntry("zaentrum-addon-example-values", "url", "url")},
	})
	return b.setStatus("example", deployed).Spec
}

func (b *fixture) patchExample(body any) {
	b.t.Helper()
	b.expect(http.MethodPatch, chartPath("example"), body, http.StatusAccepted, &apitype.WriteAnswer{})
}

func (b *fixture) postExample(action string) {
	b.t.Helper()
	b.expect(http.MethodPost, chartPath("example")+"/"+action, nil, http.StatusAccepted, &apitype.WriteAnswer{})
}

func (b *fixture) getExample() (doc apitype.AddonChart) {
	b.t.Helper()
	b.expect(http.MethodGet, chartPath("example"), nil, http.StatusOK, &doc)
	return doc
}

func (b *fixture) wantSpec(want v1alpha1.ZaentrumAddonSpec) {
	b.t.Helper()
	if diff := cmp.Diff(want, b.addon("example").Spec); diff != "" {
		b.t.Fatal(diff)
	}
}

func TestDiscard_RestoresDeployedSpec(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	spec := b.installExample()
	const change = `{"version":"1.3.0","values":{},"secretValues":{"url":"` + canary + `"}}`
	b.patchExample(change)
	b.setStatus("example", planned)
	want := &apitype.PendingChange{Changes: []string{"chart", "values", "secrets"}, Summary: "version 1.2.0 to 1.3.0, values, secrets", Installable: true}
	want.ChangedBy = b.audit("").Entries[0].User
	want.ChangedAt = b.getExample().Pending.ChangedAt
	if want.ChangedBy == "" || want.ChangedAt.IsZero() {
		t.Errorf("the pending change has no author or time: %+v", want)
	}
	var list apitype.Addons
	b.expect(http.MethodGet, apitype.PathAddons, nil, http.StatusOK, &list)
	if row := list.Addons[0]; !cmp.Equal(row.Pending, want) || !cmp.Equal(b.getExample().Pending, want) ||
		row.DeployedVersion != "1.2.0" || row.DesiredVersion != "1.3.0" || row.ManagedBy != "" {
		t.Errorf("got %+v, pending %+v", row, row.Pending)
	}
	b.expectRejected(http.MethodPost, chartPath("example")+"/resume", nil, 400, "invalid")
	b.expectRejected(http.MethodPost, chartPath("example")+"/discard", `{"generation":1}`, 409, "conflict")
	b.postExample("discard")
	b.wantSpec(spec)

	// An explicit suspension outlasts a discarded plan.
	b.postExample("suspend")
	b.patchExample(change)
	b.postExample("discard")
	if doc := b.getExample(); !doc.Suspended || doc.Pending != nil {
		t.Errorf("got %+v", doc)
	}
	b.postExample("resume")
	b.wantSpec(spec)

	// A partial discard would install the rest of the change.
	b.patchExample(change)
	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) { a.Status.ValuesSecrets = nil })
	b.expectRejected(http.MethodPost, chartPath("example")+"/discard", nil, 400, "invalid")

	b.createAddon("new", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart(), Suspend: true})
	for _, action := range []string{"/discard", "/resume"} {
		b.expectRejected(http.MethodPost, chartPath("new")+action, nil, 400, "invalid")
	}
}

func TestAdopt_IsPlannedFirst(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	spec := b.installExample()
	b.patchExample(`{"adopt":"restored"}`)
	b.postExample("discard")
	b.wantSpec(spec)
	if doc := b.getExample(); doc.Adopt != "" {
		t.Errorf("discard left adopt %q", doc.Adopt)
	}
	b.postExample("suspend")
	b.setStatus("example", planned)
	b.patchExample(`{"adopt":"helm:old"}`) // the generation stays the same
	b.expectRejected(http.MethodPost, chartPath("example")+"/install", nil, 409, "no-current-plan")
	b.expectRejected(http.MethodPost, chartPath("example")+"/resume", nil, 400, "invalid")
	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) { a.Status.Plan.Adopt = "helm:old" })
	b.postExample("install")
	b.patchExample(`{"adopt":""}`)
	if doc := b.getExample(); doc.Adopt != "" || doc.Suspended {
		t.Errorf("got %+v", doc)
	}
}

func TestRollback_PatchRestoresRevision(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	spec, path := b.installExample(), chartPath("example")+"/rollback"
	b.expectProblem(b.do(http.MethodGet, path, nil), 400, "invalid")
	b.patchExample(`{"version":"1.3.0","values":{"new":1},"secretValues":{"url":"` + canary + `","key":"` + canary + `"},"suspend":false}`)
	b.setStatus("example", deployed)
	if p := b.expectProblem(b.do(http.MethodGet, path+"?revision=7", nil), 400, "invalid"); !strings.Contains(p.Hint, "2, 1") {
		t.Errorf("got %+v", p)
	}
	var previous, numbered, partial apitype.Rollback
	b.expect(http.MethodGet, path, nil, http.StatusOK, &previous)
	b.expect(http.MethodGet, path+"?revision=1", nil, http.StatusOK, &numbered)
	if !cmp.Equal(previous, numbered) || previous.Target.Revision != 1 || len(previous.Notes) > 0 {
		t.Errorf("got %+v and %+v", previous, numbered)
	}
	b.patchExample(previous.Patch)
	spec.Chart.Digest, spec.Suspend = digestA, true
	b.wantSpec(spec)

	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) { a.Status.ValuesSecrets, a.Status.History[0].ValuesLeftOut = nil, true })
	b.expect(http.MethodGet, path+"?revision=2", nil, http.StatusOK, &partial)
	if len(partial.Notes) != 3 || partial.Patch.Values != nil || len(partial.Patch.SecretRefs) > 0 {
		t.Errorf("got %+v", partial)
	}
}

func TestRollback_IsRecordedAndLeavesTheRevisionsSpec(t *testing.T) {
	t.Parallel()
	for name, digest := range map[string]string{"unpinned": "", "pinned by an admin": digestA} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b := newFixture(t)
			spec := b.installExample()
			b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) { a.Status.History[0].DigestPinned = digest != "" })
			b.patchExample(`{"version":"1.3.0","suspend":false}`)
			b.setStatus("example", deployed)
			for _, body := range []string{`{"rollbackTo":1,"suspend":true}`, `{"rollbackTo":1,"digest":"` + digestA + `"}`, `{"rollbackTo":7,"suspend":true}`} {
				b.expectRejected(http.MethodPatch, chartPath("example"), body, 400, "invalid")
			}
			var rollback apitype.Rollback
			b.expect(http.MethodGet, chartPath("example")+"/rollback", nil, http.StatusOK, &rollback)
			b.patchExample(rollback.Patch)
			b.setStatus("example", planned)
			b.postExample("install")
			spec.Chart.Digest = digest
			b.wantSpec(spec)
			if got := b.addon("example").RollbackTo(); got != 1 {
				t.Errorf("the installed generation restores revision %d, want 1", got)
			}
			b.patchExample(`{"values":{"later":1}}`)
			var log apitype.Audit
			b.expect(http.MethodGet, apitype.PathAudit, nil, http.StatusOK, &log)
			for i, want := range []string{"stays at version", "rolled back to revision 1; ", "planned a rollback to revision 1; "} {
				if got := log.Entries[i].Summary; !strings.HasPrefix(got, want) {
					t.Errorf("audit entry %d is %q, want %q", i, got, want)
				}
			}
		})
	}
}

func TestRollback_RepeatsAnUnfinishedOne(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	spec := b.installExample()
	wantTarget := func(when string, revision int64) apitype.PatchRequest {
		t.Helper()
		var got apitype.Rollback
		b.expect(http.MethodGet, chartPath("example")+"/rollback", nil, http.StatusOK, &got)
		if got.Target.Revision != revision || got.Unchanged {
			t.Fatalf("%s: got %+v, want a change to revision %d", when, got, revision)
		}
		return got.Patch
	}
	b.patchExample(`{"version":"1.3.0","suspend":false}`)
	b.setStatus("example", deployed)
	first := wantTarget("after an upgrade", 1)
	first.Generation = nil
	b.patchExample(`{"version":"` + spec.Chart.Version + `","suspend":true}`)
	wantTarget("over a pending downgrade", 2)
	b.patchExample(first)
	b.patchExample(`{"values":{"other":1},"suspend":true}`)
	wantTarget("over an edited rollback", 2)

	b.patchExample(first)
	for _, when := range []string{"before the confirmation", "before the operator applies it"} {
		b.patchExample(wantTarget(when, 1))
		b.setStatus("example", planned)
		b.postExample("install")
		b.wantSpec(spec)
	}
	b.setStatus("example", deployed)
	wantTarget("after the rollback", 2)
}

func TestRemoval_NamesPVCs(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.installExample()
	pvc := func(name string) []v1alpha1.ObjectRef {
		return []v1alpha1.ObjectRef{{Kind: "PersistentVolumeClaim", Name: name}}
	}
	check := func(incomplete bool) {
		t.Helper()
		var got apitype.Removal
		b.expect(http.MethodGet, chartPath("example")+"/removal", nil, http.StatusOK, &got)
		if !slices.Equal(got.PVCs, []string{"data", "old"}) || got.Incomplete != incomplete || len(got.ValuesSecrets) != 1 {
			t.Errorf("got %+v", got)
		}
	}
	b.patchExample(`{"version":"1.3.0"}`)
	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
		planned(a)
		a.Status.Plan.Objects = append(pvc("data"), pvc("new")...)
		a.Status.Plan.Changes = v1alpha1.Changes{Added: pvc("new"), Removed: pvc("old")}
	})
	check(false)
	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) { a.Status.Plan, a.Status.VolumeClaims = nil, []string{"data", "old"} })
	check(true)
}

func TestWrite_ResolvesVersion(t *testing.T) {
	t.Parallel()
	charts := charttest.Serve(t)
	for _, version := range []string{"1.10.0", "1.2.0", "1.2.5", "2.0.0-rc.1", "latest"} {
		charts.PushArchive("example", version, []byte("no chart is read"))
	}
	b := newFixture(t, func(o *portal.Options) { o.LoopbackRegistries = []string{charts.Host} })
	repo := "oci://" + charts.Host + "/charts"
	wantVersion := func(version string) {
		t.Helper()
		b.wantSpec(v1alpha1.ZaentrumAddonSpec{Chart: v1alpha1.ChartSource{Ref: repo + "/example", Version: version}, Suspend: true})
	}
	b.expect(http.MethodPost, apitype.PathAddonCharts, apitype.CreateRequest{Chart: repo + "/example"}, 202, &apitype.WriteAnswer{})
	wantVersion("1.10.0")
	b.expect(http.MethodPost, apitype.PathAddonCharts, apitype.CreateRequest{Chart: "example", Repo: repo, Version: "~1.2"}, 202, &apitype.WriteAnswer{})
	wantVersion("1.2.5")
	charts.PushArchive("example", "1.11.0", []byte("not in the cached list"))
	b.patchExample(`{"version":"*"}`)
	wantVersion("1.11.0")
	b.expectRejected(http.MethodPatch, chartPath("example"), `{"version":"^3"}`, 422, "chart-not-found")
}

func TestList_SurvivesUndecodableAddon(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.installExample()
	broken := b.createAddon("broken", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	b.must(b.cluster.Status().Patch(t.Context(), broken, client.RawPatch(types.MergePatchType, []byte(`{"status":{"plan":{"changes":{"added":7}}}}`))))
	var list apitype.Addons
	b.expect(http.MethodGet, apitype.PathAddons, nil, http.StatusOK, &list)
	if len(list.Addons) != 2 || !strings.Contains(list.Addons[0].Message, "cannot decode status.plan") || list.Addons[1].Phase != v1alpha1.PhaseReady {
		t.Errorf("got %+v", list)
	}
	b.wantCheck("operator", apitype.CheckFailed, "cannot decode the resource of broken")
	b.expect(http.MethodDelete, chartPath("broken"), nil, http.StatusOK, &apitype.DeleteAnswer{})
}

func TestCheck_ReportsOperatorProblems(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.installExample()
	for reason, note := range map[string]string{v1alpha1.ReasonControllerConflict: "a second addon controller", v1alpha1.ReasonStatusRejected: "--compat=platform"} {
		b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
			a.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, Reason: reason, LastTransitionTime: metav1.Now()}}
		})
		b.wantCheck("operator", apitype.CheckFailed, note)
	}
}

func TestRegistration_PassesFromAddressToChart(t *testing.T) {
	t.Parallel()
	b := newFixture(t, resolving(map[string]*primary{"example": newPrimary(t, `{"service":"example","kind":"addon"}`)}))
	b.expect(http.MethodPost, apitype.PathAddons, `{"proxyUrl":"http://example"}`, http.StatusAccepted, &apitype.AddressAnswer{})
	b.installExample()
	b.run()
	b.waitForRegistration("example", true, "")
	b.eventually("only the chart addon is listed", func() error {
		var list apitype.Addons
		if b.expect(http.MethodGet, apitype.PathAddons, nil, http.StatusOK, &list); len(list.Addons) != 1 || list.Addons[0].Address != "" {
			return fmt.Errorf("got %+v", list)
		}
		return nil
	})
}
