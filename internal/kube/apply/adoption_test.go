package apply_test

import (
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/apply/applytest"
	"zaentrum.io/zae/internal/kube/apply/object"
)

const (
	restoredMarks = `labels: {zaentrum.io/addon: example, app.kubernetes.io/managed-by: ` + v1alpha1.ManagedBy + `}`
	helmMarks     = `labels: {app.kubernetes.io/managed-by: Helm}, annotations: {meta.helm.sh/release-name: old, meta.helm.sh/release-namespace: NAMESPACE}`
)

func TestAdopt_OnlyRequestedOwnerlessObjects(t *testing.T) {
	restored, helm := object.Origin{Restored: true}, object.Origin{HelmRelease: "old"}
	const owned = `, ownerReferences: [{apiVersion: v1, kind: Pod, name: p, uid: u}]`
	b := newFixture(t)
	for _, tc := range []struct {
		name, marks string
		adopt       object.Origin
		adopted     bool
	}{
		{"restored", restoredMarks, restored, true},
		{"helm", helmMarks, helm, true},
		{"not-requested", restoredMarks, object.Origin{}, false},
		{"unmarked", "labels: {}", restored, false},
		{"other-origin", helmMarks, restored, false},
		{"other-addon", strings.Replace(restoredMarks, "example", "other", 1), restored, false},
		{"other-release", helmMarks, object.Origin{HelmRelease: "new"}, false},
		{"other-namespace", strings.Replace(helmMarks, "NAMESPACE", "other", 1), helm, false},
		{"restored-owned", restoredMarks + owned, restored, false},
		{"helm-owned", helmMarks + owned, helm, false},
		{"flux", strings.Replace(helmMarks, "Helm}", "Helm, helm.toolkit.fluxcd.io/name: old}", 1), helm, false},
	} {
		head := "{apiVersion: v1, kind: ConfigMap, metadata: {name: " + tc.name
		before := b.create(head + ", " + strings.Replace(tc.marks, "NAMESPACE", b.owner.Namespace, 1) + "}}")
		b.owner.Adopt = tc.adopt
		r := b.apply(head + "}}")
		written := b.get("v1", "ConfigMap", tc.name).GetResourceVersion() != before.GetResourceVersion()
		if r.Complete() != tc.adopted || written != tc.adopted || len(r.Drifted) > 0 {
			t.Errorf("%s: written %t, report %+v", tc.name, written, r)
		}
	}
}

func TestAdopt_MigratesHelmFields(t *testing.T) {
	const chart = `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {strategy: {type: Recreate}, selector: {matchLabels: {app: web}},
  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: x, env: [{name: A, value: a}]}]}}}}`
	for _, mode := range []string{"client-side", "server-side"} {
		t.Run(mode, func(t *testing.T) {
			b := newFixture(t)
			release := strings.NewReplacer(
				"{name: web}", "{name: web, namespace: NAMESPACE, "+helmMarks+"}", "containers:", "hostPID: true, containers:", "Recreate", "RollingUpdate",
			).Replace(chart)
			release = strings.ReplaceAll(release, "NAMESPACE", b.owner.Namespace)
			if mode == "server-side" {
				b.applyAs("helm", release)
			} else if err := b.other.Create(b.ctx, applytest.Parse(t, release)[0].Unstructured(), client.FieldOwner("helm")); err != nil {
				t.Fatal(err)
			}
			b.patch(b.get("apps/v1", "Deployment", "web"), `{"metadata":{"labels":{"theirs":"1"}}}`)
			b.owner.Adopt.HelmRelease = "old"
			planned := b.dryRun(chart, false)
			if len(planned.Changes) != 1 || !slices.Contains(planned.Changes[0].Fields, "spec.template.spec.hostPID") || len(b.requests.writes()) > 0 {
				t.Fatalf("changes %+v, refused %v, writes %q", planned.Changes, planned.Refused, b.requests.writes())
			}
			b.mustApply(chart)
			web := b.get("apps/v1", "Deployment", "web")
			if at(t, web, "spec", "template", "spec", "hostPID") != nil || web.GetLabels()["theirs"] != "1" ||
				web.GetAnnotations()[object.HelmReleaseName] != "" || web.GetGeneration() != 2 {
				t.Errorf("adopted as %v", web)
			}
			if r := b.mustApply(chart); len(r.Applied) > 0 {
				t.Error("applied again")
			}
			b.mustApply(strings.Replace(chart, ", env: [{name: A, value: a}]", "", 1))
			if c := object.Items(at(t, b.get("apps/v1", "Deployment", "web"), "spec", "template", "spec", "containers"))[0]; c["env"] != nil {
				t.Error("a field that Helm also set outlived its removal from the chart")
			}
		})
	}
}

func TestAdopt_RefusedPVCAdoptsNothing(t *testing.T) {
	const chart = `{apiVersion: v1, kind: ConfigMap, metadata: {name: data}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`
	b := newFixture(t)
	for text := range strings.SplitSeq(strings.ReplaceAll(chart, "name: data", "name: data, "+restoredMarks), "---") {
		b.create(text)
	}
	b.owner.Adopt.Restored = true
	r := b.apply(strings.Replace(chart, "Once", "Many", 1))
	if len(r.Refused) != 1 || strings.Contains(r.Refused[0].String(), "delete") || len(b.requests.writes()) > 0 {
		t.Errorf("refused %v, writes %q", r.Refused, b.requests.writes())
	}
}

func TestAdopt_ConflictsWithNewOwner(t *testing.T) {
	b := newFixture(t)
	live := b.create(`{apiVersion: v1, kind: ConfigMap, metadata: {name: config, ` + restoredMarks + `}}`)
	b.owner.Adopt.Restored = true
	changes := b.dryRun(`{apiVersion: v1, kind: ConfigMap, metadata: {name: config}}`, false)
	b.patch(live, `{"metadata":{"ownerReferences":[{"apiVersion":"v1","kind":"Pod","name":"p","uid":"u"}]}}`)
	if _, err := b.cluster.Apply(b.ctx, b.owner, changes); fault.CodeOf(err) != fault.Conflict {
		t.Errorf("error %v", err)
	}
}
