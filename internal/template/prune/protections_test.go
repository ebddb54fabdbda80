package prune

import (
	"fmt"
	"testing"

	"zaentrum.io/zae/internal/template"
)

func TestObserve_OrphansProtectionsWithWhatTheyProtect(t *testing.T) {
	const (
		exempt = "a/policy.grant a/policy.delete a/secret-quota a/binding a/role a/config"
		none   = "[]"
	)
	for name, tt := range map[string]struct {
		scene scene
		want  string // the orphans
	}{
		"an orphaned Namespace": {
			scene{obsolete: "a/namespace.orphan a/policy a/limits a/quota b/policy " + exempt},
			"[Namespace/a NetworkPolicy/a/policy LimitRange/a/limits ResourceQuota/a/quota]",
		},
		"a Namespace that stays for its volume": {
			scene{mode: TornDown, obsolete: "a/namespace a/pvc.orphan a/policy"},
			"[Namespace/a PersistentVolumeClaim/a/pvc.orphan NetworkPolicy/a/policy]",
		},
		"an orphaned volume alone":                 {scene{obsolete: "a/pvc.orphan a/policy"}, "[PersistentVolumeClaim/a/pvc.orphan]"},
		"a Namespace for another tenant":           {scene{obsolete: "a/namespace a/policy", handedOver: "a/namespace"}, "[Namespace/a]"},
		"a Namespace that the parent has orphaned": {scene{obsolete: "ab/policy", orphaned: "a"}, "[NetworkPolicy/a/policy]"},
		"an edit in such a Namespace":              {scene{rendered: "a/config", obsolete: "a/policy", orphaned: "a"}, none},
		"a Namespace that a child orphans":         {scene{obsolete: "a/policy a/child", beneath: "a/namespace.orphan"}, "[NetworkPolicy/a/policy]"},
		"a Namespace that a child deletes":         {scene{obsolete: "a/policy a/child", beneath: "a/namespace"}, none},
		"a pruned root": {
			scene{mode: TornDown, keepsData: true, obsolete: "a/pvc.delete a/key ab/policy " + exempt},
			"[PersistentVolumeClaim/a/pvc.delete NetworkPolicy/a/policy]",
		},
		"its service": {
			scene{mode: TornDown, keepsData: true, obsolete: "a/database.delete a/policy"},
			"[PostgresCluster/a/database.delete NetworkPolicy/a/policy]",
		},
		"the data of its child":  {scene{mode: TornDown, keepsData: true, obsolete: "ab/policy a/child", beneath: "a/pvc"}, "[NetworkPolicy/a/policy]"},
		"the data of a relative": {scene{mode: TornDown, keepsData: true, obsolete: "ab/policy", dataLeftIn: "b"}, "[NetworkPolicy/b/policy]"},
		"a deleted root":         {scene{mode: TornDown, rootDeleted: true, obsolete: "a/namespace a/pvc a/policy"}, none},
	} {
		orphans := Decide(tt.scene.observe(t)).Select(func(d Decision) bool { return d.Action == Orphan })
		if got := fmt.Sprint(template.QualifiedIDs(orphans)); got != tt.want {
			t.Errorf("%s: the orphans are %s, want %s", name, got, tt.want)
		}
	}
}

func TestObserve_ProtectionsWaitAsLongAsTheirNamespace(t *testing.T) {
	for c, want := range map[scene]string{
		{obsolete: "a/namespace.orphan a/policy", failed: "b/config"}:       "NearFailure",
		{obsolete: "a/namespace a/key.orphan a/policy", failed: "a/config"}: "Orphaned",
	} {
		if got := reasons(Decide(c.observe(t))); got != want {
			t.Errorf("%+v: the reasons are %s, want %s", c, got, want)
		}
	}
}
