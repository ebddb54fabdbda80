package template

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/render/worker"
	"zaentrum.io/zae/internal/template"
	"zaentrum.io/zae/internal/test/clustertest"
	"zaentrum.io/zae/internal/test/workertest"
)

// kubeconfig returns a --kubeconfig argument for config, with zaentrum as the namespace.
func kubeconfig(t *testing.T, config *rest.Config) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "kubeconfig")
	check(t, clientcmd.WriteToFile(clientcmdapi.Config{
		Clusters: map[string]*clientcmdapi.Cluster{"c": {Server: config.Host, CertificateAuthorityData: config.CAData}},
		AuthInfos: map[string]*clientcmdapi.AuthInfo{
			"u": {ClientCertificateData: config.CertData, ClientKeyData: config.KeyData, Impersonate: config.Impersonate.UserName},
		},
		Contexts: map[string]*clientcmdapi.Context{"x": {Cluster: "c", AuthInfo: "u", Namespace: "zaentrum"}}, CurrentContext: "x",
	}, path))
	return " --kubeconfig " + path
}

// fakeController creates the input and its rendered objects, and marks the instances as Ready.
func fakeController(t *testing.T, c client.Client, input string) {
	t.Helper()
	objects, err := template.DecodeFile("input", []byte(input))
	check(t, err)
	snapshot, resources, err := load(objects, "zaentrum")
	check(t, err)
	r := template.Renderer{Workers: workertest.Pool(t, worker.Options{Limits: workertest.GenerousLimits()})}
	results, err := r.RenderTree(t.Context(), snapshot, resources, true)
	check(t, err)
	for _, o := range objects {
		check(t, c.Create(t.Context(), o.Unstructured()))
	}
	for _, result := range results {
		updateStatus(t, c, result.Instance.Name, func(i *templatesv1.TemplateInstance) {
			i.Status = templatesv1.TemplateInstanceStatus{Phase: templatesv1.PhaseReady, ObservedGeneration: 1, Applied: true, Objects: len(result.Objects)}
			for _, o := range result.Objects {
				u := o.Unstructured()
				u.SetLabels(map[string]string{templatesv1.LabelOwner: string(i.UID)})
				u.SetAnnotations(map[string]string{templatesv1.AnnotationOwner: i.Key(), template.AnnotationObject: o.QualifiedID().String()})
				template.RecordKeys(o, result.Random, result.Instance)
				check(t, c.Apply(t.Context(), client.ApplyConfigurationFromUnstructured(u), client.FieldOwner(template.FieldManager)))
				i.Status.Kinds = append(i.Status.Kinds, templatesv1.RenderedKind{APIVersion: u.GetAPIVersion(), Kind: u.GetKind()})
			}
		})
	}
}

func updateStatus(t *testing.T, c client.Client, name string, change func(*templatesv1.TemplateInstance)) {
	t.Helper()
	var i templatesv1.TemplateInstance
	check(t, c.Get(t.Context(), client.ObjectKey{Namespace: "zaentrum", Name: name}, &i))
	change(&i)
	check(t, c.Status().Update(t.Context(), &i))
}

func TestClusterCommands(t *testing.T) {
	config := clustertest.Config(t)
	c, err := newClient(config)
	check(t, err)
	k, original := kubeconfig(t, config), readExample(t, "templates.yaml")
	run(t, "", "list"+k).expect(t, 0, "no template instances in namespace zaentrum", "no other namespace")
	fakeController(t, c, "{apiVersion: v1, kind: Namespace, metadata: {name: zaentrum}}\n---\n"+original+tenantNamespaces(24, 1))
	updateStatus(t, c, "tenant-t23", func(i *templatesv1.TemplateInstance) {
		i.Status.Phase, i.Status.Message = templatesv1.PhaseFailed, "broken\x1b[2J"
	})

	t.Run("diff", func(t *testing.T) {
		diff := func(pairs ...string) outcome {
			return run(t, strings.NewReplacer(pairs...).Replace(original), "diff -f -"+k)
		}
		diff().expect(t, 0, "0 of 25 instances would change", "0 add, 0 update, 0 delete, 0 orphan, 72 keep")
		diff("small: 10", "small: 20").expect(t, 0, "Plan for 24 instances of tenant (tenant-t00, tenant-t01 and 22 more)",
			"update ResourceQuota/tenant in 23 namespaces hard.pods 10 → 20", "ResourceQuota/ns-23/tenant hard.pods (masked) → 20", "24 of 25")
		diff("small: 10", "small: 20", "  outputs:", "  ignoreFields: [spec.hard]\n  outputs:").expect(t, 0, "0 of 25")
		diff("small: 10", "small: 20", "  outputs:", "  sync: once\n  outputs:").expect(t, 0, "0 of 25")
		diff(`"small" .metadata`, `"large" .metadata`).expect(t, 0, "25 of 25", "48 update")
		diff("name: view", "name: edit").expect(t, 0, "replace RoleBinding/tenant-viewers in 23 namespaces roleRef.name view → edit", "0 add, 0 update, 24 replace, 0 delete")
		diff("tenant-viewers", "renamed").expect(t, 0, "24 add, 0 update, 24 delete")
		diff("io/tenant", "io/typo").expect(t, 0, "would wait until you run zae template approve", "72 delete")
		diff("io/tenant", "io/typo").expect(t, 0, "ResourceQuota/tenant in 24 namespaces waits (Held)",
			"delete RoleBinding/tenant-viewers in 24 namespaces Not checked")
		diff("small: 10", "tiny: 10").expect(t, 1, "would fail:", "23 instances would fail")
		diff("kind: Namespace", "kind: secret").expect(t, 1, "must be spelled Secret")
		child := strings.Replace(strings.Split(original, "\n---\n")[1], "small: 10", "small: 20", 1)
		run(t, child, "diff -o json -f -"+k).expect(t, 0, `"checked": 24, "changed": 24`, "spec.hard.pods")
		run(t, child, "diff --all -f -"+k).expect(t, 0, "Plan for zaentrum/tenant-t22 update ResourceQuota/ns-22/tenant hard.pods 10 → 20")
		run(t, strings.Replace(child, "name: tenant", "name: tennant", 1), "diff -f -"+k).expect(t, 0, "did you mean zaentrum/tenant?")
	})
	t.Run("list and status", func(t *testing.T) {
		run(t, "", "list"+k).expect(t, 0, "MESSAGE tenant-t23 tenant tenants Failed 2 broken[2J tenant-t00")
		run(t, "", "list -A -n other -o json"+k).expect(t, 0, `"parent": "zaentrum/tenants"`)
		run(t, "", "status tenants"+k).expect(t, 0, "is Ready; 1 of 24 child instances failed", "MESSAGE tenant-t23 tenant Failed", "21 more")
		run(t, "", "status zaentrum/tenants --all"+k).expect(t, 0, "tenant-t22")
		run(t, "", "status missing"+k).expect(t, 3, "not found")
		run(t, "", "list -n default"+k).expect(t, 0, "namespace zaentrum has template instances", "zae template list -n zaentrum")
		run(t, "", "status tenants -n default"+k).expect(t, 3, "it is in namespace zaentrum").followHint(t, "").expect(t, 0, "is Ready")
		run(t, "", "status tenatns"+k).expect(t, 3, "did you mean tenants?").followHint(t, "").expect(t, 0, "is Ready")
		updateStatus(t, c, "tenant-t23", func(i *templatesv1.TemplateInstance) {
			i.Status.FailedObjects, i.Status.Failures = 3, []templatesv1.ObjectFailure{{Object: "A/a", Reason: "ApplyFailed", Message: "A/a: refused"}}
		})
		run(t, "", "status tenant-t23"+k).expect(t, 0, "Failed objects A/a: refused … and 2 more")
		updateStatus(t, c, "tenant-t00", func(i *templatesv1.TemplateInstance) {
			i.Status.AppliedObjects = []string{"ResourceQuota/ns-0/tenant"}
			i.Status.AppliedObjectsOmitted = 1
			i.Status.Outputs = map[string]map[string]string{"podsUsed": {"ns-0/tenant": "3"}}
			i.Status.Plan = &templatesv1.Plan{Create: 3, Changes: []templatesv1.Change{{Action: templatesv1.ActionCreate, Kind: "Namespace", Name: "a"}}}
		})
		run(t, "", "status tenant-t00"+k).expect(t, 0, "Objects ResourceQuota/ns-0/tenant … and 1 more", "podsUsed ns-0/tenant 3", "add Namespace/a … and 2 more plan: 3 add")
		updateStatus(t, c, "tenant-t00", func(i *templatesv1.TemplateInstance) { i.Status.ObservedGeneration = 0 })
		run(t, "", "status tenant-t00"+k).expect(t, 0, "Pending")
	})
	t.Run("diff lists data", func(t *testing.T) {
		const homes = `{apiVersion: templates.zaentrum.io/v1alpha1, kind: Template, metadata: {name: homes, namespace: zaentrum}, spec: {gotemplate: %q}}
---
{apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, metadata: {name: homes, namespace: zaentrum}, spec: {templateRef: {name: homes}}}`
		const namespace = "---\n{apiVersion: v1, kind: Namespace, metadata: {name: %s}}\n"
		fakeController(t, c, fmt.Sprintf(homes, fmt.Sprintf(namespace+namespace, "created", "adopted")))
		adopted := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": "Namespace", "metadata": map[string]any{"name": "adopted"}}}
		check(t, c.Patch(t.Context(), adopted, client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"annotations":{"`+templatesv1.AnnotationAdopted+`":"true"}}}`))))
		run(t, fmt.Sprintf(homes, "# nothing"), "diff -f -"+k).
			expect(t, 0, "Plan for zaentrum/homes delete Namespace/created", "orphan Namespace/adopted", "Data at risk deletes Namespace/created Not checked", "1 of 1")
		small := strings.ReplaceAll(homes, "homes", "small")
		fakeController(t, c, fmt.Sprintf(small, fmt.Sprintf(namespace+namespace, "sun", "wind")))
		run(t, fmt.Sprintf(small, "# nothing"), "diff -f -"+k).expect(t, 0, "Namespace/sun waits (DataHeld)", "the deletion of data would wait")
	})
	t.Run("diff does not list data that is handed over", func(t *testing.T) {
		const document = "---\n{apiVersion: templates.zaentrum.io/v1alpha1, kind: %s, metadata: {name: %s, namespace: zaentrum}, spec: %s}\n"
		lab := func(name string, pvcs ...string) string {
			return fmt.Sprintf(document, "TemplateInstance", name, "{templateRef: {name: lab}, parameters: [{name: pvcs, value: ["+strings.Join(pvcs, ", ")+"]}]}")
		}
		labs := func(children ...string) string {
			return fmt.Sprintf(document, "Template", "labs", fmt.Sprintf("{gotemplate: %q}", strings.Join(children, "")))
		}
		fakeController(t, c, labs(lab("red", "r1", "r2"), lab("green", "g1", "g2"))+
			fmt.Sprintf(document, "TemplateInstance", "labs", "{templateRef: {name: labs}}")+
			fmt.Sprintf(document, "Template", "lab", `{parameters: [{name: pvcs}], gotemplate: "{{ range .parameters.pvcs }}\n---\n`+
				`{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: {{ . }} }, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}\n{{ end }}"}`))
		const pvc = "PersistentVolumeClaim/zaentrum/"
		edit := labs(lab("red", "r1"), lab("blue", "r2", "g1"))
		run(t, edit, "diff -f -"+k).expect(t, 0, "orphan "+pvc+"g1", "orphan "+pvc+"r2",
			"update "+pvc+"r2", "update "+pvc+"g1", "Data at risk deletes "+pvc+"g2 Checked", "4 of 4", "1 add, 3 update, 2 delete, 2 orphan")
		run(t, edit, "diff -f -"+k).expect(t, 0, "green waits (GracePeriod)", "g2 waits (AwaitsParent)")

		other, err := template.DecodeFile("input", []byte(lab("other", "g2")))
		check(t, err)
		check(t, c.Create(t.Context(), other[0].Unstructured()))
		updateStatus(t, c, "other", func(i *templatesv1.TemplateInstance) {
			i.Status.Failures = []templatesv1.ObjectFailure{{Object: pvc + "g2", Reason: "OwnershipConflict", Message: "already exists"}}
		})
		run(t, edit, "diff -f -"+k).expect(t, 0, "orphan "+pvc+"g2", "1 delete, 3 orphan")
	})
	t.Run("diff plans fields and immutable changes", func(t *testing.T) {
		const input = `{apiVersion: templates.zaentrum.io/v1alpha1, kind: Template, metadata: {name: extras, namespace: zaentrum}, spec: {gotemplate: %q}}
---
{apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, metadata: {name: extras, namespace: zaentrum}, spec: {templateRef: {name: extras}}}`
		const pvc = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: a}, spec: {accessModes: [%s], resources: {requests: {storage: 1Gi}}}}\n---\n"
		const fields = "{apiVersion: v1, kind: Namespace, metadata: {name: ns-0, labels: {%s: x}, annotations: {templates.zaentrum.io/ownership: Fields}}}"
		diff := func(text string, args ...any) outcome {
			return run(t, fmt.Sprintf(input, fmt.Sprintf(text, args...)), "diff -f -"+k)
		}
		fakeController(t, c, fmt.Sprintf(input, fmt.Sprintf(pvc, "ReadWriteOnce")))
		diff(pvc, "ReadWriteMany").expect(t, 1, "would fail:", "spec.accessModes cannot be changed")
		diff(pvc+fields, "ReadWriteOnce", "added").expect(t, 0, "update Namespace/ns-0", "labels.added", "0 add, 1 update, 0 delete")
		diff(pvc+fields, "ReadWriteOnce", "example.zaentrum.io/tenant").expect(t, 1, "would fail:", "already has another value")

		marked := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": "Namespace", "metadata": map[string]any{"name": "ns-1"}}}
		check(t, c.Patch(t.Context(), marked, client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"labels":{"`+template.FieldOwner("zaentrum/extras").Key()+`":"true"}}}`))))
		updateStatus(t, c, "extras", func(i *templatesv1.TemplateInstance) {
			i.Status.Kinds = append(i.Status.Kinds, templatesv1.RenderedKind{APIVersion: "v1", Kind: "Namespace", Partial: true})
		})
		diff(pvc, "ReadWriteOnce").expect(t, 0, "release Namespace/ns-1", "0 delete")
	})
	t.Run("diff masks secrets", func(t *testing.T) { checkDiffMasksSecrets(t, c, k) })
	t.Run("a wait names its cause", func(t *testing.T) { checkWaitsAreExplained(t, c, config) })
	fakeController(t, c, crews)
	t.Run("diff sends dry runs and finds conflicts", func(t *testing.T) { checkDryRuns(t, c, config) })
	t.Run("diff names a quota", func(t *testing.T) { checkDiffNamesQuota(t, c, k) })
	t.Run("status names superseded keys", func(t *testing.T) { checkSupersededKeys(t, c, config) })
	t.Run("status covers the children", func(t *testing.T) { checkFamilyStatus(t, c, k) })
	t.Run("approve", func(t *testing.T) {
		expectApproval := func(want string) {
			var i templatesv1.TemplateInstance
			check(t, c.Get(t.Context(), client.ObjectKey{Namespace: "zaentrum", Name: "tenants"}, &i))
			if got := i.Annotations[templatesv1.AnnotationApprovePrune]; got != want {
				t.Errorf("approval = %q, want %q", got, want)
			}
		}
		run(t, "", "approve tenants -y"+k).expect(t, 1, "no deletions that need approval")
		updateStatus(t, c, "tenants", func(i *templatesv1.TemplateInstance) {
			i.Status.HeldPrune = &templatesv1.HeldPrune{Digest: "abc", Count: 24, Objects: []string{"Namespace/home", "first"}}
			i.Status.Kept = []templatesv1.KeptObjects{{Reason: "Held", Count: 24, Objects: []string{"first"}}}
			i.Status.HeldPrune.Data = &templatesv1.DataList{Count: 2, Objects: []string{"Namespace/home"}}
		})
		run(t, "", "status tenants"+k).expect(t, 0, "PruneHeld", "digest abc", "restore their sources", "zae template approve zaentrum/tenants --kubeconfig")
		run(t, "", "status tenants"+k).expect(t, 0, "Kept until it is approved (Held) first … and 23 more")
		run(t, "", "approve tenants"+k).expect(t, 2, "Data that would be deleted: Namespace/home … and 1 more delete first … and 22 more", "--yes")
		run(t, "", "approve tenants -y --digest old"+k).expect(t, 1, "do not match")
		run(t, "", "approve zaentrum/tenants -y -n other"+k).expect(t, 2, "omit --namespace")
		expectApproval("")
		run(t, "", "approve tenants -y --digest abc"+k).expect(t, 0, "24 objects", "on cluster "+config.Host+" (context x)")
		expectApproval("abc")

		updateStatus(t, c, "tenants", func(i *templatesv1.TemplateInstance) { i.Status.HeldPrune.Nested = 48 })
		run(t, "", "approve tenants -y"+k).expect(t, 0, "approved the deletion of 72 objects")
	})
	t.Run("forbidden", func(t *testing.T) {
		config.Impersonate.UserName = "reader"
		reader := kubeconfig(t, config)
		run(t, "", "list"+reader).expect(t, 5, "cannot list")
		fakeController(t, c, `{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: reader},
 roleRef: {kind: ClusterRole, name: cluster-admin}, subjects: [{kind: User, name: reader}]}`)
		for deadline := time.Now().Add(time.Minute); run(t, "", "list"+reader).exit != 0 && time.Now().Before(deadline); {
			time.Sleep(50 * time.Millisecond)
		}
		run(t, "", "status tenants"+reader).expect(t, 0, "tenant-t23", "only namespace zaentrum")
		if got := run(t, original, "diff -f -"+reader).expect(t, 5, `cannot list resource "namespaces"`); got.stdout != "" {
			t.Errorf("a forbidden read produced a plan:\n%s", got.stdout)
		}
	})
}

func TestList_ExitCodesWithFakeServer(t *testing.T) {
	t.Parallel()
	for exit, handler := range map[int]http.HandlerFunc{
		3: func(w http.ResponseWriter, r *http.Request) {
			if strings.HasPrefix(r.URL.Path, "/apis/") {
				http.NotFound(w, r)
				return
			}
			_, _ = io.WriteString(w, "{}") // no API groups
		},
		4: func(http.ResponseWriter, *http.Request) {},
		5: func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusUnauthorized) },
	} {
		server := httptest.NewServer(handler)
		t.Cleanup(server.Close)
		host := server.URL
		if exit == 4 {
			host = strings.Replace(host, "http:", "https:", 1) // the handshake fails
		}
		run(t, "", "list"+kubeconfig(t, &rest.Config{Host: host})).expect(t, exit)
	}
}

func TestCRDs_RejectInvalidSpecs(t *testing.T) {
	c, err := newClient(clustertest.Config(t))
	check(t, err)
	for spec, want := range map[string]string{
		"Template, spec: {}":                           "exactly one of gotemplate and helm",
		"Template, spec: {gotemplate: x, sync: never}": "Unsupported value",
		"Template, spec: {gotemplate: x, outputs: [{name: a, apiVersion: v1, kind: Secret, jsonPath: .data}]}": "cannot read Secrets",
		"TemplateInstance, spec: {templateRef: {name: a}, parameters: [{name: a, valueFrom: {}}]}":             "at least 1",
	} {
		set, err := template.DecodeFile("input", []byte("{apiVersion: templates.zaentrum.io/v1alpha1, metadata: {name: a, namespace: default}, kind: "+spec+"}"))
		check(t, err)
		if err := c.Create(t.Context(), set[0].Unstructured(), client.DryRunAll); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", spec, err, want)
		}
	}
}

func TestOfflineScope_MatchesDiscovery(t *testing.T) {
	lists, err := discovery.NewDiscoveryClientForConfigOrDie(clustertest.Config(t)).ServerPreferredResources()
	check(t, err)
	snapshot, err := template.NewSnapshot(nil, "")
	check(t, err)
	for _, list := range lists {
		for _, r := range list.APIResources {
			gvk := schema.FromAPIVersionAndKind(list.GroupVersion, r.Kind)
			if got, _ := snapshot.Namespaced(gvk); got != r.Namespaced && slices.Contains(r.Verbs, "list") {
				t.Errorf("%s: namespaced = %t offline", gvk, got)
			}
		}
	}
}
