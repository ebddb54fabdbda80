package plan

import (
	"reflect"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestMessages_DetailsFollowTheirSentences(t *testing.T) {
	t.Parallel()
	p := &v1alpha1.Plan{}
	Announce(p, "plain effect")
	AddGenerated(p, "key")
	Add(p, "downgrade", v1alpha1.PlanDetail{List: v1alpha1.PlanWarnings, ID: v1alpha1.DetailDowngrade})
	Warn(p, "plain warning")
	Add(p, "kept", v1alpha1.PlanDetail{List: v1alpha1.PlanWarnings, ID: v1alpha1.DetailKeptDowngrade})
	AddDataLoss(p, "loss")
	OmitFalseDowngrade(p, nil)

	shallowCopy := *p
	LimitMessages(&shallowCopy, 1)

	want := &v1alpha1.Plan{
		Warnings: []string{"plain warning", "kept"},
		Effects:  []string{"loss", "plain effect", "generates key"},
		Details: []v1alpha1.PlanDetail{
			{List: v1alpha1.PlanWarnings, Index: 1, ID: v1alpha1.DetailKeptDowngrade},
			{List: v1alpha1.PlanEffects, Index: 0, ID: v1alpha1.DetailDataDeleted},
			{List: v1alpha1.PlanEffects, Index: 2, ID: v1alpha1.DetailGenerated, Path: "key"},
		},
	}
	if !reflect.DeepEqual(p, want) {
		t.Errorf("got %+v, want %+v", p, want)
	}
}

// planWithEveryList has three messages in each list, except those to skip. skip may be nil.
func planWithEveryList(skip func(list v1alpha1.PlanList, id string) bool) *v1alpha1.Plan {
	p := &v1alpha1.Plan{}
	for _, list := range storedLists {
		for _, id := range []string{"first", "second", "third"} {
			id = string(list) + " " + id
			if skip == nil || !skip(list, id) {
				Add(p, id, v1alpha1.PlanDetail{List: list, ID: id})
			}
		}
	}
	return p
}

func TestWithout(t *testing.T) {
	t.Parallel()
	for _, removed := range []string{"warnings first", "warnings second", "warnings third", "unknown"} {
		p := planWithEveryList(nil)
		want := planWithEveryList(func(_ v1alpha1.PlanList, id string) bool { return id == removed })
		if got := Without(p, removed); !reflect.DeepEqual(got, want) {
			t.Errorf("without %s: got %+v, want %+v", removed, got, want)
		}
		if !reflect.DeepEqual(p, planWithEveryList(nil)) {
			t.Errorf("without %s: the plan was modified", removed)
		}
	}
	if got := Without(nil, "unknown"); got != nil {
		t.Errorf("got %+v for no plan, want nil", got)
	}
}

func TestWithout_DetailOfNoMessage(t *testing.T) {
	t.Parallel()
	for _, index := range []int32{-1, 1} {
		p := &v1alpha1.Plan{Warnings: []string{"a warning"}, Details: []v1alpha1.PlanDetail{{List: v1alpha1.PlanWarnings, Index: index, ID: "a"}}}
		if got := Without(p, "a"); len(got.Warnings) != 1 || len(got.Details) != 0 {
			t.Errorf("with the index %d: got %+v, want only the warning", index, got)
		}
	}
}

func TestClear(t *testing.T) {
	t.Parallel()
	got := planWithEveryList(nil)
	Clear(got, v1alpha1.PlanWarnings)
	want := planWithEveryList(func(list v1alpha1.PlanList, _ string) bool { return list == v1alpha1.PlanWarnings })
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestLimitMessages_KeepsAListAtTheLimit(t *testing.T) {
	t.Parallel()
	got := planWithEveryList(nil)
	LimitMessages(got, 3)
	if want := planWithEveryList(nil); !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestSetOwners_MarksOnlyViolations(t *testing.T) {
	t.Parallel()
	web := object("Service/web")
	p := &v1alpha1.Plan{}
	Add(p, "exists", v1alpha1.PlanDetail{List: v1alpha1.PlanViolations, ID: v1alpha1.DetailGuardrail, Object: web})
	Add(p, "no port", v1alpha1.PlanDetail{List: v1alpha1.PlanWarnings, ID: v1alpha1.DetailGuardrail, Object: web})
	SetOwners(p, map[v1alpha1.ObjectRef]string{web: "wiki"})
	if p.Details[0].Owner != "wiki" || p.Details[1].Owner != "" {
		t.Errorf("got %+v, want an owner only in the violation", p.Details)
	}
}

func TestFind(t *testing.T) {
	t.Parallel()
	stopped := &v1alpha1.Plan{}
	Warn(stopped, "another warning")
	Add(stopped, "stays stopped", v1alpha1.PlanDetail{List: v1alpha1.PlanWarnings, ID: v1alpha1.DetailScaledToZero})
	for name, tc := range map[string]struct {
		plan *v1alpha1.Plan
		want string
	}{
		"a match":  {stopped, "stays stopped"},
		"no match": {planWithEveryList(nil), ""},
		"no plan":  {nil, ""},
	} {
		if got := ScaledToZero(tc.plan); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}
