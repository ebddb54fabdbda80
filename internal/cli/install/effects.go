package install

import (
	"cmp"
	"slices"
	"strings"

	templates "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/cli/helmcmd"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/kube/manifest"
)

type effectKind string

const (
	effectData     effectKind = "data"
	effectAccess   effectKind = "access"
	effectObject   effectKind = "object"
	effectAddress  effectKind = "address"
	effectDowntime effectKind = "downtime"
	effectBackups  effectKind = "backups"
	effectOperator effectKind = "operator"
	effectKept     effectKind = "kept"
	effectWarning  effectKind = "warning"
)

var effectOrder = []effectKind{
	effectData, effectAccess, effectObject, effectAddress, effectDowntime, effectBackups, effectOperator, effectKept, effectWarning,
}

// effect is one thing that an install or uninstall does, directly or through a controller. Message is complete without
// the other fields, which are for scripts.
type effect struct {
	Kind    effectKind `json:"kind"`
	Message string     `json:"message"`
	Subject string     `json:"subject,omitempty"`
	From    string     `json:"from,omitempty"`
	To      string     `json:"to,omitempty"`
	UsedBy  []string   `json:"usedBy,omitempty"`
	Hint    string     `json:"hint,omitempty"`
}

// releasePlan is the plan of an install or uninstall. Effects is complete; the embedded plan has the details of its
// objects and data.
type releasePlan struct {
	*templates.Plan
	Effects []effect `json:"effects"`
}

func newReleasePlan(objects *templates.Plan, consequences []effect) releasePlan {
	effects := append([]effect{}, consequences...)
	for _, name := range cmp.Or(objects.Data, &templates.DataList{}).Objects {
		effects = append(effects, effect{Kind: effectData, Subject: name, Message: "deletes the data in " + name})
	}
	for _, c := range objects.Changes {
		name := manifest.ID{Kind: c.Kind, Namespace: c.Namespace, Name: c.Name}.String()
		effects = append(effects, effect{Kind: effectObject, Subject: name, Message: string(c.Action) + " " + name})
	}
	slices.SortStableFunc(effects, func(a, b effect) int { return slices.Index(effectOrder, a.Kind) - slices.Index(effectOrder, b.Kind) })
	return releasePlan{objects, effects}
}

func (plan releasePlan) print(p *ui.Printer, r *helmcmd.Release) {
	var before, after []effect
	for _, e := range plan.Effects {
		switch e.Kind {
		case effectData, effectObject: // PrintPlan lists them
		case effectAccess:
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
func printEffects(p *ui.Printer, effects []effect) {
	for i, e := range effects {
		label := string(e.Kind) + ":"
		if e.Kind != effectWarning {
			label = strings.ToUpper(label[:1]) + label[1:]
		}
		p.Printf("%s %s\n", ui.Style(ui.Changed, label), e.Message)
		if repeated := i+1 < len(effects) && effects[i+1].Hint == e.Hint; e.Hint != "" && !repeated {
			p.Printf("  %s\n", e.Hint)
		}
	}
}
