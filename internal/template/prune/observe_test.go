package prune

import (
	"fmt"
	"testing"

	"zaentrum.io/zae/internal/template"
)

func TestObserveAndDecide(t *testing.T) {
	for _, tt := range []struct {
		name  string
		scene scene
		want  string
	}{
		{
			name:  "every tenant loses its volume",
			scene: scene{rendered: "abc/namespace", obsolete: "abc/pvc abc/key abc/binding"},
			want:  "DataHeld Obsolete",
		},
		{
			name:  "half of the volumes",
			scene: scene{rendered: "abc/namespace abc/pvc.1", obsolete: "abc/pvc"},
			want:  "GracePeriod",
		},
		{
			name:  "one of three tenants leaves",
			scene: scene{rendered: "bc/namespace bc/pvc", obsolete: "a/namespace a/pvc"},
			want:  "GracePeriod",
		},
		{
			name:  "the only tenant with volumes leaves",
			scene: scene{rendered: "bcd/namespace", obsolete: "a/namespace a/pvc.1 a/pvc.2"},
			want:  "GracePeriod",
		},
		{
			name:  "the only tenant leaves",
			scene: scene{obsolete: "a/namespace a/pvc a/policy"},
			want:  "DataHeld AwaitsNamespace",
		},
		{
			name:  "a Namespace waits",
			scene: scene{rendered: "z/namespace", obsolete: "a/namespace a/policy a/limits a/quota"},
			want:  "GracePeriod AwaitsNamespace",
		},
		{
			name:  "what does not wait with it",
			scene: scene{rendered: "z/namespace", obsolete: "a/namespace a/binding a/key a/secret-quota a/policy.grant a/config b/policy"},
			want:  "GracePeriod Obsolete",
		},
		{
			name:  "the Namespace of a retired child",
			scene: scene{mode: Retired, obsolete: "a/namespace a/policy a/binding a/key"},
			want:  "AwaitsParent AwaitsNamespace Obsolete",
		},
		{
			name:  "a failure elsewhere keeps the Namespace",
			scene: scene{obsolete: "a/namespace a/policy", failed: "b/config"},
			want:  "NearFailure AwaitsNamespace",
		},
		{
			name:  "a Namespace that is to be orphaned",
			scene: scene{mode: Retired, obsolete: "a/namespace.orphan a/policy a/policy.delete"},
			want:  "AwaitsParent Obsolete",
		},
		{
			name:  "a teardown",
			scene: scene{mode: TornDown, obsolete: "a/namespace a/policy"},
			want:  "TeardownOrder Obsolete",
		},
		{
			name:  "a Namespace holds a key with the policy Orphan",
			scene: scene{obsolete: "a/namespace a/key.orphan"},
			want:  "Orphaned",
		},
		{
			name:  "the same beside a failure",
			scene: scene{obsolete: "a/namespace a/key.orphan", failed: "b/config"},
			want:  "Orphaned",
		},
		{
			name:  "the Namespace has the policy Delete",
			scene: scene{rendered: "z/namespace", obsolete: "a/namespace.delete a/key.orphan"},
			want:  "GracePeriod Orphaned",
		},
		{
			name:  "a child has that key",
			scene: scene{obsolete: "a/namespace a/child", beneath: "a/key.orphan"},
			want:  "Orphaned Obsolete",
		},
		{
			name:  "a child has both, and so loses no data",
			scene: scene{obsolete: "a/child", beneath: "a/namespace a/key.orphan"},
			want:  "Obsolete",
		},
		{
			name:  "the owner of that key in a retired child",
			scene: scene{mode: Retired, obsolete: "a/config a/key.orphan.owned"},
			want:  "AwaitsParent",
		},
		{
			name:  "a key is handed over",
			scene: scene{mode: Retired, obsolete: "a/namespace a/key", handedOver: "a/key"},
			want:  "DataHandedOver AwaitsSuccessor",
		},
		{
			name:  "a child's key is handed over",
			scene: scene{obsolete: "a/namespace a/child", beneath: "a/key", handedOver: "a/key"},
			want:  "DataHandedOver ChildHandsOver",
		},
		{
			name:  "an adopted key is pruned",
			scene: scene{obsolete: "a/pvc.adopted a/key.adopted"},
			want:  "Orphaned Obsolete",
		},
		{
			name:  "an offboarded child has an adopted key",
			scene: scene{mode: TornDown, obsolete: "a/key.adopted"},
			want:  "Obsolete",
		},
		{
			name:  "the root is deleted",
			scene: scene{mode: TornDown, rootDeleted: true, obsolete: "a/namespace a/key.adopted"},
			want:  "Orphaned",
		},
		{
			name:  "the other keys of a deleted root",
			scene: scene{mode: TornDown, rootDeleted: true, obsolete: "a/key a/key.adopted.delete"},
			want:  "Obsolete",
		},
	} {
		if got := reasons(Decide(tt.scene.observe(t))); got != tt.want {
			t.Errorf("%s: the reasons for %s are %s, want %s", tt.name, tt.scene.obsolete, got, tt.want)
		}
	}
}

func TestPlan_ReportsWaitingPolicies(t *testing.T) {
	s := scene{rendered: "z/namespace", obsolete: "a/namespace a/policy a/quota a/binding"}.observe(t)
	for _, s.Relatives.AnyUnsettled = range []bool{false, true} {
		plan := Decide(s)
		got := fmt.Sprint(template.QualifiedIDs(plan.RemainingAccess()), plan.Kept(1))
		const want = "[NetworkPolicy/a/policy] [{GracePeriod 1 [Namespace/a]} {AwaitsNamespace 2 [NetworkPolicy/a/policy]}]"
		if got != want {
			t.Errorf("with %+v: got %s, want %s", s.Relatives, got, want)
		}
	}
}

func TestPlan_OrphansDataIn(t *testing.T) {
	for c, want := range map[scene]bool{
		{obsolete: "a/pvc.orphan"}:                                   true,
		{obsolete: "a/pvc.adopted", mode: Failed}:                    true,
		{obsolete: "a/child", beneath: "a/pvc.orphan"}:               true,
		{obsolete: "a/child", beneath: "a/pvc"}:                      false,
		{obsolete: "a/pvc a/config.orphan"}:                          false,
		{obsolete: "a/namespace.orphan"}:                             false,
		{obsolete: "a/pvc.orphan", handedOver: "a/pvc.orphan"}:       false,
		{obsolete: "a/child", beneath: "a/pvc", handedOver: "a/pvc"}: false,
	} {
		if got := Decide(c.observe(t)).OrphansDataIn().Has("a"); got != want {
			t.Errorf("%+v: got %t, want %t", c, got, want)
		}
	}
}
