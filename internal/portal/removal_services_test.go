package portal_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

// newBoundFixture has the addon example, which is bound to postgres/main.
func newBoundFixture(t *testing.T) *fixture {
	t.Helper()
	b := newServicesFixture(t)
	b.changeService(http.MethodPost, apitype.PathServices, `{"kind":"postgres","name":"main"}`, http.StatusAccepted)
	binding := servicesv1.Binding{Path: "url", Service: servicesv1.Ref{Kind: servicesv1.KindPostgres, Name: "main"}, Key: servicesv1.KeyURI}
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart(), ValuesFrom: []v1alpha1.ValuesSource{binding.ValuesSource("example")}})
	return b
}

func TestRemoval_ListsKeptServices(t *testing.T) {
	t.Parallel()
	b := newBoundFixture(t)
	for _, want := range []apitype.KeptService{
		{Service: "postgres/main", Note: "the addon's data stays in it", DeleteCommand: "zae service delete postgres/main"},
		{Service: "postgres/main", Note: "the addon's data stays in it, and is accessible to addon/wiki", UsedBy: []string{"addon/wiki"}},
	} {
		service := b.postgres()
		service.Status.UsedBy = append([]string{"addon/example"}, want.UsedBy...)
		b.must(b.cluster.Status().Update(t.Context(), service))
		var got apitype.Removal
		b.expect(http.MethodGet, chartPath("example")+"/removal", nil, http.StatusOK, &got)
		if diff := cmp.Diff([]apitype.KeptService{want}, got.Services); diff != "" {
			t.Error(diff)
		}
	}
}

func TestRemoval_KeptDatabaseKeepsIsolatedAccess(t *testing.T) {
	t.Parallel()
	b := newBoundFixture(t)
	check := func(when, want string) {
		t.Helper()
		var got apitype.Removal
		b.expect(http.MethodGet, chartPath("example")+"/removal", nil, http.StatusOK, &got)
		if got.Impact.KeptAccess != want {
			t.Errorf("%s: keptAccess is %q, want %q", when, got.Impact.KeptAccess, want)
		}
	}
	check("shared", "")
	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
		running(a)
		a.Status.Route = &v1alpha1.RouteStatus{Mode: v1alpha1.RouteIsolated}
		a.Status.VolumeClaims = []string{"data"}
	})
	check("isolated", apitype.KeptAlways)
	b.must(b.cluster.Delete(t.Context(), b.postgres()))
	check("without the database", apitype.KeptWithData)
}

func TestRemoval_ServiceIsBeingDeleted(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		spec servicesv1.ServiceSpec
		lost bool
	}{
		"unprotected": {lost: true},
		"protected":   {spec: servicesv1.ServiceSpec{DeletionProtection: true}},
		"retained":    {spec: servicesv1.ServiceSpec{DeletionPolicy: "Retain"}},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBoundFixture(t)
			service := b.postgres()
			service.Finalizers = []string{servicesv1.Finalizer}
			service.Spec.DeletionProtection, service.Spec.DeletionPolicy = test.spec.DeletionProtection, test.spec.DeletionPolicy
			b.must(b.cluster.Update(t.Context(), service))
			service.Status.Applied = &servicesv1.Applied{Mode: servicesv1.ModeManaged, Objects: []servicesv1.ObjectReference{{Kind: "Cluster", Name: "main"}}}
			b.must(b.cluster.Status().Update(t.Context(), service))
			b.must(b.cluster.Delete(t.Context(), service))
			var got apitype.Removal
			b.expect(http.MethodGet, chartPath("example")+"/removal", nil, http.StatusOK, &got)
			if (fmt.Sprint(got.DeletedServices) == "[postgres/main]") != test.lost || (got.Services == nil) != test.lost {
				t.Errorf("deleted %v, kept %v", got.DeletedServices, got.Services)
			}
			if test.lost {
				b.expectRejected(http.MethodDelete, chartPath("example")+"?keepData=true", nil, http.StatusConflict, "being-deleted")
			}
			b.expect(http.MethodDelete, fmt.Sprint(chartPath("example"), "?keepData=", !test.lost), nil, http.StatusOK, &apitype.DeleteAnswer{})
		})
	}
}

func TestRemoval_ServiceCannotBeRead(t *testing.T) {
	t.Parallel()
	for status, removed := range map[int32]bool{http.StatusServiceUnavailable: false, http.StatusForbidden: true} {
		b := newBoundFixture(t)
		// The service that is read last is always forbidden.
		addon := b.addon("example")
		patch := client.MergeFrom(addon.DeepCopy())
		other := servicesv1.Binding{Path: "other", Service: servicesv1.Ref{Kind: servicesv1.KindPostgres, Name: "other"}, Key: servicesv1.KeyURI}
		addon.Spec.ValuesFrom = append(addon.Spec.ValuesFrom, other.ValuesSource("example"))
		b.must(b.cluster.Patch(t.Context(), addon, patch))
		b.transport.intercept(func(r *http.Request) *http.Response {
			if strings.HasSuffix(r.URL.Path, "/postgresclusters/other") {
				return failure(http.StatusForbidden, "")
			}
			if !strings.Contains(r.URL.Path, "/postgresclusters/") {
				return nil
			}
			return failure(status, "")
		})
		b.must(b.bodyContains(chartPath("example")+"/removal", "could not be checked"))
		if r := b.do(http.MethodDelete, chartPath("example")+"?keepData=true", nil); (b.addon("example").DeletionTimestamp != nil) != removed {
			t.Errorf("Kubernetes answers %d: got %s", status, r)
		}
	}
}
