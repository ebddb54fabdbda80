package plan_test

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
)

func TestAddChanges_Effects(t *testing.T) {
	const checksum = "spec.template.metadata.annotations[zaentrum.io/values-checksum]"
	ref := func(kind, name string) v1alpha1.ObjectRef { return v1alpha1.ObjectRef{Kind: kind, Name: name} }
	var many []string
	for i := range 8 {
		many = append(many, fmt.Sprintf("spec.template.spec.containers[c%d].image", i))
	}
	for name, tc := range map[string]struct {
		change plan.Change
		want   []string
	}{
		"a Job that runs again": {
			plan.Change{Ref: ref("Job", "migrate"), Rerun: true, Fields: []string{checksum, "spec.template.spec.containers[migrate].image"}},
			[]string{"Job/migrate runs again: its pod template changes (values checksum, containers[migrate].image)"},
		},
		"a Job that runs again for something else": {
			plan.Change{Ref: ref("Job", "migrate"), Rerun: true, Fields: []string{"spec.completions"}},
			[]string{"Job/migrate runs again: immutable fields change (spec.completions)"},
		},
		"a Job that runs again, unknown cause": {plan.Change{Ref: ref("Job", "migrate"), Rerun: true}, []string{"Job/migrate runs again"}},
		"a Job that is terminating":            {plan.Change{Ref: ref("Job", "migrate"), Rerun: true, Terminating: true}, []string{"Job/migrate runs again: the current Job is being deleted"}},
		"a Job of which only a label changes":  {plan.Change{Ref: ref("Job", "migrate"), Fields: []string{"metadata.labels.l"}}, nil},
		"a Deployment that rolls": {
			plan.Change{Ref: ref("Deployment", "worker"), Fields: []string{"metadata.labels.l", "spec.replicas", "spec.template.metadata.labels.l", "spec.template.spec.containers[worker].env[A].value"}},
			[]string{"Deployment/worker rolls its pods: metadata.labels.l, containers[worker].env[A].value"},
		},
		"a Deployment that rolls for many fields": {
			plan.Change{Ref: ref("Deployment", "worker"), Fields: many},
			[]string{"Deployment/worker rolls its pods: containers[c0].image, containers[c1].image, containers[c2].image, containers[c3].image, … and 4 more"},
		},
		"a Deployment that is scaled only":     {plan.Change{Ref: ref("Deployment", "worker"), Fields: []string{"spec.replicas"}}, nil},
		"a Deployment without dry-run support": {plan.Change{Ref: ref("Deployment", "worker"), Unknown: true}, []string{"Deployment/worker may roll its pods: the cluster does not support dry runs"}},
		"a Job without dry-run support":        {plan.Change{Ref: ref("Job", "migrate"), Unknown: true}, []string{"Job/migrate may run again: the cluster does not support dry runs"}},
		"a Deployment terminating":             {plan.Change{Ref: ref("Deployment", "worker"), Terminating: true}, []string{"Deployment/worker is being deleted and will be recreated"}},
		"a Service without dry-run support":    {plan.Change{Ref: ref("Service", "web"), Unknown: true}, nil},
		"a refused change of the pod template": {plan.Change{Ref: ref("Deployment", "worker"), Refused: true, Fields: []string{checksum}}, nil},
		"a whole pod template":                 {plan.Change{Ref: ref("Deployment", "worker"), Fields: []string{"spec.template"}}, []string{"Deployment/worker rolls its pods: spec.template"}},
		"what is refused":                      {plan.Change{Ref: ref("Deployment", "worker"), Refused: true}, nil},
		"a ConfigMap":                          {plan.Change{Ref: ref("ConfigMap", "c"), Fields: []string{"data.a"}}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			p := &v1alpha1.Plan{}
			plan.AddChanges(p, []plan.Change{tc.change}, nil)
			if d := cmp.Diff(tc.want, p.Effects); d != "" {
				t.Error(d)
			}
			want := []v1alpha1.ModifiedObject{{Kind: tc.change.Ref.Kind, Name: tc.change.Ref.Name, Fields: tc.change.Fields}}
			if d := cmp.Diff(want, p.Changes.Modified); d != "" {
				t.Error(d)
			}
		})
	}
}

func TestAddChanges_WarnsOfDeletedPVC(t *testing.T) {
	p := &v1alpha1.Plan{Changes: v1alpha1.Changes{Removed: []v1alpha1.ObjectRef{{Kind: "ConfigMap", Name: "old"}, {Kind: "PersistentVolumeClaim", Name: "data"}}}}
	plan.AddChanges(p, []plan.Change{{Ref: v1alpha1.ObjectRef{Kind: "Job", Name: "a"}, Rerun: true}}, nil)
	want := []string{"Job/a runs again", "PersistentVolumeClaim/data is deleted; its data may be lost, depending on the storage class"}
	if d := cmp.Diff(want, p.Effects); d != "" {
		t.Error(d)
	}
}

func TestAddChanges_TruncatesFields(t *testing.T) {
	fields := make([]string, 100)
	for i := range fields {
		fields[i] = fmt.Sprintf("data.k%03d", i)
	}
	p := &v1alpha1.Plan{}
	plan.AddChanges(p, []plan.Change{{Ref: v1alpha1.ObjectRef{Kind: "ConfigMap", Name: "c"}, Fields: fields}}, nil)
	got := p.Changes.Modified[0].Fields
	if len(got) != plan.MaxFields || got[len(got)-1] != "… and 61 more" || got[len(got)-2] != "data.k038" {
		t.Errorf("%d: %q", len(got), got[len(got)-2:])
	}
	if fields[plan.MaxFields-1] != "data.k039" {
		t.Error("the input was modified")
	}
}

func TestAddChanges_Downtime(t *testing.T) {
	t.Parallel()
	const (
		recreate = "strategy: {type: Recreate}"
		template = "spec.template.spec.volumes"
		replaces = "Deployment/web replaces its pods: volumes"
	)
	web := v1alpha1.ObjectRef{Kind: "Deployment", Name: "web"}
	for name, tc := range map[string]struct {
		spec, field string
		want        []string
	}{
		"the strategy Recreate": {recreate, template, []string{replaces, "Deployment/web stops until its new pods are ready (strategy Recreate)"}},
		"a rolling update":      {"", template, []string{"Deployment/web rolls its pods: volumes"}},
		"no new pods":           {recreate, "metadata.labels[a]", nil},
		"no running pods":       {recreate + ", replicas: 0", template, []string{replaces}},
	} {
		desired := set(t, "{kind: Deployment, metadata: {name: web}, spec: {"+tc.spec+"}}\n---\n"+
			"{kind: Deployment, metadata: {name: unchanged}, spec: {"+recreate+"}}")
		p := &v1alpha1.Plan{}
		plan.AddChanges(p, []plan.Change{{Ref: web, Fields: []string{tc.field}}}, desired)
		if d := cmp.Diff(tc.want, p.Effects); d != "" {
			t.Errorf("%s (-want +got):\n%s", name, d)
		}
	}
}

// A mutating webhook can make the deployed image differ from the rendered one.
func TestAddChanges_KeepsImageChangesThatTheDryRunConfirms(t *testing.T) {
	t.Parallel()
	change := func(kind, name string, fields ...string) []plan.Change {
		return []plan.Change{{Ref: v1alpha1.ObjectRef{Kind: kind, Name: name}, Fields: fields}}
	}
	const pod = "spec.template.spec."
	for name, tc := range map[string]struct {
		changes []plan.Change
		want    bool
	}{
		"the container's image":      {change("Deployment", "web", pod+"containers[app].image"), true},
		"an init container's image":  {change("Deployment", "web", pod+"initContainers[app].image"), true},
		"the whole container":        {change("Deployment", "web", pod+"containers[app]"), true},
		"unknown fields":             {change("Deployment", "web"), true},
		"another container's image":  {change("Deployment", "web", pod+"containers[proxy].image"), false},
		"another field":              {change("Deployment", "web", pod+"containers[app].args"), false},
		"an object of another name":  {change("Deployment", "worker"), false},
		"an object of another kind":  {change("Job", "web"), false},
		"a dry run without a change": {nil, false},
	} {
		image := v1alpha1.ImageChange{Kind: "Deployment", Name: "web", Container: "app", From: "mirror/app:1", To: "app:1"}
		p := &v1alpha1.Plan{Changes: v1alpha1.Changes{Images: []v1alpha1.ImageChange{image}}}
		plan.AddChanges(p, tc.changes, nil)
		if got := len(p.Changes.Images) > 0; got != tc.want {
			t.Errorf("%s: the plan changes the image: %t, want %t", name, got, tc.want)
		}
	}
}

func TestLimitFields(t *testing.T) {
	t.Parallel()
	type object = v1alpha1.ModifiedObject
	for name, tc := range map[string]struct{ object, want object }{
		"at the limit":      {object{Fields: []string{"a", "b"}}, object{Fields: []string{"a", "b"}}},
		"above the limit":   {object{Fields: []string{"a", "b", "c"}}, object{Fields: []string{"a", "… and 2 more"}, Omitted: 2}},
		"shortened earlier": {object{Fields: []string{"a", "b", "… and 5 more"}, Omitted: 5}, object{Fields: []string{"a", "… and 6 more"}, Omitted: 6}},
	} {
		plan.LimitFields(&tc.object, 2)
		if d := cmp.Diff(tc.want, tc.object); d != "" {
			t.Errorf("%s (-want +got):\n%s", name, d)
		}
	}
}
