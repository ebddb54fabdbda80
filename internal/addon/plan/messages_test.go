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
