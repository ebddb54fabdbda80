package prune

import (
	"slices"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// Each step gets the brakes and timers that the previous one has left.
func TestBrakes_AcrossPasses(t *testing.T) {
	type step struct {
		minute             time.Duration
		rendered, obsolete string
		want               string
	}
	const (
		sites   = "abcd/namespace abcd/policy"
		volumes = "abcdef/pvc"
	)
	for name, steps := range map[string][]step{
		"an engaged brake holds the rest of its keys": {
			{0, "", "abcdefghijk/key", "Held"},
			{60, "bcdefghijk/key", "a/key", "Held"},
			{61, "abcdefghijk/key", "", ""},
			{62, "bcdefghijk/key", "a/key", "Obsolete"},
		},
		"replacements do not dilute a kind": {
			{0, "abcd/namespace bc/pvc", "a/pvc", "GracePeriod"},
			{0, "abcd/namespace c/pvc ab/pvc.new", "ab/pvc", "DataHeld"},
		},
		"a kind has no history": {
			{0, "abc/namespace bc/pvc", "a/pvc", "GracePeriod"},
			{1, "abc/namespace bc/pvc", "a/pvc", "Obsolete"},
			{2, "abc/namespace c/pvc", "b/pvc", "GracePeriod"},
		},
		"policies are deleted with their Namespace": {
			{0, "z/namespace", "a/namespace a/policy", "GracePeriod AwaitsNamespace"},
			{1, "z/namespace", "a/namespace a/policy", "Obsolete"},
		},
		"deleted grants keep the rest held": {
			{0, "", "abcdef/limits abcdef/binding", "Held Obsolete"},
			{60, "", "abcdef/limits", "Held"},
		},
		"waiting policies count once": {
			{0, "efg/binding", sites, "DataHeld AwaitsNamespace"},
			{1, "efg/binding", sites, "DataHeld AwaitsNamespace"},
			{2, "g/binding", sites + " ef/binding", "DataHeld AwaitsNamespace Obsolete"},
			{3, "", sites + " g/binding", "Held Obsolete"},
		},
		"waiting policies hold no later revocation": {
			{0, "efg/binding", sites, "DataHeld AwaitsNamespace"},
			{60, "", sites + " efg/binding", "DataHeld AwaitsNamespace Obsolete"},
		},
		"a held kind counts within the window": {
			{0, "abcdef/namespace abcdef/binding", volumes, "DataHeld"},
			{5, "abcdef/namespace", volumes + " abcdef/binding", "Held Obsolete"},
		},
		"a held kind holds no later revocation": {
			{0, "abcdef/namespace abcdef/binding", volumes, "DataHeld"},
			{1, "abcdef/namespace abcdef/binding", volumes, "DataHeld"},
			{60, "abcdef/namespace", volumes + " abcdef/binding", "DataHeld Obsolete"},
		},
		"a held kind does not count if it is restored within the grace period": {
			{0, "abc/namespace abc/binding abc/key abc/policy abc/quota", "abc/pvc", "DataHeld"},
			{0, "abc/namespace abc/binding abc/key abc/policy abc/quota abc/pvc", "", ""},
			{1, "abc/namespace abc/pvc a/binding a/key a/policy a/quota", "bc/binding bc/key bc/policy bc/quota", "Obsolete"},
		},
	} {
		var brakes Brakes
		var timers Timers
		for i, step := range steps {
			s := scene{rendered: step.rendered, obsolete: step.obsolete}.observe(t)
			s.Now = now.Add(step.minute * time.Minute)
			s.Brakes = brakes
			s.Timers = timers

			plan := Decide(s)
			if got := reasons(plan); got != step.want {
				t.Errorf("%s: step %d has the reasons %s, want %s", name, i+1, got, step.want)
			}

			removed := template.UIDs(plan.Select(Decision.Removes))
			brakes = plan.Brakes(func(o *Object) bool { return slices.Contains(removed, o.UID) })
			timers = plan.Timers()
		}
	}
}

func TestBrakes_HeldKindIsReconciledWhenItsGracePeriodEnds(t *testing.T) {
	s := scene{rendered: "abc/namespace", obsolete: "abc/pvc"}.observe(t)
	if d := Decide(s).Decisions[0]; d.Reason != DataHeld || !d.Until.Equal(now.Add(s.GracePeriod)) {
		t.Errorf("got %s until %s, want DataHeld until the grace period ends", d.Reason, d.Until)
	}
}

func TestChildData_Judge(t *testing.T) {
	for _, tt := range []struct {
		name              string
		before            string // the stored count
		staying, obsolete string
		others            string
		replaced          string
		topLevel, held    bool
	}{
		{name: "every volume", staying: "abc/namespace", obsolete: "abc/pvc", held: true},
		{name: "one of three tenants", staying: "bc/namespace bc/pvc", obsolete: "a/namespace a/pvc"},
		{name: "the only tenant with volumes", staying: "bcd/namespace", obsolete: "a/namespace a/pvc.1 a/pvc.2"},
		{name: "the parent deletes their Namespace", staying: "bc/namespace", obsolete: "a/pvc.1 a/pvc.2", others: "a/namespace"},
		{name: "a terminating namespace", obsolete: "t/pvc.1 t/pvc.2"},
		{name: "replacements", before: "ab/pvc", staying: "cd/pvc", obsolete: "ab/pvc", held: true},
		{name: "a fleet that has shrunk", before: "abcde/pvc", staying: "c/pvc", obsolete: "ab/pvc", held: true},
		{name: "the last of a kind", staying: "ab/namespace", obsolete: "a/pvc", topLevel: true, held: true},
		{name: "the same beneath another parent", staying: "ab/namespace", obsolete: "a/pvc"},
		{name: "half is renamed", before: "ab/pvc.1 ab/pvc", staying: "ab/pvc.1 ab/pvc.2", obsolete: "ab/pvc", replaced: "ab/pvc", held: true},
		{name: "one child replaces another", before: "abc/pvc", staying: "abd/pvc", obsolete: "c/pvc", topLevel: true},
		{name: "a new kind", before: "ab/namespace", staying: "ab/namespace ab/pvc.1", obsolete: "ab/pvc"},
	} {
		data := ChildData{
			Objects:            map[types.UID]manifest.ID{},
			Others:             template.QualifiedIDs(objects(t, tt.others)),
			Count:              func() template.DataCount { return template.CountData(objects(t, tt.staying+" "+tt.obsolete)) },
			InDeletedNamespace: func(id manifest.ID) bool { return id.Namespace == "t" },
			Brake:              template.Brake{BaselineByKind: template.CountData(objects(t, tt.before))},
			Approval:           "stale",
			Replaced:           sets.New(template.QualifiedIDs(objects(t, tt.replaced))...),
			TopLevel:           tt.topLevel,
		}
		for _, o := range objects(t, tt.obsolete) {
			data.Objects[o.Unstructured().GetUID()] = o.QualifiedID()
		}
		data.Due = sets.KeySet(data.Objects)

		verdict, brake := data.Judge(Verdict{})
		if verdict.Held != tt.held || brake.Engaged != tt.held || verdict.Cleared.Equal(data.Due) == tt.held {
			t.Errorf("%s: got %+v and %+v, want a hold: %t", tt.name, verdict, brake, tt.held)
		}

		data.Brake = brake
		data.Approval = data.Describe(0).Digest
		if verdict, brake = data.Judge(Verdict{}); brake.Engaged || !verdict.Approved.Equal(data.Due) {
			t.Errorf("%s: after the approval, got %+v and %+v", tt.name, verdict, brake)
		}
	}
}

func TestBrakes_HoldTheLastAndReplacedData(t *testing.T) {
	for name, tt := range map[string]struct {
		scene    scene
		want     string
		replaced int // for the parent
	}{
		"the last of a kind":          {scene{rendered: "abc/namespace", obsolete: "a/pvc"}, "DataHeld", 0},
		"the same in a child":         {scene{isChild: true, rendered: "abc/namespace", obsolete: "a/pvc"}, "GracePeriod", 0},
		"with its Namespace":          {scene{rendered: "bc/namespace", obsolete: "a/namespace a/pvc"}, "GracePeriod", 0},
		"one of two is dropped":       {scene{rendered: "a/pvc.1", obsolete: "a/pvc.2"}, "GracePeriod", 0},
		"one of two is renamed":       {scene{rendered: "a/pvc.1", obsolete: "a/pvc.2", created: "a/pvc.3"}, "DataHeld", 1},
		"a child renames it":          {scene{isChild: true, rendered: "a/pvc.1", obsolete: "a/pvc.2", created: "a/pvc.3"}, "GracePeriod", 1},
		"another kind is created":     {scene{rendered: "a/pvc.1", obsolete: "a/pvc.2", created: "b/namespace"}, "GracePeriod", 0},
		"a tenant is exchanged":       {scene{rendered: "ab/namespace ab/pvc", obsolete: "c/namespace c/pvc", created: "d/namespace d/pvc"}, "GracePeriod", 0},
		"two Namespaces are renamed":  {scene{rendered: "ab/namespace", obsolete: "cd/namespace", created: "ef/namespace"}, "DataHeld", 2},
		"a child renames a Namespace": {scene{isChild: true, rendered: "a/namespace", obsolete: "b/namespace", created: "c/namespace"}, "GracePeriod", 1},
	} {
		plan := Decide(tt.scene.observe(t))
		if got := reasons(plan); got != tt.want || len(plan.ReplacedData()) != tt.replaced {
			t.Errorf("%s: got %s and replaced %v, want %s and %d", name, got, plan.ReplacedData(), tt.want, tt.replaced)
		}
	}
}

func TestBrakes_RememberReplacedDataAfterAHandover(t *testing.T) {
	first := Decide(scene{isChild: true, rendered: "a/pvc.1", obsolete: "a/pvc.2 b/pvc", handedOver: "b/pvc", created: "a/pvc.3"}.observe(t))
	s := scene{isChild: true, rendered: "a/pvc.1 a/pvc.3", obsolete: "a/pvc.2"}.observe(t)
	s.Brakes = first.Brakes(func(o *Object) bool { return o.HandedOver })
	s.Timers = first.Timers()
	if replaced := Decide(s).ReplacedData(); len(replaced) != 1 {
		t.Errorf("the replaced data is %v, want a/pvc.2", replaced)
	}
}
