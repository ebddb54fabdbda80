package portal_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/service/pruned"
	"zaentrum.io/zae/internal/service/serviceplan"
)

func TestServices_CreationStartsFromThePrunedSettings(t *testing.T) {
	t.Parallel()
	b := newServicesFixture(t)
	store := func(name string, change func(*pruned.Record)) {
		s := &servicesv1.Service{Kind: servicesv1.KindPostgres, Name: name}
		s.Spec = servicesv1.ServiceSpec{
			Mode:               servicesv1.ModeManaged,
			DeletionPolicy:     servicesv1.DeletionDelete,
			DeletionProtection: true,
			Managed:            &servicesv1.Managed{Instances: 3, Storage: "5Gi"},
			SkipVerify:         true,
			AcceptDataLoss:     "earlier",
		}
		record := pruned.Record{Service: s.Ref().String(), Spec: s.Spec}
		record.Status.Applied = &servicesv1.Applied{Target: serviceplan.Target(s), Orphans: serviceplan.Desired(s)}
		change(&record)
		b.must(b.cluster.Create(t.Context(), record.ConfigMap(b.namespace)))
	}
	create := func(name, spec string) string {
		return fmt.Sprintf(`{"kind":"postgres","name":%q,"spec":{%s}}`, name, spec)
	}
	warnings := func(name, spec string) []string {
		return b.changeService("POST", apitype.PathServices+"?dryRun=true", create(name, spec), 200).Plan.Warnings
	}
	store("main", func(*pruned.Record) {})

	var list apitype.ServiceList
	b.expect("GET", apitype.PathServices, nil, 200, &list)
	if got := list.Kept[0].Spec; got.Managed.Instances != 3 || !got.DeletionProtection {
		t.Errorf("the list has the settings %+v", got)
	}

	t.Log("the plan shows each difference")
	got := warnings("main", `"deletionProtection":false,"managed":{"instances":4,"storage":null}`)
	for _, want := range []string{
		"deletionProtection differs from the pruned service: true → not set",
		"managed.instances differs from the pruned service: 3 → 4",
		"managed.storage differs from the pruned service: 5Gi → not set",
	} {
		if !slices.Contains(got, want) {
			t.Errorf("the warnings %q lack %q", got, want)
		}
	}

	t.Log("a request with only the name restores the settings, but no earlier confirmation")
	if change := b.changeService("POST", apitype.PathServices, create("main", ""), 202); len(change.Plan.Warnings) > 0 {
		t.Errorf("got the warnings %q", change.Plan.Warnings)
	}
	var created apitype.Service
	b.expect("GET", mainPath, nil, 200, &created)
	spec := created.Spec
	if spec.Managed.Instances != 3 || spec.Managed.Storage != "5Gi" || !spec.DeletionProtection || spec.SkipVerify || spec.AcceptDataLoss != "" {
		t.Errorf("the service has the spec %+v with %+v", spec, spec.Managed)
	}

	t.Log("overrides cannot be restored")
	store("tuned", func(r *pruned.Record) { r.HadOverrides = true })
	if got := warnings("tuned", ""); len(got) != 1 || !strings.Contains(got[0], "had managed.overrides") {
		t.Errorf("got the warnings %q", got)
	}

	t.Log("an unfinished migration is not continued")
	store("moving", func(r *pruned.Record) {
		r.Spec.Mode = servicesv1.ModeExternal
		r.Spec.External = &servicesv1.External{SecretName: "prod"}
	})
	if got := warnings("moving", ""); !slices.Contains(got, "mode differs from the pruned service: external → managed") {
		t.Errorf("got the warnings %q", got)
	}
}

func TestAtomic_UndoesTakingKeptDataBack(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	claim := v1alpha1.ObjectRef{Kind: "PersistentVolumeClaim", Name: "data"}
	for name, tc := range map[string]struct{ installed, kept, listed, irreversible bool }{
		"upgrade":        {installed: true, kept: true, listed: true},
		"upgrade-adopts": {installed: true, irreversible: true},
		"add":            {kept: true, listed: true},
		"add-adopts":     {irreversible: true},
		"older-operator": {kept: true, irreversible: true},
	} {
		b.planDeletion(name)
		b.setStatus(name, func(a *v1alpha1.ZaentrumAddon) {
			if !tc.installed {
				a.Status = v1alpha1.ZaentrumAddonStatus{}
			}
			planned(a)
			a.Status.Plan.Objects = []v1alpha1.ObjectRef{claim}
			a.Status.Plan.Changes.Adopted = []v1alpha1.ObjectRef{claim}
			if tc.kept {
				plan.AddEffect(a.Status.Plan, v1alpha1.DetailTakenBack, claim, "is taken back")
			}
			if tc.listed {
				a.Status.KeptVolumeClaims = []string{claim.Name}
			}
		})
		b.expect(http.MethodPost, chartPath(name)+"/install", `{"atomic":{}}`, http.StatusAccepted, &apitype.WriteAnswer{})
		if request := b.addon(name).AtomicRequest(); request.Irreversible != tc.irreversible {
			t.Errorf("%s: got the request %+v, want irreversible: %t", name, request, tc.irreversible)
		}
	}
}

func TestAtomic_ReportsThatTheOperatorDidNotAnswer(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.setRole(append(shippedRole(t), rbacv1.PolicyRule{APIGroups: []string{coordinationv1.GroupName}, Resources: []string{"leases"}, Verbs: []string{"get"}}))
	lease := &coordinationv1.Lease{Namespace: b.namespace, Name: "zae-operator"}
	lease.Spec = coordinationv1.LeaseSpec{HolderIdentity: new("killed"), RenewTime: new(metav1.NowMicro()), LeaseDurationSeconds: new(int32(15))}
	b.must(b.cluster.Create(t.Context(), lease))

	b.installExample()
	b.installAtomically()
	b.skew.Store(int64(20 * time.Second))
	b.run()
	b.eventually("the install is rolled back", func() error {
		if request := b.addon("example").AtomicRequest(); !request.IsRollback() || !strings.Contains(request.Reason, "the operator did not answer") {
			return fmt.Errorf("the request is %+v", request)
		}
		return nil
	})
}
