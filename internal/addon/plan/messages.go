package plan

import (
	"cmp"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/values"
)

// A plan stores its messages as four lists of sentences, and Details refers to them by position. Only this file knows
// that encoding. Other code works with one list of messages.

// message is a sentence with its detail. List is always set, and ID is empty if no program reads the message.
type message struct {
	v1alpha1.PlanDetail
	sentence string
}

type messages []message

var storedLists = []v1alpha1.PlanList{v1alpha1.PlanValuesErrors, v1alpha1.PlanViolations, v1alpha1.PlanWarnings, v1alpha1.PlanEffects}

func sentences(p *v1alpha1.Plan, list v1alpha1.PlanList) *[]string {
	switch list {
	case v1alpha1.PlanValuesErrors:
		return &p.ValuesErrors
	case v1alpha1.PlanViolations:
		return &p.Violations
	case v1alpha1.PlanWarnings:
		return &p.Warnings
	default:
		return &p.Effects
	}
}

// load decodes a plan's messages. It ignores details that refer to no message, such as those of a later release's lists.
func load(p *v1alpha1.Plan) (all messages) {
	for _, list := range storedLists {
		byIndex := map[int]v1alpha1.PlanDetail{}
		for _, d := range p.Details {
			if d.List == list {
				byIndex[int(d.Index)] = d
			}
		}
		for i, sentence := range *sentences(p, list) {
			detail := byIndex[i]
			detail.List = list
			all = append(all, message{detail, sentence})
		}
	}
	return all
}

// loadAnyRelease is load for a plan that may have been stored without details.
func loadAnyRelease(p *v1alpha1.Plan) messages {
	if len(p.Details) == 0 {
		return legacyMessages(p)
	}
	return load(p)
}

// store replaces a plan's messages. It does not modify the previous slices, which copies of the plan may share.
func (all messages) store(p *v1alpha1.Plan) {
	p.Details = nil
	for _, list := range storedLists {
		*sentences(p, list) = nil
		for _, m := range all.in(list) {
			Add(p, m.sentence, m.PlanDetail)
		}
	}
}

func (all messages) in(list v1alpha1.PlanList) (found messages) {
	for _, m := range all {
		if m.List == list {
			found = append(found, m)
		}
	}
	return found
}

func (all messages) without(matches func(message) bool) messages {
	return slices.DeleteFunc(slices.Clone(all), matches)
}

// Add appends a sentence to the list that its detail names. The detail is stored only if it has an ID.
func Add(p *v1alpha1.Plan, sentence string, d v1alpha1.PlanDetail) {
	list := sentences(p, d.List)
	if d.ID != "" {
		d.Index = int32(len(*list)) // the size of a render is limited
		p.Details = append(p.Details, d)
	}
	*list = append(*list, sentence)
}

// Warn adds warnings that no program reads.
func Warn(p *v1alpha1.Plan, warnings ...string) {
	for _, sentence := range warnings {
		Add(p, sentence, v1alpha1.PlanDetail{List: v1alpha1.PlanWarnings})
	}
}

// Announce adds effects that no program reads.
func Announce(p *v1alpha1.Plan, effects ...string) {
	for _, sentence := range effects {
		Add(p, sentence, v1alpha1.PlanDetail{List: v1alpha1.PlanEffects})
	}
}

// AddEffect adds an effect on an object. text follows the object's name.
func AddEffect(p *v1alpha1.Plan, id string, o v1alpha1.ObjectRef, text string) {
	Add(p, o.String()+" "+text, v1alpha1.PlanDetail{List: v1alpha1.PlanEffects, ID: id, Object: o, Text: text})
}

// AddGenerated adds the effect for a newly generated input.
func AddGenerated(p *v1alpha1.Plan, path string) {
	Add(p, "generates "+path, v1alpha1.PlanDetail{List: v1alpha1.PlanEffects, ID: v1alpha1.DetailGenerated, Path: path})
}

func addValuesError(p *v1alpha1.Plan, e values.Error) {
	d := v1alpha1.PlanDetail{List: v1alpha1.PlanValuesErrors, ID: cmp.Or(e.ID, v1alpha1.DetailInvalid), Path: e.Path, Keyword: e.Keyword}
	if e.Path != "" {
		d.Text = e.Message
	}
	if e.Secret != "" {
		d.Object = v1alpha1.ObjectRef{Kind: "Secret", Name: e.Secret}
	}
	Add(p, e.String(), d)
}

// Clear empties a list of messages.
func Clear(p *v1alpha1.Plan, list v1alpha1.PlanList) {
	load(p).without(func(m message) bool { return m.List == list }).store(p)
}

// Without returns a copy of a plan as it would be stored without the messages that have an ID. Unlike store, it keeps
// the order of the details. p may be nil.
func Without(p *v1alpha1.Plan, id string) *v1alpha1.Plan {
	if p == nil {
		return nil
	}

	out := *p
	for {
		i := slices.IndexFunc(out.Details, func(d v1alpha1.PlanDetail) bool { return d.ID == id })
		if i < 0 {
			return &out
		}
		removeMessage(&out, i)
	}
}

// removeMessage removes a detail and its sentence. It does not modify the previous slices.
func removeMessage(p *v1alpha1.Plan, detail int) {
	removed := p.Details[detail]
	p.Details = slices.Concat(p.Details[:detail], p.Details[detail+1:])

	list := sentences(p, removed.List)
	if i := int(removed.Index); i >= 0 && i < len(*list) {
		*list = slices.Concat((*list)[:i], (*list)[i+1:])
	}

	for i, d := range p.Details {
		if d.List == removed.List && d.Index > removed.Index {
			p.Details[i].Index--
		}
	}
}

// SetOwners names the other addon in each violation about one of its objects.
func SetOwners(p *v1alpha1.Plan, owners map[v1alpha1.ObjectRef]string) {
	all := load(p)
	for i, m := range all {
		if m.List == v1alpha1.PlanViolations {
			all[i].Owner = owners[m.Object]
		}
	}
	all.store(p)
}

// LimitMessages shortens each list of messages to limit entries, the last of which counts the omitted ones.
func LimitMessages(p *v1alpha1.Plan, limit int) {
	all := load(p)
	var limited messages
	for _, list := range storedLists {
		kept := all.in(list)
		if len(kept) > limit {
			more := message{v1alpha1.PlanDetail{List: list}, display.More(len(kept) - limit + 1)}
			kept = append(kept[:limit-1], more)
		}
		limited = append(limited, kept...)
	}
	limited.store(p)
}

// Find returns the first message whose detail matches, or "". p may be nil.
func Find(p *v1alpha1.Plan, matches func(v1alpha1.PlanDetail) bool) string {
	if p == nil {
		return ""
	}
	for _, m := range loadAnyRelease(p) {
		if matches(m.PlanDetail) {
			return m.sentence
		}
	}
	return ""
}
