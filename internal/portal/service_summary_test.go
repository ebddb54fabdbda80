package portal_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
)

func (b *fixture) awaitServiceSummary(what string, matches func(*apitype.ServiceSummary) bool) {
	b.t.Helper()
	b.eventually(what, func() error {
		var got apitype.Service
		b.expect("GET", mainPath, nil, 200, &got)
		if !matches(got.Summary) {
			return fmt.Errorf("got %+v", got.Summary)
		}
		return nil
	})
}

func TestServiceSummary_ReportsAStoppedController(t *testing.T) {
	t.Parallel()
	b := newFixture(t, func(o *portal.Options) { o.Health.ServicesNamespace = o.Namespace })
	b.setRole(append(shippedRole(t), rbacv1.PolicyRule{APIGroups: []string{coordinationv1.GroupName}, Resources: []string{"leases"}, Verbs: []string{"get"}}))
	b.grant("api-services.yaml", apitype.PathServices, apitype.PathCapabilities)
	b.changeService("POST", apitype.PathServices, `{"kind":"postgres","name":"main"}`, 202)
	lease := &coordinationv1.Lease{Namespace: b.namespace, Name: "zae-services"}
	lease.Spec = coordinationv1.LeaseSpec{HolderIdentity: new("one"), RenewTime: new(metav1.NewMicroTime(time.Now().Add(-time.Hour)))}
	b.must(b.cluster.Create(t.Context(), lease))

	const down = "the services controller is down, so no change takes effect"
	b.awaitServiceSummary("the controller is down", func(s *apitype.ServiceSummary) bool { return s.ControllerProblem == down })
	if got := b.changeService("DELETE", mainPath+"?dryRun=true", nil, 200).Plan.Warnings; !slices.Contains(got, down) {
		t.Errorf("got warnings %q, want %q", got, down)
	}
	lease.Spec.LeaseDurationSeconds = new(int32(7200))
	b.must(b.cluster.Update(t.Context(), lease))
	b.awaitServiceSummary("the controller runs", func(s *apitype.ServiceSummary) bool { return s.ControllerProblem != down })
}

func TestServiceSummary_CountsOnlyAddonBackupsWithItsData(t *testing.T) {
	t.Parallel()
	b := newServicesFixture(t)
	b.changeService("POST", apitype.PathServices, `{"kind":"postgres","name":"main"}`, 202)
	p := b.postgres()
	p.Status.UsedBy = []string{"addon/example"}
	b.must(b.cluster.Status().Update(t.Context(), p))
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	for name, spoil := range map[string]func(*v1alpha1.AddonBackups){
		"without the database":  func(s *v1alpha1.AddonBackups) { s.Last.Data = []string{"pvc/files"} },
		"of an earlier service": func(s *v1alpha1.AddonBackups) { s.Last.Time = metav1.NewTime(s.Last.Time.Add(-time.Hour)) },
		"after a data loss":     func(s *v1alpha1.AddonBackups) { s.Last.BeforeLoss = "4567cdef" },
		"that has vanished":     func(s *v1alpha1.AddonBackups) { s.Missing = []string{s.Last.ID} },
	} {
		b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
			a.Status.Backups = &v1alpha1.AddonBackups{Last: &v1alpha1.Backup{ID: "0123abcd", Time: p.CreationTimestamp, Data: []string{"postgres/main"}}}
		})
		b.awaitServiceSummary("the backup counts", func(s *apitype.ServiceSummary) bool { return s.AddonBackup != nil && s.AddonBackup.Addon == "example" })
		b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) { spoil(a.Status.Backups) })
		b.awaitServiceSummary("a backup "+name+" does not count", func(s *apitype.ServiceSummary) bool { return s.AddonBackup == nil })
	}
}
