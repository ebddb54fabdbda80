package apply_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/apply/applytest"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/test/tier"
	"zaentrum.io/zae/internal/test/wait"
)

const recreateHint = "; keep the current value, or delete the object so that it is recreated"

// fieldGroup is a place in an object, marked $, and variants for it that exclude each other.
type fieldGroup struct {
	name, template string
	variants       []string
	// additive marks list items that differ only in their key. After a hand edit, the edited item is
	// indistinguishable from a harmless foreign one and stays.
	additive bool
}

func fieldGroups() []fieldGroup {
	var groups []fieldGroup
	add := func(name, template string, variants ...string) {
		groups = append(groups, fieldGroup{name: name, template: template, variants: variants})
	}
	addKeys := func(name, template string, variants ...string) {
		groups = append(groups, fieldGroup{name, template, variants, true})
	}
	object := func(apiVersion, kind, body string) string {
		return "{apiVersion: " + apiVersion + ", kind: " + kind + ", metadata: {name: app}, " + body + "}"
	}
	deployment := func(spec, pod string) string {
		return object("apps/v1", "Deployment", "spec: {"+spec+"selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {"+pod+"}}}")
	}
	const containers = "containers: [{name: c, image: x}]"
	for _, kind := range []string{"Deployment", "Job"} {
		pod := func(spec string) string {
			if !strings.Contains(spec, "containers:") {
				spec += ", " + containers
			}
			if kind == "Job" {
				return object("batch/v1", kind, "spec: {template: {spec: {restartPolicy: Never, "+spec+"}}}")
			}
			return deployment("", spec)
		}
		container := func(fields string) string {
			return pod("volumes: [{name: v, persistentVolumeClaim: {claimName: v}}], containers: [{name: c, image: x, " + fields + "}]")
		}
		const exec, get, tcp = "exec: {command: [a]}", "httpGet: {port: 80}", "tcpSocket: {port: 80}"
		for _, probe := range []string{"livenessProbe", "readinessProbe", "startupProbe"} {
			add(probe, container(probe+": {$}"), get, exec, tcp, "grpc: {port: 80}")
		}
		for _, hook := range []string{"postStart", "preStop"} {
			add(hook, container("lifecycle: {"+hook+": {$}}"), get, exec, tcp, "sleep: {seconds: 1}")
		}
		for _, profile := range []string{"seccompProfile", "appArmorProfile"} {
			field := "securityContext: {" + profile + ": {type: $}}"
			add("pod "+profile, pod(field), "RuntimeDefault", "Localhost, localhostProfile: p")
			add("container "+profile, container(field), "RuntimeDefault", "Localhost, localhostProfile: p")
		}
		const fieldRef, resourceRef = "fieldRef: {fieldPath: metadata.name}", "resourceFieldRef: {containerName: c, resource: limits.cpu}"
		add("env value", container("env: [{name: A, $}]"), "valueFrom: {configMapKeyRef: {name: a, key: k}}", "value: debug")
		add("init env value", pod("initContainers: [{name: i, image: x, env: [{name: A, $}]}]"), "value: a", "valueFrom: {"+fieldRef+"}")
		add("env source", container("env: [{name: A, valueFrom: {$}}]"), fieldRef, resourceRef, "secretKeyRef: {name: a, key: k}", "configMapKeyRef: {name: a, key: k}")
		add("envFrom source", container("envFrom: [{$: {name: a}}]"), "secretRef", "configMapRef")
		add("subPath", container("volumeMounts: [{name: v, mountPath: /v, $: a}]"), "subPath", "subPathExpr")
		add("mount or device", container("$"), "volumeMounts: [{name: v, mountPath: /v}]", "volumeDevices: [{name: v, devicePath: /v}]")
		add("recursiveReadOnly", container("volumeMounts: [{name: v, mountPath: /v, readOnly: $}]"), "false", "true, recursiveReadOnly: Enabled")
		add("privileged", container("securityContext: {allowPrivilegeEscalation: $}"), "false", "true, privileged: true")
		add("request above limit", container("resources: {$}"), "requests: {cpu: 2}", "requests: {cpu: 1}, limits: {cpu: 1}")
		add("volume source", pod("volumes: [{name: v, $}]"), "emptyDir: {}", "configMap: {name: a}", "secret: {secretName: a}",
			"persistentVolumeClaim: {claimName: a}", "projected: {sources: [{secret: {name: a}}]}", "downwardAPI: {items: [{path: a, "+fieldRef+"}]}")
		add("projected source", pod("volumes: [{name: v, projected: {sources: [{$: {name: a}}]}}]"), "secret", "configMap")
		add("downwardAPI source", pod("volumes: [{name: v, downwardAPI: {items: [{path: a, $}]}}]"), fieldRef, resourceRef)
		add("resource claim source", pod("resourceClaims: [{name: r, $: a}]"), "resourceClaimName", "resourceClaimTemplateName")
		add("toleration", pod("tolerations: [{key: k, $}]"), "operator: Exists", "value: a")

		add("containers key", pod("containers: [{name: $, image: x, resources: {requests: {cpu: 0.1}}}]"), "a", "b")
		add("initContainers key", pod("initContainers: [{name: $, image: x}]"), "a", "b")
		add("env key", container("env: [{name: $, value: a}, {name: Z, value: a}]"), "A", "B")
		add("ports key", container("ports: [{name: http, containerPort: $}]"), "80", "81", "80, protocol: UDP")
		add("volumeMounts key", container("volumeMounts: [{name: v, mountPath: $}]"), "/a", "/b")
		add("volumeDevices key", container("volumeDevices: [{name: v, devicePath: $}]"), "/a", "/b")
		add("volumes key", pod("volumes: [{name: $, secret: {secretName: s}}], containers: [{name: c, image: x, volumeMounts: [{name: $, mountPath: /v}]}]"), "a", "b")
		add("hostAliases key", pod("hostAliases: [{ip: $, hostnames: [a]}]"), "192.0.2.1", "192.0.2.2")
		add("topologySpreadConstraints key", pod("topologySpreadConstraints: [{maxSkew: 1, topologyKey: $}]"),
			"a, whenUnsatisfiable: DoNotSchedule", "b, whenUnsatisfiable: DoNotSchedule", "a, whenUnsatisfiable: ScheduleAnyway")
		add("resourceClaims key", pod("resourceClaims: [{name: $, resourceClaimName: r}]"), "a", "b")
		addKeys("claims key", pod("resourceClaims: [{name: a, resourceClaimName: a}, {name: b, resourceClaimName: b}], containers: [{name: c, image: x, resources: {claims: [{name: $}]}}]"), "a", "b")
		addKeys("imagePullSecrets key", pod("imagePullSecrets: [{name: $}]"), "a", "b")
		addKeys("schedulingGates key", pod("schedulingGates: [{name: $}]"), "a", "b")
	}
	add("strategy", deployment("strategy: {type: $}, ", containers), "RollingUpdate", "Recreate")
	add("tuned strategy", deployment("strategy: {type: $}, ", containers), "Recreate", "RollingUpdate, rollingUpdate: {maxSurge: 2}")
	job := object("batch/v1", "Job", "spec: {$, template: {spec: {restartPolicy: Never, "+containers+"}}}")
	add("completionMode", job, "completionMode: Indexed, completions: 2, backoffLimitPerIndex: 1", "completionMode: NonIndexed")
	add("podFailurePolicy", job, "podFailurePolicy: {rules: [{action: Ignore, onExitCodes: {operator: In, values: [1]}}]}",
		"podFailurePolicy: {rules: [{action: Ignore, onPodConditions: [{type: DisruptionTarget, status: 'True'}]}]}")
	service := func(spec string) string { return object("v1", "Service", "spec: {"+spec+"}") }
	add("ports key", service("ports: [{name: http, port: $}]"), "80", "81", "80, protocol: UDP")
	add("unnamed ports key", service("ports: [{port: $}]"), "80", "81")
	add("sessionAffinity", service("ports: [{port: 80}], sessionAffinity: $"), "None", "ClientIP")
	add("type", service("ports: [{port: 80}], type: $"), "ClusterIP", "LoadBalancer, loadBalancerSourceRanges: [192.0.2.0/24]", "NodePort")
	add("data or binaryData", object("v1", "ConfigMap", "$: {k: YQ==}"), "data", "binaryData")
	add("data or stringData", object("v1", "Secret", "$: {k: YQ==}"), "data", "stringData")
	add("imagePullSecrets", object("v1", "ServiceAccount", "imagePullSecrets: [{name: $}]"), "a", "b")
	addKeys("secrets key", object("v1", "ServiceAccount", "secrets: [{name: $}]"), "a", "b")
	// A PVC's spec is immutable apart from its size, which leaves the lists in its metadata.
	addKeys("finalizers", "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: app, finalizers: [example.org/$]}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}", "a", "b")
	return groups
}

// The fast tier tries the first pair of variants in a sample of groups; the slow tier tries every ordered pair.
func TestApply_ConvergesForEveryFieldGroup(t *testing.T) {
	sample := []string{"strategy", "env value", "volume source", "containers key", "ports key", "data or binaryData"}
	for _, g := range fieldGroups() {
		if !tier.All() && !slices.Contains(sample, g.name) {
			continue
		}
		variant := func(i int) string { return strings.ReplaceAll(g.template, "$", g.variants[i]) }
		kind := applytest.Parse(t, variant(0))[0].ID().Kind
		for i := range tier.Pick(1, len(g.variants)) {
			for j := range tier.Pick(2, len(g.variants)) {
				if i == j {
					continue
				}
				t.Run(fmt.Sprintf("%s %s %d to %d", kind, g.name, i, j), func(t *testing.T) {
					b := newFixture(t)
					b.cluster.Kinds = []schema.GroupVersionKind{b.decorate(variant(i))[0].ID().GVK()}
					from, to := b.freshInstall(variant(i)), b.freshInstall(variant(j))
					live := b.mustApply(variant(i)).Live[0].Unstructured()
					if kind == "Job" { // cannot be edited, and is replaced on upgrade
						if r := b.apply(variant(j)); len(r.Rerun) != 1 {
							t.Fatalf("not replaced: %+v", r)
						}
						b.converges("upgrade", variant(j), to, true)
						return
					}
					b.patch(live, `{"metadata":{"annotations":{"foreign":"kept"}}}`)
					b.converges("upgrade", variant(j), to, true)
					live = b.converges("downgrade", variant(i), from, true)

					edited := to.DeepCopy()
					edited.Object["metadata"] = live.DeepCopy().Object["metadata"]
					edited.SetFinalizers(to.GetFinalizers())
					if err := b.other.Update(b.ctx, edited, client.FieldOwner("kubectl-edit")); err != nil {
						t.Fatal(err)
					}
					got := b.converges("hand edit", variant(i), from, !g.additive)
					if got.GetUID() != live.GetUID() || got.GetAnnotations()["foreign"] != "kept" {
						t.Errorf("recreated, or a foreign field was lost: %v", got)
					}
					if got.GetGeneration() > edited.GetGeneration()+1 {
						t.Errorf("the repair took generation %d to %d", edited.GetGeneration(), got.GetGeneration())
					}
				})
			}
		}
	}
}

// freshInstall returns the object as the API server would create it.
func (b *fixture) freshInstall(text string) *unstructured.Unstructured {
	b.t.Helper()
	u := b.decorate(text)[0].Unstructured()
	if err := b.other.Create(b.ctx, u, client.DryRunAll); err != nil {
		b.t.Fatal(err)
	}
	return withoutAllocated(u)
}

func withoutAllocated(u *unstructured.Unstructured) *unstructured.Unstructured {
	u = u.DeepCopy()
	spec := object.Map(u.Object["spec"])
	delete(spec, "clusterIP")
	delete(spec, "clusterIPs")
	for _, port := range object.Items(spec["ports"]) {
		delete(port, "nodePort")
	}
	if u.GetKind() == "Job" {
		delete(spec, "selector")
		delete(object.Map(spec["template"]), "metadata")
	}
	return u
}

// converges checks that one apply makes an object up to date and, with exact, equal to want.
func (b *fixture) converges(when, text string, want *unstructured.Unstructured, exact bool) *unstructured.Unstructured {
	b.t.Helper()
	if r := b.apply(text); len(r.Applied) != 1 {
		b.t.Fatalf("%s: not applied; refused: %v", when, r.Refused)
	}
	if r := b.apply(text); len(r.Unchanged) != 1 {
		b.t.Errorf("%s: a second apply is not a no-op", when)
	}
	live := b.get(want.GetAPIVersion(), want.GetKind(), want.GetName())
	got := withoutAllocated(live)
	got.Object["metadata"] = want.Object["metadata"]
	if d := cmp.Diff(want, got); exact && d != "" {
		b.t.Errorf("%s differs from a fresh install (-want +got):\n%s", when, d)
	}
	return live
}

func TestApply_RemovesOnlyConflictingFields(t *testing.T) {
	b := newFixture(t)
	b.mustApply(example)
	live := b.get("apps/v1", "Deployment", "example")
	edit := func(patch string) {
		t.Helper()
		if err := b.other.Patch(b.ctx, live, client.RawPatch(types.StrategicMergePatchType, []byte(patch))); err != nil {
			t.Fatal(err)
		}
	}
	edit(`{"spec":{"minReadySeconds":5,"template":{"spec":{"volumes":[{"name":"extra","emptyDir":{}}],"containers":[
{"name":"example","env":[{"name":"EXTRA","value":"2"}],"livenessProbe":{"timeoutSeconds":9},"volumeMounts":[{"name":"extra","mountPath":"/e"}]},
{"name":"sidecar","image":"s"}]}}}}`)
	want := live.DeepCopy()
	edit(`{"spec":{"template":{"spec":{"containers":[{"name":"example","livenessProbe":{"httpGet":null,"exec":{"command":["c4n4ry"]}}}]}}}}`)
	r := b.mustApply(example)
	if d := cmp.Diff(want.Object["spec"], b.get("apps/v1", "Deployment", "example").Object["spec"]); d != "" || len(r.Drifted) != 1 {
		t.Errorf("drifted %v, spec (-want +got):\n%s", r.Drifted, d)
	}

	// The plan lists the removal with the other changes, and the upgrade rolls pods once.
	next := strings.NewReplacer("strategy: null", "strategy: {type: Recreate}", `{name: B, value: ""}, `, "").Replace(example)
	b.requests.reset()
	changes := b.dryRun(next, true)
	t.Logf("%d dry runs", len(b.requests.dryRuns()))
	fields := []string{"spec.strategy.rollingUpdate", "spec.strategy.type", "spec.template.spec.containers[example].env[B]"}
	if d := cmp.Diff([]apply.Change{{ID: id("apps/v1", "Deployment", "example"), Fields: fields}}, changes.Changes); d != "" || len(b.requests.writes()) > 0 {
		t.Errorf("wrote %q, changes (-want +got):\n%s", b.requests.writes(), d)
	}
	edit(`{"spec":{"minReadySeconds":6}}`)
	if _, err := b.cluster.Apply(b.ctx, b.owner, changes); fault.CodeOf(err) != fault.Conflict {
		t.Errorf("stale patch: got %v, want a conflict", err)
	}
	b.mustApply(next)
	if got := b.get("apps/v1", "Deployment", "example").GetGeneration(); got != live.GetGeneration()+1 {
		t.Errorf("generation went from %d to %d", live.GetGeneration(), got)
	}
}

func TestApply_ExpandedPVCDoesNotBlockDriftRepair(t *testing.T) {
	b := newFixture(t)
	class := b.owner.Namespace
	b.create("{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: " + class + "}, provisioner: example.org/p, allowVolumeExpansion: true}")
	text := strings.Replace(example, "accessModes:", "storageClassName: "+class+"\n  accessModes:", 1)
	b.mustApply(text)
	pvc := b.get("v1", "PersistentVolumeClaim", "data")
	pvc.Object["status"] = map[string]any{"phase": "Bound", "capacity": map[string]any{"storage": "1Gi"}}
	if err := b.other.Status().Update(b.ctx, pvc); err != nil {
		t.Fatal(err)
	}
	expand := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"resources":{"requests":{"storage":"5Gi"}}}}`))
	wait.For(t, func() error {
		err := b.other.Patch(b.ctx, pvc, expand)
		if err != nil && !apierrors.IsForbidden(err) { // it is forbidden until admission has seen the StorageClass
			t.Fatal(err)
		}
		return err
	})
	b.patch(b.get("v1", "Secret", "env"), `{"data":{"key":"eA=="}}`)
	b.patch(b.get("apps/v1", "Deployment", "example"), `{"spec":{"replicas":5}}`)
	if err := b.other.Delete(b.ctx, b.get("v1", "Service", "example")); err != nil {
		t.Fatal(err)
	}
	r := b.apply(text)
	if d := cmp.Diff([]string{"Secret/env", "Service/example", "Deployment/example"}, names(r.Applied)); d != "" || r.Complete() {
		t.Errorf("complete %t, applied: %s", r.Complete(), d)
	}
	if len(r.Refused) != 1 || !strings.Contains(r.Refused[0].String(), "expanded to 5Gi and cannot shrink: set the size in the values to 5Gi") {
		t.Errorf("refused %q", r.Refused)
	}
	if r := b.apply(strings.NewReplacer("key: k", "key: new", "name: setup}", "name: new}").Replace(text)); len(r.Applied) > 0 {
		t.Errorf("applied part of an upgrade: %v", r.Applied)
	}
	b.mustApply(strings.Replace(text, "1024Mi", "5Gi", 1))
}

func TestDryRun_ExplainsAPVCThatCannotGrow(t *testing.T) {
	b := newFixture(t)
	b.mustApply(example)
	pvc := b.get("v1", "PersistentVolumeClaim", "data")
	pvc.Object["status"] = map[string]any{"phase": "Bound"}
	if err := b.other.Status().Update(b.ctx, pvc); err != nil {
		t.Fatal(err)
	}
	r := b.dryRun(strings.Replace(example, "1024Mi", "5Gi", 1), false)
	if len(r.Refused) != 1 || !strings.Contains(r.Refused[0].String(), "does not allow expansion: set the size in the values to 1Gi") {
		t.Errorf("refused %q", r.Refused)
	}
}

func TestDryRun_NamesTheImmutableFieldOfTheChart(t *testing.T) {
	b := newFixture(t)
	b.mustApply(example)
	r := b.dryRun(strings.NewReplacer("selector: {app: example}", "clusterIP: None", "ReadWriteOnce", "ReadWriteMany").Replace(example), false)
	if d := cmp.Diff([]string{
		"PersistentVolumeClaim/data: spec.accessModes cannot be changed on the existing object" + recreateHint + " (this deletes its data)",
		"Service/example: spec.clusterIP cannot be changed on the existing object" + recreateHint,
	}, refusals(r)); d != "" {
		t.Error(d)
	}
}

func TestApply_EmptyFieldsCauseNoDrift(t *testing.T) {
	b := newFixture(t)
	const text = `{apiVersion: v1, kind: ServiceAccount, metadata: {name: app}, imagePullSecrets: [], secrets: []}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: app}, spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {
  nodeSelector: {}, tolerations: [], affinity: {}, imagePullSecrets: [], volumes: [], hostNetwork: false, priorityClassName: "",
  containers: [{name: c, image: x, env: [], args: [], resources: {}, volumeMounts: []}]}}}}`
	b.mustApply(text)
	b.patch(b.get("v1", "ServiceAccount", "app"), `{"imagePullSecrets":[{"name":"dockercfg"}],"secrets":[{"name":"dockercfg"}]}`)
	if r := b.mustApply(text); len(r.Applied) > 0 {
		t.Errorf("applied %v", r.Applied)
	}
	b.mustApply(strings.ReplaceAll(text, "{name: app}", "{name: app, labels: {l: new}}"))
	if at(t, b.get("v1", "ServiceAccount", "app"), "imagePullSecrets") == nil {
		t.Error("an upgrade removed the injected pull secret")
	}
}
