package portal_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/portal/auth"
	"zaentrum.io/zae/internal/portal/store"
	"zaentrum.io/zae/internal/test/clustertest"
)

// BenchmarkLists compares the two lists for 1,000 addons with data, of which 200 are degraded.
func BenchmarkLists(b *testing.B) {
	needServer(b)
	must := func(err error) {
		b.Helper()
		if err != nil {
			b.Fatal(err)
		}
	}
	namespace := clustertest.Namespace(b, server.admin)
	for i := range 1000 {
		addon := &v1alpha1.ZaentrumAddon{Namespace: namespace, Name: fmt.Sprint("addon-", i)}
		addon.Spec.Chart = exampleChart()
		must(server.admin.Create(b.Context(), addon))
		running(addon)
		addon.Status.Phase = v1alpha1.PhasePlanned // the server would fetch the manifest of a Ready one
		addon.Status.VolumeClaims, addon.Status.Components[0].Failing = []string{"data"}, i%5 == 0
		addon.Status.Backups = &v1alpha1.AddonBackups{Last: &v1alpha1.Backup{ID: "0123abcd", Addon: addon.Name, Time: metav1.Now()}}
		must(server.admin.Status().Update(b.Context(), addon))
	}
	db, err := store.Open(b.Context(), store.InMemory)
	must(err)
	issuer := newTestIssuer(b)
	api, err := portal.New(portal.Options{Client: server.admin, Namespace: namespace, Store: db, Auth: auth.Config{Issuer: issuer.url}})
	must(err)
	var group sync.WaitGroup
	group.Go(func() { _ = api.Run(b.Context()) })
	b.Cleanup(func() {
		group.Wait()
		must(db.Close())
	})
	time.Sleep(10 * time.Second) // for the watches and the first pass of the controllers
	token := issuer.token(nil)
	for name, path := range map[string]string{"addons": apitype.PathAddons, "problems": apitype.PathProblems} {
		b.Run(name, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				r, w := httptest.NewRequest(http.MethodGet, path, nil), httptest.NewRecorder()
				r.Header.Set("Authorization", "Bearer "+token)
				if api.Handler().ServeHTTP(w, r); w.Code != http.StatusOK || w.Body.Len() < 200*100 {
					b.Fatal(w.Code, w.Body)
				}
			}
		})
	}
}
