package serviceplan_test

import (
	"fmt"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/service/serviceplan"
)

func describe(plan serviceplan.Plan) string {
	var steps []string
	for _, step := range plan.Steps {
		if step.Kind != serviceplan.KindCapability {
			steps = append(steps, string(step.Action)+" "+step.Name)
		}
	}
	return strings.Join(steps, ", ")
}

// dataOf lists the data that the deletion of a service destroys, by kind and spec.
var dataOf = map[servicesv1.Kind]map[string]string{
	servicesv1.KindPostgres:   {"mode: managed": "[Cluster/main]"},
	servicesv1.KindClickHouse: {"mode: managed": "[ClickHouseCluster/main KeeperCluster/main Secret/main-clickhouse-auth]"},
	servicesv1.KindRedis: {
		"type: standalone":  "[Redis/main-redis Secret/main-redis-auth]",
		"type: replication": "[RedisReplication/main-redis-repl Secret/main-redis-repl-auth]",
	},
	servicesv1.KindMeilisearch: {"mode: managed": "[HelmRelease/main-meilisearch Secret/main-meilisearch-auth]"},
	servicesv1.KindChatUI:      {"gatewayRef: {name: llm}": "[HelmRelease/main-librechat Secret/main-librechat-auth]"},
	servicesv1.KindGateway:     {"postgresRef: {name: db}": "[]"},
}

func TestCompute_NamesTheDataOfEveryKind(t *testing.T) {
	for _, kind := range servicesv1.Kinds() {
		if serviceplan.Primary(&servicesv1.Service{Kind: kind}).Kind == "" {
			t.Errorf("add %s to managedForm", kind)
		}
		if len(dataOf[kind]) == 0 {
			t.Errorf("add %s to dataOf, and its objects to manifest's dataKinds and keySuffixes", kind)
		}
		for spec, want := range dataOf[kind] {
			s := postgres(t, spec)
			s.Kind = kind
			checkData(t, s, want)
		}
	}
}

func checkData(t *testing.T, s *servicesv1.Service, want string) {
	plan := serviceplan.Compute(s, nil, nil)
	if got := fmt.Sprint(plan.Data); got != want {
		t.Errorf("%s: got %s, want %s", s.Kind, got, want)
	}
	holdsData := s.Kind.IsDatastore() || plan.DeletesData
	resource := manifest.ID{APIVersion: servicesv1.GroupVersion.String(), Kind: string(s.Kind)}
	if holdsData && !resource.IsData() {
		t.Errorf("add %s to manifest's dataKinds", s.Kind)
	}
	for _, o := range serviceplan.Desired(s) {
		if holdsData && !serviceplan.IsData(o) {
			t.Errorf("%s: add %s to manifest's dataKinds or keySuffixes", s.Kind, o)
		}
		if got := serviceplan.PrimaryOf(s, o); got != serviceplan.Primary(s) {
			t.Errorf("the primary object of %s is %s, want %s", o, got, serviceplan.Primary(s))
		}
	}
}

func TestCompute_KeepsKeys(t *testing.T) {
	gateway, search := postgres(t, "postgresRef: {name: db}"), postgres(t, "mode: managed")
	gateway.Kind, search.Kind = servicesv1.KindGateway, servicesv1.KindMeilisearch
	search.Status.Applied = &servicesv1.Applied{TakenOver: []string{"HelmRelease/main-meilisearch"}}
	for s, want := range map[*servicesv1.Service]string{
		gateway: "delete main-gateway, keep db-postgres-gateway-key",
		search:  "keep main-meilisearch, hand-over main-meilisearch-auth",
	} {
		if plan := serviceplan.Compute(s, nil, nil); describe(plan) != want || plan.DeletesData {
			t.Errorf("got %+v, want %s", plan, want)
		}
	}
	if !serviceplan.IsData(serviceplan.GatewayKey(gateway)) {
		t.Error("the gateway's key is not classified as data")
	}
}

func TestCompute_DeletionProtection(t *testing.T) {
	const on, external = "deletionProtection: true, ", "mode: external, external: {secretName: theirs}"
	for _, test := range []struct {
		from, to, want string
		protected      bool
	}{
		{on, "", "delete main", true},
		{on, on + external, "use theirs, delete main", true},
		{on, external, "use theirs, delete main", false},
		{on + "deletionPolicy: Retain", "", "hand-over main", false},
		{on, on + "managed: {instances: 2}", "update main", false},
		// A migration is pending.
		{external, on + external, "use theirs, wait main", false},
		{on + external, external, "use theirs, delete main", false},
		{on + external + ", deletionPolicy: Retain", on + external, "use theirs, delete main", true},
		{on + "managed: {name: held}", on, "update main", false},
	} {
		current := postgres(t, test.from)
		current.Status.Applied = &servicesv1.Applied{Objects: []servicesv1.ObjectReference{{Kind: serviceplan.KindCluster, Name: "main"}}}
		current.Status.Conditions = []metav1.Condition{{Type: servicesv1.ConditionReady, Reason: servicesv1.ReasonDeletionProtected}}
		if plan := serviceplan.Compute(current, postgres(t, test.to), nil); describe(plan) != test.want || plan.Protected != test.protected {
			t.Errorf("%+v: got %+v", test, plan)
		}
	}
}

func TestCompute_RevertOfHeldMigrationHasNoWarning(t *testing.T) {
	current, desired := postgres(t, "mode: external, external: {secretName: theirs}"), postgres(t, "mode: managed")
	current.Status.Applied = &servicesv1.Applied{Target: serviceplan.Target(desired), Orphans: serviceplan.Desired(desired)}
	if plan := serviceplan.Compute(current, desired, nil); len(plan.Warnings) > 0 || plan.DeletesData {
		t.Errorf("got %+v", plan)
	}
}

func TestCompute_NamesUncopiedData(t *testing.T) {
	const external = "mode: external, external: {secretName: theirs}"
	const renamed, retain = "managed: {name: next}", ", deletionPolicy: Retain"
	for _, test := range []struct{ published, from, to, want string }{
		{"mode: managed", "mode: managed", renamed, "Cluster/main:Cluster/next"},
		{"mode: managed", "mode: managed", external, "Cluster/main:Secret/theirs"},
		{"mode: managed", "mode: managed, skipVerify: true", external + ", skipVerify: true", "Cluster/main:Secret/theirs"},
		{"mode: managed", "mode: managed", renamed + ", copyData: true", ""},
		{"mode: managed", "mode: managed", renamed + retain, ""},
		{"mode: managed", "mode: managed", "", ""},
		// A migration has yet to switch.
		{"mode: managed", renamed, "mode: managed", ""},
		{"mode: managed", renamed, "managed: {name: next, instances: 2}", "Cluster/main:Cluster/next"},
		{"mode: managed", renamed + ", copyData: true", renamed, "Cluster/main:Cluster/next"},
		{"mode: managed", external + ", acceptDataLoss: 'Cluster/main:Secret/theirs'", external + ", acceptDataLoss: 'Cluster/main:Secret/theirs', skipVerify: true", ""},
		// It has switched, and Cluster/main still exists.
		{renamed, renamed, "managed: {name: next, instances: 2}", ""},
		{renamed, renamed, "mode: managed", "Cluster/next:Cluster/main"},
		{renamed, renamed + ", deletionProtection: true", renamed, "Cluster/main:Cluster/next"},
	} {
		current, desired := postgres(t, test.from), postgres(t, test.to)
		current.Status.Applied = &servicesv1.Applied{
			Target:  serviceplan.Target(postgres(t, test.published)),
			Objects: []servicesv1.ObjectReference{{Kind: serviceplan.KindCluster, Name: "main"}},
		}
		if got := serviceplan.Compute(current, desired, nil).DataLossID; got != test.want {
			t.Errorf("%+v: got %q", test, got)
		}
		if test.want == "" {
			continue
		}
		desired.Spec.AcceptDataLoss = test.want
		if err := serviceplan.Check(current, desired); err != nil {
			t.Errorf("%+v: accepting the loss fails: %v", test, err)
		}
	}
}

func TestCompute_RepeatedMigrationNeedsANewID(t *testing.T) {
	const first, second = "Cluster/main:Cluster/next", "Cluster/main:Cluster/next:2"
	current := postgres(t, "acceptDataLoss: '"+first+"'")
	current.Status.Applied = &servicesv1.Applied{Target: serviceplan.Target(current), Objects: serviceplan.Desired(current)}
	serviceplan.ExpireLossID(current)
	desired := postgres(t, "managed: {name: next}, acceptDataLoss: '"+first+"'")
	if got := serviceplan.Compute(current, desired, nil).DataLossID; got != second {
		t.Errorf("got the ID %q, want %q", got, second)
	}
	desired.Spec.AcceptDataLoss = second
	if err := serviceplan.Check(current, desired); err != nil {
		t.Errorf("accepting the loss fails: %v", err)
	}
}

func TestAcceptedLoss(t *testing.T) {
	for spec, want := range map[string]bool{
		"acceptDataLoss: 7ebf0746":   true,
		"acceptDataLoss: unverified": false,

		"acceptDataLoss: 'Cluster/old:Cluster/main'":                 true,
		"acceptDataLoss: 'Cluster/old:Cluster/main:2'":               true,
		"acceptDataLoss: 'Cluster/old:Cluster/main', copyData: true": false,
		"acceptDataLoss: 'Cluster/main:Cluster/reverted'":            false,

		"acceptDataLoss: 'Cluster/main:Secret/theirs', mode: external, external: {secretName: theirs}": false,
	} {
		if got := serviceplan.AcceptedLoss(postgres(t, spec)); (got != "") != want {
			t.Errorf("{%s}: got %q, want a loss: %t", spec, got, want)
		}
	}

	pending := postgres(t, "acceptDataLoss: 'Cluster/old:Cluster/main'")
	pending.Status.Applied = &servicesv1.Applied{
		Ref:     "Cluster/old",
		Objects: []servicesv1.ObjectReference{{Kind: "Cluster", Name: "old"}},
	}
	if got := serviceplan.AcceptedLoss(pending); got != "" {
		t.Errorf("got the loss %q, although the consumers still use the old datastore", got)
	}
}

func TestCompute_DeletionOfAMarkedService(t *testing.T) {
	for keepData, want := range map[string]string{"": "delete main", "false": "delete main", "true": "keep main"} {
		s := postgres(t, "deletionProtection: true, managed: {consumersOnly: true}")
		s.Annotations = map[string]string{"argocd.argoproj.io/tracking-id": "farm", "zaentrum.io/keep-data": keepData}
		plan := serviceplan.Compute(s, nil, nil)
		if describe(plan) != want || plan.Protected != (keepData != "true") || s.Annotations["zaentrum.io/keep-data"] != keepData {
			t.Errorf("keep-data %q: got %+v, want %s", keepData, plan, want)
		}
	}
}

func TestCompute_HandOverKeepsThePolicy(t *testing.T) {
	current := postgres(t, "deletionPolicy: Retain, managed: {consumersOnly: true}")
	for _, to := range []string{"", "mode: adopt, adopt: {name: main}"} {
		for _, e := range serviceplan.Compute(current, postgres(t, to), nil).Effects {
			if e.Widens {
				t.Errorf("to %q: %s", to, e.Message)
			}
		}
	}
}

func TestCompute_HandOverNamesThePolicy(t *testing.T) {
	for spec, want := range map[string]bool{"deletionPolicy: Retain": false, "deletionPolicy: Retain, managed: {consumersOnly: true}": true} {
		step := serviceplan.Compute(postgres(t, spec), nil, nil).Steps[0]
		if step.Action != serviceplan.HandOver || strings.Contains(step.Detail, "NetworkPolicy") != want {
			t.Errorf("%s: got %+v", spec, step)
		}
	}
}

func TestCheck_ConsumersOnlyMustHaveAnEffect(t *testing.T) {
	const on, adopt, external = ", managed: {consumersOnly: true}", "mode: adopt, adopt: {name: theirs}", "mode: external, external: {secretName: theirs}"
	for _, test := range []struct {
		from, to, restricted string
		refused              bool
	}{
		{to: adopt + on},
		{to: external + on, refused: true},
		{from: adopt, to: adopt + on, refused: true},
		{from: adopt, to: adopt + on, restricted: "Cluster/theirs"},
		{from: "mode: managed" + on, to: external + on},
	} {
		current, desired := postgres(t, test.from), postgres(t, test.to)
		if current != nil {
			current.Status.Applied = &servicesv1.Applied{Restricted: test.restricted}
		}
		if err := serviceplan.Check(current, desired); (err != nil) != test.refused {
			t.Errorf("%+v: got %v", test, err)
		}
	}
	if warnings := serviceplan.Compute(nil, postgres(t, adopt+on), nil).Warnings; len(warnings) > 0 {
		t.Errorf("adopting with consumersOnly warns %q", warnings)
	}
}
