package template

import (
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/json"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/template"
	"zaentrum.io/zae/internal/test/wait"
)

// homes renders a Namespace with a volume, a policy, a binding and a key for each name, and another key outside it.
const homes = `{{ range .parameters.names }}{{ $home := print "$NS-" . }}
---
{apiVersion: v1, kind: Namespace, metadata: {name: {{ $home }} }}
---
{apiVersion: v1, kind: PersistentVolumeClaim, ` + pvcSpec + `,
  metadata: {name: files, namespace: {{ $home }}, annotations: {templates.zaentrum.io/deletion-policy: Delete}}}
---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny, namespace: {{ $home }} }, spec: {podSelector: {}}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: crew, namespace: {{ $home }} },
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}, subjects: [{kind: Group, name: {{ $.instance.name }} }]}
---
{apiVersion: v1, kind: Secret, metadata: {name: db, namespace: {{ $home }} }, stringData: {key: {{ randAlphaNum 32 | quote }} }}
---
{apiVersion: v1, kind: Secret, metadata: {name: {{ . }} }, stringData: {key: {{ randAlphaNum 32 | quote }} }}
{{ end }}`

// startHomes starts the parent x with a child of the Template homes for each tenant.
func (f *fixture) startHomes(tenants ...string) (stop func()) {
	f.useCrews(homes)
	f.template("x", childPerName)
	stop = f.start()
	f.applyHomes(tenants...)
	return stop
}

func (f *fixture) applyHomes(tenants ...string) {
	f.Helper()
	f.instance("x", literal(tenants...))
	for _, tenant := range tenants {
		f.await(tenant, "Ready")
		f.awaitAccess(tenant, tenant, true)
	}
	f.await("x", "Ready")
}

// awaitAccess waits until a group has access to the namespace $NS-name, or has none.
func (f *fixture) awaitAccess(group, name string, want bool) {
	f.Helper()
	wait.For(f, func() error { return wait.Equal("the access of "+group, f.allows(group, f.ns+"-"+name), want) })
}

// homeUIDs identifies the Namespaces, volumes and policies of the Template homes, none of which may be terminating.
func (f *fixture) homeUIDs(names ...string) (uids []any) {
	f.Helper()
	for _, name := range names {
		home := f.ns + "-" + name
		for i, kind := range []schema.GroupVersionKind{namespaceKind, pvcKind, modelPolicyKind} {
			object := home + []string{"", "/files", "/deny"}[i]
			f.checkIntact(kind, object)
			uids = append(uids, f.field(kind, object, "metadata", "uid"))
		}
	}
	return uids
}

func (f *fixture) homeKeys(names ...string) (keys []any) {
	for _, name := range names {
		keys = append(keys, f.field(secretKind, f.ns+"-"+name+"/db", "data", "key"), f.field(secretKind, name, "data", "key"))
	}
	return keys
}

// markAsArgoCD leaves the only mark of Argo CD's tracking by label, which is its field manager.
func (f *fixture) markAsArgoCD(instance string) {
	f.Helper()
	patch := client.RawPatch(types.MergePatchType, []byte(`{"metadata": {"labels": {"app.kubernetes.io/instance": "tenants"}}}`))
	f.must(f.admin.Patch(f.Context(), f.ref(instanceKind, instance), patch, client.FieldOwner("argocd-controller")))
}

// prune deletes root instances as a GitOps tool does, and waits for their teardown.
func (f *fixture) prune(roots ...string) {
	f.Helper()
	for _, root := range roots {
		f.markAsArgoCD(root)
		f.must(f.delete(instanceKind, root))
	}
	for _, root := range roots {
		f.awaitGone(instanceKind, root)
	}
}

type listedOrphans struct {
	Instance       string   `json:"instance"`
	Objects        []string `json:"objects"`
	DeleteCommands []string `json:"deleteCommands"`
}

func (f *fixture) listOrphans(kubeconfig string) []listedOrphans {
	var list struct {
		Orphaned []listedOrphans `json:"orphaned"`
	}
	f.must(json.Unmarshal([]byte(f.runCLI("", "list", "-o", "json", "--kubeconfig", kubeconfig)), &list))
	return list.Orphaned
}

type listedProtections struct {
	Namespace     string   `json:"namespace"`
	Objects       []string `json:"objects"`
	DeleteCommand string   `json:"deleteCommand"`
}

func (f *fixture) listProtections(kubeconfig string) []listedProtections {
	var list struct {
		Protections []listedProtections `json:"orphanedProtections"`
	}
	f.must(json.Unmarshal([]byte(f.runCLI("", "list", "-o", "json", "--kubeconfig", kubeconfig)), &list))
	return list.Protections
}

func (f *fixture) countKeptRecords() int {
	return len(matching(f.alive(schema.FromAPIVersionAndKind("apps/v1", "ControllerRevision")), "-kept-"))
}

func TestPrunedRoot_KeepsDataAndKeysUntilItIsRestored(t *testing.T) {
	f, _ := newDataFixture(t)
	kubeconfig := f.adminKubeconfig()
	tenants := []string{"a", "b", "c"}
	f.startHomes(tenants...)
	uids := f.homeUIDs(tenants...)
	keys := f.homeKeys(tenants...)
	f.apply(`{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: foreign, namespace: $NS-a},
  roleRef: {kind: ClusterRole, name: view}}`)
	f.apply("{apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: $NS-a}}")
	f.apply("{apiVersion: v1, kind: Pod, metadata: {name: foreign, namespace: $NS-a}, spec: {containers: [{name: a, image: a}]}}")

	f.prune("x")
	f.equal(f.homeUIDs(tenants...), uids)
	f.equal(f.homeKeys(tenants...), make([]any, len(keys)))
	for _, tenant := range tenants {
		f.equal(f.field(bindingKind, f.ns+"-"+tenant+"/crew", "metadata", "uid"), nil)
	}
	f.checkIntact(bindingKind, f.ns+"-a/foreign")
	f.checkIntact(schema.FromAPIVersionAndKind("v1", "Pod"), f.ns+"-a/foreign")

	listed := f.runCLI("", "list", "--kubeconfig", kubeconfig)
	f.equal(len(matching([]string{listed}, "deleted instance "+f.ns+"/x", "Namespace/"+f.ns+"-a", "PersistentVolumeClaim/"+f.ns+"-c/files")), 1)
	f.equal(f.listProtections(kubeconfig), "[]") // they are listed with the data

	t.Log("the revert adopts the data, and leaves nothing to list")
	f.applyHomes(tenants...)
	f.equal(f.homeUIDs(tenants...), uids)
	f.equal(f.homeKeys(tenants...), keys)
	f.equal(f.field(namespaceKind, f.ns+"-a", "metadata", "annotations", templatesv1.AnnotationAdopted), "true")
	f.equal(f.listOrphans(kubeconfig), "[]")

	t.Log("the listed commands delete only what is still orphaned")
	f.prune("x")
	f.applyHomes("a", "b")
	orphans := f.listOrphans(kubeconfig)[0]
	f.equal(orphans.Objects, fmt.Sprintf("[Namespace/%s-c NetworkPolicy/%[1]s-c/deny PersistentVolumeClaim/%[1]s-c/files]", f.ns))
	f.equal(len(orphans.DeleteCommands), 1)
	f.runSuggestion(orphans.DeleteCommands[0])
	f.equal(f.alive(namespaceKind), "[a b]")
	f.equal(f.homeUIDs("a", "b"), uids[:6])

	f.prune("x")
	for _, command := range f.listOrphans(kubeconfig)[0].DeleteCommands {
		f.runSuggestion(command)
	}
	f.equal([]any{f.alive(namespaceKind), f.alive(secretKind), f.listOrphans(kubeconfig)}, []any{"[]", []string{template.WithheldKeysSecret, certificateSecret}, "[]"})
}

func TestRevertedPrune_ListsWhatAnOffboardingOrphans(t *testing.T) {
	f, _ := newDataFixture(t)
	kubeconfig := f.adminKubeconfig()
	f.useCrews(strings.Replace(homes, ", annotations: {templates.zaentrum.io/deletion-policy: Delete}", "", 1))
	f.template("x", childPerName)
	f.start()
	tenants := []string{"a", "b", "c", "d", "e"}
	f.applyHomes(tenants...)
	f.prune("x")
	f.applyHomes(tenants...)
	f.equal(f.listOrphans(kubeconfig), "[]")

	for range 2 { // deleting the first tenant's data must not hide the second's
		leaving := tenants[0]
		tenants = tenants[1:]
		f.applyHomes(tenants...)
		f.awaitGone(instanceKind, leaving)

		orphans := f.listOrphans(kubeconfig)
		if len(orphans) != 1 {
			t.Fatalf("after %s has left, listed %v, want its data", leaving, orphans)
		}
		f.equal(orphans[0].Objects, fmt.Sprintf("[Namespace/%s NetworkPolicy/%[1]s/deny PersistentVolumeClaim/%[1]s/files]", f.ns+"-"+leaving))
		f.runSuggestion(orphans[0].DeleteCommands[0])
		f.equal(f.alive(namespaceKind), tenants)
		f.equal(f.listOrphans(kubeconfig), "[]")
	}
}

func TestRevertedPrune_DeletesTheRecordUnlessItListsAnything(t *testing.T) {
	const key = `{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {key: {{ randAlphaNum 32 | quote }} }}`
	for name, tt := range map[string]struct {
		text    string
		records int
	}{
		"the deletion leaves nothing":       {key, 0},
		"the deletion orphans adopted data": {pvcs, 1},
	} {
		t.Run(name, func(t *testing.T) {
			f, _ := newDataFixture(t)
			f.useCrews(tt.text)
			f.template("x", childPerName)
			f.start()
			f.instance("x", literal("a"))
			f.await("a", "Ready")
			f.prune("x")
			f.equal(f.countKeptRecords(), 1)

			f.instance("x", literal("a"))
			f.await("a", "Ready")
			f.must(f.delete(instanceKind, "x"))
			f.awaitGone(instanceKind, "x")
			f.equal(f.countKeptRecords(), tt.records)
			f.equal(len(f.listOrphans(f.adminKubeconfig())), tt.records)
		})
	}
}

func TestPrunedRoot_IsListedUntilNothingRemains(t *testing.T) {
	const protected = `
---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}}}
---
{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {key: {{ randAlphaNum 32 | quote }} }}`
	for name, tt := range map[string]struct {
		text  string
		kinds []string // that are listed before each command
	}{
		"its data is deleted by hand": {pvcs + protected, []string{"[NetworkPolicy Secret]", "[Secret]"}},
		"it has only a key":           {protected, []string{"[Secret]"}},
	} {
		t.Run(name, func(t *testing.T) {
			f, _ := newDataFixture(t)
			kubeconfig := f.adminKubeconfig()
			f.useCrews(tt.text)
			f.template("x", childPerName)
			f.start()
			f.instance("x", literal("a"))
			f.await("a", "Ready")
			f.prune("x")
			f.must(client.IgnoreNotFound(f.delete(pvcKind, "a")))

			for _, want := range tt.kinds {
				orphans := f.listOrphans(kubeconfig)
				if len(orphans) != 1 {
					t.Fatalf("listed %v, want %s", orphans, want)
				}
				var kinds []string
				for _, object := range orphans[0].Objects {
					kind, _, _ := strings.Cut(object, "/")
					kinds = append(kinds, kind)
				}
				f.equal(kinds, want)
				f.runSuggestion(orphans[0].DeleteCommands[0])
			}
			f.equal(f.countKeptRecords(), 0)
			f.equal([]any{f.alive(modelPolicyKind), f.alive(secretKind)}, []any{"[]", []string{template.WithheldKeysSecret, certificateSecret}})
		})
	}
}

// The commit removes the Templates too, while the controller is down and the departure of a tenant waits for approval.
func TestPrunedRoot_KeepsHeldData(t *testing.T) {
	f, _ := newDataFixture(t)
	f.useCrews(homes)
	f.template("x", childPerEntry)
	f.instance("x", literal("large.a.b.c", "small.d"))
	stop := f.start()
	for _, name := range []string{"large", "small", "x"} {
		f.await(name, "Ready")
	}
	names := []string{"a", "b", "c", "d"}
	uids := f.homeUIDs(names...)
	keys := f.homeKeys(names...)

	f.markAsArgoCD("x")
	f.instance("x", literal("small.d"))
	f.await("large", "after an approval")
	stop()
	f.must(f.delete(templateKind, "child"))
	f.must(f.delete(templateKind, "x"))
	f.must(f.delete(instanceKind, "x"))
	f.start()
	f.awaitGone(templateKind, "child")
	f.awaitGone(templateKind, "x")
	f.equal(f.homeUIDs(names...), uids)
	f.awaitAccess("small", "d", false)

	f.template("child", homes)
	f.template("x", childPerEntry)
	f.instance("x", literal("large.a.b.c", "small.d"))
	for _, name := range []string{"large", "small", "x"} {
		f.await(name, "Ready")
	}
	f.equal([]any{f.homeUIDs(names...), f.homeKeys(names...)}, []any{uids, keys})
	f.awaitAccess("large", "a", true)
}

// runSuggestion runs a kubectl delete command that names its kubeconfig. No controller would finish the deletions.
func (f *fixture) runSuggestion(command string) {
	f.Helper()
	command = strings.Replace(command, "kubectl delete ", "kubectl delete --wait=false ", 1)
	cmd := exec.CommandContext(f.Context(), "/bin/sh", "-c", command)
	cmd.Env = []string{"PATH=" + os.Getenv("KUBEBUILDER_ASSETS"), "HOME=" + f.TempDir(), "KUBECONFIG=" + os.DevNull}
	if output, err := cmd.CombinedOutput(); err != nil {
		f.Fatalf("%s: %v\n%s", command, err, output)
	}
}

func TestDeletedRoot_KeepsDataOnlyIfItIsMarked(t *testing.T) {
	f, _ := newDataFixture(t)
	f.template("child", namespaces+pvcs)
	f.start()
	const flux = "labels: {kustomize.toolkit.fluxcd.io/name: tenants}"
	for name, metadata := range map[string]string{
		"unmarked":  "",
		"flux":      flux,
		"annotated": fmt.Sprintf(`annotations: {%s: "true"}`, v1alpha1.AnnotationKeepData),
		"opted-out": fmt.Sprintf(`%s, annotations: {%s: "false"}`, flux, v1alpha1.AnnotationKeepData),
	} {
		f.apply(fmt.Sprintf(`{apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, metadata: {name: %s, %s},
  spec: {templateRef: {name: child}, parameters: [{name: names, value: [%[1]s]}]}}`, name, metadata))
		f.await(name, "Ready")
		f.must(f.delete(instanceKind, name))
	}

	f.awaitAlive(pvcKind, "[annotated flux]")
	f.awaitAlive(instanceKind, "[]")
	for _, name := range []string{"annotated", "flux"} {
		f.awaitGone(instanceKind, name)
		f.checkIntact(namespaceKind, f.ns+"-"+name)
		f.checkIntact(pvcKind, name)
	}
}

func TestOrphanedNamespace_KeepsItsPolicy(t *testing.T) {
	const (
		namespace = `{{ range .parameters.names }}
---
{apiVersion: v1, kind: Namespace, metadata: {name: $NS-{{ . }}, annotations: {templates.zaentrum.io/deletion-policy: Orphan}}}
{{ end }}`
		policy = `{{ range .parameters.names }}
---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny, namespace: $NS-{{ . }} }, spec: {podSelector: {}}}
{{ end }}`
	)
	for name, tt := range map[string]struct{ parent, child string }{
		"the child owns both":           {"", namespace + policy},
		"the parent owns the Namespace": {namespace, policy},
		"the parent owns the policy":    {policy, namespace},
	} {
		t.Run(name, func(t *testing.T) {
			f, _ := newDataFixture(t)
			f.useCrews(tt.child)
			f.template("x", tt.parent+childPerName)
			f.start()
			f.instance("x", literal("a", "b"), isolate)
			for _, instance := range []string{"a", "b", "x"} {
				f.await(instance, "Ready")
			}

			plan := f.diff(f.adminKubeconfig(), "table", instanceManifest("x", "b"))
			f.equal(strings.Contains(strings.Join(strings.Fields(plan), " "), "orphan NetworkPolicy/"+f.ns+"-a/deny"), true)
			f.instance("x", literal("b"), isolate)
			f.awaitGone(instanceKind, "a")
			f.await("x", "Ready")
			f.must(f.delete(instanceKind, "x"))
			f.awaitGone(instanceKind, "x")
			f.checkIntact(modelPolicyKind, f.ns+"-a/deny")
			f.checkIntact(modelPolicyKind, f.ns+"-b/deny")

			kubeconfig := f.adminKubeconfig()
			listed := f.listProtections(kubeconfig)
			if len(listed) != 2 {
				t.Fatalf("listed %v, want both policies", listed)
			}
			f.equal([]any{listed[0].Namespace, listed[0].Objects}, []any{f.ns + "-a", "[NetworkPolicy/deny]"})
			f.runSuggestion(listed[0].DeleteCommand)
			f.equal(f.field(modelPolicyKind, f.ns+"-a/deny", "metadata", "uid"), nil)
			f.equal(f.listProtections(kubeconfig), listed[1:])
		})
	}
}

// instanceManifest returns an instance of the Template of the same name, for zae template diff.
func instanceManifest(name string, names ...string) string {
	return fmt.Sprintf(`{apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, metadata: {name: %s},
  spec: {templateRef: {name: %[1]s}, parameters: [{name: names, %s}]}}`, name, literal(names...))
}
