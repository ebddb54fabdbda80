package portal_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/service/pruned"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// prune stores the record that the controller leaves for a managed service.
func (b *fixture) prune(kind servicesv1.Kind, name string, settings servicesv1.Managed) {
	b.t.Helper()
	s := &servicesv1.Service{Kind: kind, Name: name}
	s.Spec = servicesv1.ServiceSpec{Mode: servicesv1.ModeManaged, DeletionPolicy: servicesv1.DeletionDelete, Managed: &settings}
	record := pruned.Record{Service: s.Ref().String(), Spec: s.Spec}
	record.Status.Applied = &servicesv1.Applied{Target: serviceplan.Target(s), Orphans: serviceplan.Desired(s)}
	record.Status.UsedBy = []string{"addon/removed"}
	b.must(b.cluster.Create(b.t.Context(), record.ConfigMap(b.namespace)))
}

func TestServices_PrunedServiceIsListedAndTakenBack(t *testing.T) {
	t.Parallel()
	b := newServicesFixture(t)
	b.prune(servicesv1.KindMeilisearch, "find", servicesv1.Managed{})
	b.prune(servicesv1.KindPostgres, "main", servicesv1.Managed{Name: "pantry", ConsumersOnly: true})
	b.changeService("POST", apitype.PathServices, `{"kind":"gateway","name":"llm","spec":{"postgresRef":{"name":"main"}}}`, 202)

	var list apitype.ServiceList
	b.expect("GET", apitype.PathServices, nil, 200, &list)
	if len(list.Kept) != 2 || !slices.Equal(list.Kept[0].Datastores, []string{"HelmRelease/find-meilisearch"}) {
		t.Fatalf("kept: %+v", list.Kept)
	}
	want := "kubectl delete -n " + b.namespace + " --ignore-not-found clusters.postgresql.cnpg.io/pantry secret/main-postgres-connection " +
		"secret/zaentrum-addon-removed-bind.postgres.main configmap/zaentrum-addon-pruned.postgres.main"
	if got := list.Kept[1]; !slices.Equal(got.DeleteCommands, []string{want}) || !slices.Equal(got.UsedBy, []string{"gateway/llm"}) {
		t.Errorf("got %+v", got)
	}

	for _, method := range []string{"GET", "DELETE"} {
		if p := b.expectProblem(b.do(method, apitype.PathServices+"/postgres/main", nil), 404, "not-found"); !strings.Contains(p.Detail, "zae keeps its data") {
			t.Errorf("%s: got %q", method, p.Detail)
		}
	}

	create := func(spec string) string { return `{"kind":"postgres","name":"main","spec":{` + spec + `}}` }
	const same = `"managed":{"name":"pantry"}`
	for _, spec := range []string{
		`"managed":{"name":null}`,
		`"mode":"external","external":{"secretName":"prod"}`,
		same + `,"restore":{"archive":"main-20260101000000-abcdef","destination":"s3://backups","secretName":"s3"}`,
	} {
		if p := b.expectProblem(b.do("POST", apitype.PathServices, create(spec)), 409, "name-taken"); !strings.Contains(p.Detail, "Cluster/pantry was kept") {
			t.Errorf("%s: got %q", spec, p.Detail)
		}
	}

	change := b.changeService("POST", apitype.PathServices, create(same), 202)
	last := change.Plan.Steps[len(change.Plan.Steps)-1]
	if last.Action != serviceplan.Use || last.Name != "pantry" || last.Implied || len(change.Fields) == 0 || len(change.Plan.Warnings) > 0 {
		t.Errorf("the creation is %+v", change)
	}
	list = apitype.ServiceList{}
	if b.expect("GET", apitype.PathServices, nil, 200, &list); len(list.Kept) != 1 {
		t.Errorf("after the creation, kept: %+v", list.Kept)
	}
}

func TestServices_DeletionIsNotTakenForAPrune(t *testing.T) {
	t.Parallel()
	b := newServicesFixture(t)
	marked := &servicesv1.PostgresCluster{
		Namespace:  b.namespace,
		Name:       "main",
		Labels:     map[string]string{"kustomize.toolkit.fluxcd.io/name": "apps"},
		Finalizers: []string{servicesv1.Finalizer},
	}
	b.must(b.cluster.Create(t.Context(), marked))
	planned := b.changeService("DELETE", mainPath+"?dryRun=true", nil, 200)
	if !planned.Plan.DeletesData {
		t.Errorf("the plan is %+v", planned.Plan)
	}

	b.transport.intercept(func(r *http.Request) *http.Response {
		if r.Method == http.MethodDelete {
			return &http.Response{StatusCode: http.StatusForbidden, Header: http.Header{}, Body: http.NoBody, Request: r}
		}
		return nil
	})
	if r := b.do("DELETE", mainPath+"?confirm="+planned.Confirm, nil); r.status < 400 {
		t.Fatalf("a forbidden deletion returned %s", r)
	}
	if annotations := b.postgres().Annotations; len(annotations) > 0 {
		t.Errorf("a failed deletion left %v", annotations)
	}

	b.transport.intercept(func(*http.Request) *http.Response { return nil })
	b.changeService("DELETE", mainPath+"?confirm="+planned.Confirm, nil, 200)
	if p := b.postgres(); p.DeletionTimestamp == nil || v1alpha1.DeletionKeepsData(p) {
		t.Errorf("after the deletion: %+v", p.ObjectMeta)
	}
}
