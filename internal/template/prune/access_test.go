package prune

import (
	"fmt"
	"slices"
	"testing"

	"zaentrum.io/zae/internal/kube/manifest"
)

// describeAccess returns what a plan does to the access of its first object.
func describeAccess(plan Plan) string {
	d := plan.Decisions[0]
	reported := slices.ContainsFunc(plan.RemainingAccess(), func(o manifest.Object) bool { return o.Unstructured().GetUID() == d.UID })
	switch {
	case d.Reduces() && d.Remainder.Tree["spec"] != nil:
		return fmt.Sprint(d.Action, " ", d.Remainder.Tree["spec"])
	case d.Reduces():
		return fmt.Sprint(d.Action, " ", d.Remainder.Tree["subjects"])
	case reported:
		return fmt.Sprint(d.Action, ", reported")
	default:
		return string(d.Action)
	}
}

const emptyProject = " map[destinations:[map[namespace:a]] roles:[map[groups:[] jwtTokens:[map[id:ci]] name:owner policies:[]]]]"

// Each object is held by its own instance, and then by the parent of a retired one.
func TestDecide_AHoldEndsOnlyAccess(t *testing.T) {
	for _, tt := range []struct {
		scene scene
		want  string
	}{
		{scene{obsolete: "a/crew"}, "Delete"},
		{scene{obsolete: "a/config.grant"}, "Delete"},
		{scene{obsolete: "a/policy.grant"}, "Delete"},
		{scene{obsolete: "a/config"}, "Keep"},
		{scene{obsolete: "a/pvc.grant"}, "Keep, reported"},
		{scene{obsolete: "a/role"}, "Keep, reported"},
		{scene{obsolete: "a/key"}, "Keep, reported"},
		{scene{obsolete: "a/policy"}, "Keep, reported"},
		{scene{obsolete: "a/opening"}, "Keep, reported"},
		{scene{obsolete: "a/denial"}, "Keep"},
		{scene{obsolete: "a/crew.orphan"}, "Keep"},
		{scene{obsolete: "a/child"}, "Retire"},
		{scene{obsolete: "a/operators"}, "Keep [map[kind:ServiceAccount name:controller namespace:zae]]"},
		{scene{obsolete: "a/operators", ignored: "subjects"}, "Keep, reported"},
		{scene{obsolete: "a/crew", ignored: "subjects"}, "Keep, reported"},
		{scene{obsolete: "a/crew", ignored: "metadata.annotations spec.absent"}, "Delete"},
		{scene{obsolete: "a/crew", appliedOnce: true}, "Keep, reported"},
		{scene{obsolete: "a/project.grant", ignored: "spec.roles[*].jwtTokens"}, "Keep" + emptyProject},
		{scene{obsolete: "a/project.grant.orphan"}, "Keep" + emptyProject},
		{scene{obsolete: "a/project.grant", ignored: "spec.roles[*].groups"}, "Keep, reported"},
		{scene{obsolete: "a/project"}, "Keep"},
	} {
		own := tt.scene
		own.obsolete += " abcdefghijk/limits"
		retired := tt.scene
		retired.mode = Retired
		retired.heldAbove = true

		for _, c := range []scene{own, retired} {
			plan := Decide(c.observe(t))
			d := plan.Decisions[0]
			if got := describeAccess(plan); got != tt.want || d.AwaitsApproval == d.Removes() {
				t.Errorf("%+v: got %q, awaiting approval: %t; want %q", c, got, d.AwaitsApproval, tt.want)
			}
		}
	}
}

func TestDecide_OnlyADroppedProjectLosesItsMembers(t *testing.T) {
	for c, want := range map[scene]string{
		{mode: TornDown, obsolete: "a/project.grant.orphan"}:                    "Orphan" + emptyProject,
		{mode: TornDown, obsolete: "a/project.grant.orphan", rootDeleted: true}: "Orphan",
		{mode: TornDown, obsolete: "a/project.grant"}:                           "Delete",
		{mode: TornDown, obsolete: "a/operators.orphan"}:                        "Orphan",
	} {
		if got := describeAccess(Decide(c.observe(t))); got != want {
			t.Errorf("%+v: got %q, want %q", c, got, want)
		}
	}
}

// The digest must not change when the grants are gone, or an early approval would be ignored.
func TestPlan_HeldOmitsGrants(t *testing.T) {
	const limits = "abcdefghijk/limits"
	before := Decide(scene{obsolete: limits + " ab/crew"}.observe(t)).Held(0)
	after := Decide(scene{obsolete: limits}.observe(t)).Held(0)
	if before.Count != 11 || before.Digest != after.Digest {
		t.Errorf("got %+v with the grants, and %+v without them", before, after)
	}
	if held := Decide(scene{obsolete: "abcdefghijk/crew"}.observe(t)).Held(0); held != nil {
		t.Errorf("grants alone need the approval %+v", held)
	}
}
