package portal_test

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/yaml"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	apiclient "zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/service/serviceplan"
	"zaentrum.io/zae/internal/test/upstreamtest"
)

const mainPath = apitype.PathServices + "/postgres/main"

var mainRef = servicesv1.Ref{Kind: servicesv1.KindPostgres, Name: "main"}

// grant applies an optional manifest from deploy to portal-api's user, and waits until the paths can be read.
func (b *fixture) grant(file string, paths ...string) {
	b.t.Helper()
	raw, err := os.ReadFile("../../deploy/" + file)
	b.must(err)
	for document := range strings.SplitSeq(string(raw), "\n---\n") {
		u := &unstructured.Unstructured{}
		b.must(yaml.Unmarshal([]byte(document), u))
		u.SetNamespace(b.namespace)
		u.SetName(u.GetName() + "-" + b.namespace) // parallel tests must not share a ClusterRole
		if ref, isBinding := u.Object["roleRef"].(map[string]any); isBinding {
			ref["name"] = fmt.Sprint(ref["name"], "-", b.namespace)
			u.Object["subjects"] = []any{map[string]any{"kind": rbacv1.UserKind, "name": limitedUser}}
		}
		b.must(b.cluster.Create(b.t.Context(), u))
		b.t.Cleanup(func() { b.must(b.cluster.Delete(context.WithoutCancel(b.t.Context()), u)) })
	}
	for _, path := range paths {
		b.eventually(file+" takes effect", func() error {
			if r := b.do("GET", path, nil); r.status != http.StatusOK {
				return fmt.Errorf("%s", r)
			}
			return nil
		})
	}
}

var capabilitiesOnce sync.Once

// newServicesFixture returns a fixture with the services Role and two Capabilities. No controller runs. Capabilities are
// cluster-scoped, so a test that changes one must not be parallel, and must call resetCapabilities when it ends.
func newServicesFixture(t *testing.T) *fixture {
	t.Helper()
	b := newFixture(t)
	b.grant("api-services.yaml", apitype.PathServices, apitype.PathCapabilities)
	capabilitiesOnce.Do(b.resetCapabilities)
	return b
}

func (b *fixture) resetCapabilities() {
	b.t.Helper()
	b.setCapability("cert-manager", servicesv1.ProvenanceAdopted, 0)
	b.setCapability("cloudnative-pg", servicesv1.ProvenanceAbsent, 0, "cert-manager")
}

func (b *fixture) setCapability(name, provenance string, consumers int32, prerequisites ...string) {
	b.t.Helper()
	c := &servicesv1.Capability{Name: name}
	b.must(client.IgnoreNotFound(b.cluster.Delete(b.t.Context(), c)))
	b.must(b.cluster.Create(b.t.Context(), c))
	c.Status = servicesv1.CapabilityStatus{
		Name: name, Provenance: provenance, Consumers: consumers,
		Prerequisites: prerequisites, Claimable: provenance == servicesv1.ProvenanceAdopted,
	}
	b.must(b.cluster.Status().Update(b.t.Context(), c))
}

func (b *fixture) postgres() *servicesv1.PostgresCluster {
	b.t.Helper()
	p := &servicesv1.PostgresCluster{}
	b.must(b.cluster.Get(b.t.Context(), client.ObjectKey{Namespace: b.namespace, Name: "main"}, p))
	return p
}

func (b *fixture) changeService(method, path string, body any, status int) (out apitype.ServiceChange) {
	b.t.Helper()
	b.expect(method, path, body, status, &out)
	return out
}

func (b *fixture) expectSteps(plan serviceplan.Plan, want ...string) {
	b.t.Helper()
	var got []string
	for _, s := range plan.Steps {
		if s.Kind == serviceplan.KindCapability {
			s.Kind = s.Name
		}
		got = append(got, string(s.Action)+" "+s.Kind)
	}
	if diff := cmp.Diff(want, got); diff != "" {
		b.t.Error(diff)
	}
}

func TestServices_MigrationNeedsConfirmation(t *testing.T) {
	b := newServicesFixture(t)
	defer b.resetCapabilities()
	const create, migrate = `{"kind":"postgres","name":"main"}`, `{"spec":{"mode":"external","external":{"secretName":"prod"}}}`
	b.expectSteps(b.changeService("POST", apitype.PathServices+"?dryRun=true", create, 200).Plan, "adopt cert-manager", "install cloudnative-pg", "create Cluster")
	b.expectProblem(b.do("GET", mainPath, nil), 404, "not-found")
	b.changeService("POST", apitype.PathServices, create, 202)
	b.expectProblem(b.do("POST", apitype.PathServices, create), 409, "name-taken")

	b.setCapability("cloudnative-pg", servicesv1.ProvenanceOwned, 1, "cert-manager")
	stale := b.changeService("PATCH", mainPath+"?dryRun=true", migrate, 200)
	b.expectSteps(stale.Plan, "use Secret", "delete Cluster", "uninstall cloudnative-pg", "keep cert-manager")
	b.expectProblem(b.do("PATCH", mainPath, migrate), 409, "plan-blocked")
	b.expectProblem(b.do("DELETE", mainPath, nil), 409, "plan-blocked")
	b.expectProblem(b.do("DELETE", mainPath+"?confirm="+stale.Confirm, nil), 409, "conflict")
	b.changeService("PATCH", mainPath, `{"spec":{"managed":{"instances":3}}}`, 202)
	b.expectProblem(b.do("PATCH", mainPath+"?confirm="+stale.Confirm, migrate), 409, "conflict")
	if mode := b.postgres().Spec.Mode; mode != servicesv1.ModeManaged {
		t.Fatalf("an unconfirmed migration changed the mode to %s", mode)
	}

	// A status update during the write neither fails it nor makes the new generation look Ready.
	confirm := b.changeService("PATCH", mainPath+"?dryRun=true", migrate, 200).Confirm
	p := b.postgres()
	p.Status = servicesv1.ServiceStatus{Phase: servicesv1.PhaseReady, ObservedGeneration: p.Generation}
	p.Status.Applied = &servicesv1.Applied{Mode: servicesv1.ModeManaged, Ref: "Cluster/main"}
	updateStatus := sync.OnceValue(func() error { return b.cluster.Status().Update(t.Context(), p) })
	b.transport.intercept(func(r *http.Request) *http.Response {
		if r.Method == http.MethodPatch && !r.URL.Query().Has("dryRun") {
			_ = updateStatus() // checked below
		}
		return nil
	})
	b.changeService("PATCH", mainPath+"?confirm="+confirm, migrate, 202)
	b.must(updateStatus())
	var got apitype.Service
	if b.expect("GET", mainPath, nil, 200, &got); got.Spec.Mode != servicesv1.ModeExternal || got.Status.Phase != servicesv1.PhaseProgressing {
		t.Errorf("got %+v", got)
	}
	if got.Spec.AcceptDataLoss != "Cluster/main:Secret/prod" {
		t.Errorf("after the confirmation, acceptDataLoss is %q", got.Spec.AcceptDataLoss)
	}

	var log apitype.Audit
	b.expect("GET", apitype.PathAudit, nil, 200, &log)
	want := apitype.AuditChanges{Resource: "services/postgres/main", DeletesData: true, Changed: []string{"external.secretName", "mode"}}
	if e := log.Entries[0]; e.Addon != "" || e.Outcome != "done" || log.Entries[1].Outcome != "dry-run" || !cmp.Equal(e.AuditChanges, want) {
		t.Errorf("audit log: %+v", log.Entries[:2])
	}
	for i, want := range []string{
		"changed: external.secretName, mode; deletes data",
		"would change: external.secretName, mode; would delete data", // the dry run
		"would change: external.secretName, mode; would delete data", // the refusal
	} {
		if e := log.Entries[i]; e.Summary != want {
			t.Errorf("the %s entry has the summary %q, want %q", e.Outcome, e.Summary, want)
		}
	}
	if !log.Entries[1].Superseded || log.Entries[2].Superseded {
		t.Errorf("want only the dry run to be superseded: %+v", log.Entries[1:3])
	}
}

func TestServices_DeletionProtection(t *testing.T) {
	t.Parallel()
	b := newServicesFixture(t)
	b.changeService("POST", apitype.PathServices, `{"kind":"postgres","name":"main","spec":{"deletionProtection":true}}`, 202)
	for method, body := range map[string]any{"DELETE": nil, "PATCH": `{"spec":{"managed":{"name":"other"}}}`} {
		planned := b.changeService(method, mainPath+"?dryRun=true", body, 200)
		if !planned.Plan.Protected {
			t.Errorf("%s: got %+v, want a protected plan", method, planned.Plan)
		}
		b.expectProblem(b.do(method, mainPath+"?confirm="+planned.Confirm, body), 409, "plan-blocked")
	}

	// After kubectl delete, the controller holds the deletion. The API accepts only the changes that resolve it.
	p := b.postgres()
	p.Finalizers = []string{servicesv1.Finalizer}
	b.must(b.cluster.Update(t.Context(), p))
	p.Status.Applied = &servicesv1.Applied{Objects: []servicesv1.ObjectReference{{Kind: serviceplan.KindCluster, Name: "main"}}}
	b.must(b.cluster.Status().Update(t.Context(), p))
	b.must(b.cluster.Delete(t.Context(), p))
	const unprotect = `{"spec":{"deletionProtection":false}}`
	b.expectProblem(b.do("PATCH", mainPath, `{"spec":{"managed":{"instances":3}}}`), 409, "being-deleted")
	b.expectProblem(b.do("PATCH", mainPath, unprotect), 409, "plan-blocked") // not confirmed
	b.changeService("PATCH", mainPath+"?confirm="+b.changeService("PATCH", mainPath+"?dryRun=true", unprotect, 200).Confirm, unprotect, 202)
	if b.postgres().Spec.DeletionProtection {
		t.Error("deletion protection is still on")
	}
}

func TestServices_SkipVerifyAppliesToOneMigration(t *testing.T) {
	t.Parallel()
	b := newServicesFixture(t)
	b.changeService("POST", apitype.PathServices, `{"kind":"postgres","name":"main","spec":{"mode":"external","external":{"secretName":"a"}}}`, 202)
	for _, step := range []struct {
		spec string
		want bool
	}{
		{`{"external":{"secretName":"b"},"skipVerify":true}`, true},
		{`{"deletionPolicy":"Retain"}`, true},
		{`{"mode":"managed"}`, false},
	} {
		b.changeService("PATCH", mainPath, `{"spec":`+step.spec+`}`, 202)
		if got := b.postgres().Spec.SkipVerify; got != step.want {
			t.Errorf("after %s: skipVerify is %t", step.spec, got)
		}
	}
}

func TestServices_EveryKindThroughTheClient(t *testing.T) {
	t.Parallel()
	b := newServicesFixture(t)
	instance, err := apiclient.ParseInstance(b.url)
	b.must(err)
	c := apiclient.New(apiclient.Options{Instance: instance, Bearer: func(context.Context) (string, error) { return b.token, nil }})
	defer c.Close()
	main := map[string]any{"name": "main"}
	specs := map[servicesv1.Kind]map[string]any{servicesv1.KindGateway: {"postgresRef": main}, servicesv1.KindChatUI: {"gatewayRef": main}}
	for _, kind := range servicesv1.Kinds() {
		ref := servicesv1.Ref{Kind: kind, Name: "main"}
		created, err := c.CreateService(t.Context(), ref, specs[kind], apiclient.WriteOptions{})
		b.must(err)
		if warnings := created.Doc.Plan.Warnings; len(warnings) != len(specs[kind]) {
			t.Errorf("%s: want one warning per missing reference, got %q", ref, warnings)
		}
		_, err = c.PatchService(t.Context(), ref, map[string]any{"deletionPolicy": "Retain"}, apiclient.WriteOptions{})
		b.must(err)
		list, err := c.Services(t.Context())
		b.must(err)
		if all := list.Doc.Services; len(all) != 1 || all[0].ID() != ref.String() || all[0].Spec.DeletionPolicy != servicesv1.DeletionRetain {
			t.Fatalf("%s: got %+v", ref, all)
		}
		_, err = c.DeleteService(t.Context(), ref, apiclient.WriteOptions{}) // retained data needs no confirmation
		b.must(err)
	}
}

func TestServices_PlanNamesTheConsumersOfASharedDatabase(t *testing.T) {
	t.Parallel()
	b := newServicesFixture(t)
	b.changeService("POST", apitype.PathServices, `{"kind":"postgres","name":"main"}`, 202)
	database := b.postgres()
	database.Status.UsedBy = []string{"addon/miniflux", "gateway/llm"}
	b.must(b.cluster.Status().Update(t.Context(), database))
	created := b.changeService("POST", apitype.PathServices, `{"kind":"gateway","name":"llm","spec":{"postgresRef":{"name":"main"}}}`, 202)
	if got := strings.Join(created.Plan.Warnings, "\n"); !strings.HasPrefix(got, "service postgres/main is also used by addon/miniflux: ") {
		t.Errorf("the creation warns %q", got)
	}
	updated := b.changeService("PATCH", apitype.PathServices+"/gateway/llm?dryRun=true", `{"spec":{"deletionPolicy":"Retain"}}`, 200)
	if got := updated.Plan.Warnings; len(got) > 0 {
		t.Errorf("an update that keeps the database warns %q", got)
	}
}

func TestServices_BoundServiceIsNotDeleted(t *testing.T) {
	t.Parallel()
	b := newServicesFixture(t)
	b.changeService("POST", apitype.PathServices, `{"kind":"postgres","name":"main"}`, 202)
	refs := map[string]apitype.SecretRef{"database.url": {Name: mainRef.BindingSecretName("example"), Key: servicesv1.KeyURI}}
	b.expect("POST", apitype.PathAddonCharts, apitype.CreateRequest{Chart: exampleRef + ":1.2.0", SecretRefs: refs}, 202, new(apitype.WriteAnswer))
	plan := b.changeService("DELETE", mainPath+"?dryRun=true", nil, 200)
	if !slices.Equal(plan.Plan.BlockedBy, []string{"addon/example"}) {
		t.Errorf("blocked by %v", plan.Plan.BlockedBy)
	}
	b.expectProblem(b.do("DELETE", mainPath+"?confirm="+plan.Confirm, nil), 409, "plan-blocked")
	b.expect("PATCH", chartPath("example"), `{"clearSecrets":["database.url"]}`, 202, new(apitype.WriteAnswer))
	b.changeService("DELETE", mainPath+"?confirm="+plan.Confirm, nil, 200)
	b.expectProblem(b.do("GET", mainPath, nil), 404, "not-found")
}

func TestServices_NameOfAnotherDatastore(t *testing.T) {
	b := newServicesFixture(t)
	upstreamtest.InstallCRDs(t, server.env.Config, "cloudnative-pg")
	retained := &unstructured.Unstructured{}
	b.must(yaml.Unmarshal([]byte("{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: main}, spec: {instances: 1}}"), retained))
	retained.SetNamespace(b.namespace)
	b.must(b.cluster.Create(t.Context(), retained))

	b.expectProblem(b.do("POST", apitype.PathServices, `{"kind":"postgres","name":"main","spec":{}}`), 409, "name-taken")
	b.changeService("POST", apitype.PathServices, `{"kind":"postgres","name":"main","spec":{"mode":"adopt","adopt":{"name":"main"}}}`, 202)
}

// The fixture fails any response that contains the canary.
func TestServices_InvalidSpec(t *testing.T) {
	t.Parallel()
	b := newServicesFixture(t)
	existing := &servicesv1.PostgresCluster{Namespace: b.namespace, Name: "main"}
	existing.Spec.Managed = &servicesv1.Managed{Overrides: &runtime.RawExtension{Raw: []byte(`{"note":"` + canary + `"}`)}}
	b.must(b.cluster.Create(t.Context(), existing))
	for spec, want := range map[string]string{
		`{"mode":"external"}`:                                  "mode external requires external.secretName",
		`{"mode":"c4nary"}`:                                    `spec.mode: supported values: "managed"`,
		`{"type":"standalone"}`:                                "spec.type is not a field of PostgresCluster",
		`{"managed":{"storage":"c4nary"}}`:                     "must be a size such as",
		`{"managed":{"instances":0}}`:                          "greater than or equal to 1",
		`{"external":{"secretName":"postgres://a: c4nary@b"}}`: "spec.external.secretName: should match",
		`{"managed":{"overrides":{"imageName":"other"}}}`:      "managed.overrides cannot be changed",
	} {
		for _, r := range []reply{
			b.do("POST", apitype.PathServices, `{"kind":"postgres","name":"new","spec":`+spec+`}`), b.do("PATCH", mainPath, `{"spec":`+spec+`}`),
		} {
			if r.status/100 != 4 || !strings.Contains(strings.ReplaceAll(string(r.body), `\"`, `"`), want) {
				t.Errorf("%s: got %s, want %s", spec, r, want)
			}
		}
	}
	b.expectProblem(b.do("PATCH", mainPath, `{"spec":{"managed":null}}`), 400, "invalid")
	b.expectProblem(b.do("DELETE", mainPath+"?dryRun=yes", nil), 400, "malformed")
	b.expectProblem(b.do("GET", apitype.PathServices+"/mysql/main", nil), 400, "invalid")
	b.changeService("PATCH", mainPath, `{"spec":{"managed":{"storage":"2Gi"}}}`, 202)
	if p := b.postgres(); p.Generation != 2 || p.Spec.Managed.Overrides == nil {
		t.Errorf("generation %d, managed %+v", p.Generation, p.Spec.Managed)
	}
}

func TestCapabilities_Claim(t *testing.T) {
	b := newServicesFixture(t)
	defer b.resetCapabilities()
	const path = apitype.PathCapabilities + "/cert-manager"
	for _, status := range []int{http.StatusOK, http.StatusAccepted} {
		var claim apitype.CapabilityClaim
		dryRun := status == http.StatusOK
		b.expect("POST", fmt.Sprint(path, "/claim?dryRun=", dryRun), nil, status, &claim)
		b.expectSteps(claim.Plan, "claim cert-manager", "uninstall cert-manager")
		var c servicesv1.Capability
		b.must(b.cluster.Get(t.Context(), client.ObjectKey{Name: "cert-manager"}, &c))
		if got := c.Annotations[servicesv1.AnnotationClaim]; got != claim.Request || (got == "") != dryRun {
			t.Errorf("dry run %t: annotation %q, request %q", dryRun, got, claim.Request)
		}
	}
	var handOver apitype.CapabilityClaim
	b.expect("POST", path+"/hand-over?dryRun=true", nil, http.StatusOK, &handOver)
	b.expectSteps(handOver.Plan)
	owned := &servicesv1.Capability{}
	b.must(b.cluster.Get(t.Context(), client.ObjectKey{Name: "cert-manager"}, owned))
	owned.Status.Provenance = servicesv1.ProvenanceOwned
	b.must(b.cluster.Status().Update(t.Context(), owned))
	b.expect("POST", path+"/hand-over", nil, http.StatusAccepted, &handOver)
	b.expectSteps(handOver.Plan, "hand-over cert-manager")
	b.must(b.cluster.Get(t.Context(), client.ObjectKeyFromObject(owned), owned))
	if got := owned.Annotations[servicesv1.AnnotationHandOver]; got == "" || got != handOver.Request {
		t.Errorf("annotation %q, request %q", got, handOver.Request)
	}
	b.expect("GET", path, nil, 200, new(servicesv1.CapabilityStatus))
	b.expectProblem(b.do("POST", apitype.PathCapabilities+"/cloudnative-pg/claim", nil), 409, "plan-blocked")
	b.expectProblem(b.do("GET", apitype.PathCapabilities+"/other", nil), 404, "not-found")
}

func TestOptionalFeatures_AdminOnlyAndUnavailable(t *testing.T) {
	t.Parallel()
	needServer(t)
	user, err := server.env.AddUser(envtest.User{Name: "unbound"}, nil)
	if err != nil {
		t.Fatal(err)
	}
	withMapper := func(mapper meta.RESTMapper) *fixture {
		c, err := client.NewWithWatch(user.Config(), client.Options{Scheme: server.admin.Scheme(), Mapper: mapper})
		if err != nil {
			t.Fatal(err)
		}
		return newClusterlessFixture(t, func(o *portal.Options) { o.Client, o.Namespace = c, "default" })
	}
	for want, b := range map[string]*fixture{
		"not running in a cluster": newClusterlessFixture(t),
		"not allowed":              withMapper(server.mapper),
		"CRDs are not installed":   withMapper(meta.NewDefaultRESTMapper(nil)), // fakes discovery without the CRDs
	} {
		viewer := bearer(b.viewer())
		for route, body := range map[string]any{
			"GET services": nil, "POST services": `{"kind":"redis","name":"a"}`,
			"GET services/redis/a": nil, "PATCH services/redis/a": `{"spec":{"type":"replication"}}`, "DELETE services/redis/a": nil,
			"GET capabilities": nil, "GET capabilities/a": nil, "POST capabilities/a/claim": nil,
			"GET template-instances": nil, "GET template-instances/a": nil,
		} {
			method, path, _ := strings.Cut(route, " ")
			b.expectProblem(b.do(method, "/api/portal/"+path, body, viewer), 403, "forbidden")
			if p := b.expectProblem(b.do(method, "/api/portal/"+path, body), 503, "unavailable"); !strings.Contains(p.Detail, want) {
				t.Errorf("%s: got %q, want %q", route, p.Detail, want)
			}
		}
	}
}
