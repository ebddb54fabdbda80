package install

import (
	"cmp"
	"strings"

	templates "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/base/effect"
	"zaentrum.io/zae/internal/cli/helmcmd"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/kube/manifest"
)

// releasePlan is the plan of an install or uninstall. Effects is complete; the embedded plan has the details of its
// objects and data.
type releasePlan struct {
	*templates.Plan
	Effects []effect.Effect `json:"effects"`
}

func newReleasePlan(objects *templates.Plan, consequences []effect.Effect) releasePlan {
	effects := append([]effect.Effect{}, consequences...)
	for _, name := range cmp.Or(objects.Data, &templates.DataList{}).Objects {
		effects = append(effects, effect.DataLoss(name))
	}
	for _, c := range objects.Changes {
		name := manifest.ID{Kind: c.Kind, Namespace: c.Namespace, Name: c.Name}.String()
		effects = append(effects, effect.OnObject(string(c.Action), name))
	}
	effect.Sort(effects)
	return releasePlan{objects, effects}
}

func (plan releasePlan) print(p *ui.Printer, r *helmcmd.Release) {
	var before, after []effect.Effect
	for _, e := range plan.Effects {
		switch e.Kind {
		case effect.Data, effect.Object: // PrintPlan lists them
		case effect.Access:
			before = append(before, e)
		default:
			after = append(after, e)
		}
	}
	printEffects(p, before)
	r.PrintPlan(p, plan.Plan)
	printEffects(p, after)
}

// printEffects prints a hint that consecutive effects share only once.
func printEffects(p *ui.Printer, effects []effect.Effect) {
	for i, e := range effects {
		label := string(e.Kind) + ":"
		if e.Kind != effect.Warning {
			label = strings.ToUpper(label[:1]) + label[1:]
		}
		p.Message(ui.Style(ui.Changed, label), e.Message)
		if repeated := i+1 < len(effects) && effects[i+1].Hint == e.Hint; e.Hint != "" && !repeated {
			p.Message(ui.Style(ui.Normal, " "), e.Hint)
		}
	}
}
