package prune

import (
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

var now = time.Unix(1_000_000, 0)

const (
	objectUID = types.UID("object")
	dataUID   = types.UID("data")
)

// A dimension holds the alternatives for one part of a situation, by name.
type dimension map[string]func(*Situation)

func fact(set func(*Object)) func(*Situation) {
	return func(s *Situation) { set(&s.Objects[0]) }
}

func withData(o *Object) {
	o.DataUIDs = []types.UID{dataUID}
	o.Impact.Data = oneObject
	o.MayHaveMoved = true
}

func withoutImpact(o *Object) {
	o.DataUIDs = nil
	o.Access = false
	o.Impact = template.Impact{}
}

var (
	oneObject = make(manifest.Set, 1)
	theData   = sets.New(dataUID)
	longAgo   = timerSet{}.update([]types.UID{objectUID}, now.Add(-time.Hour))
	theDigest = digest([]*Object{{UID: objectUID}})
)

func unchanged(*Situation) {}

var dimensions = []dimension{
	{
		"applied":    func(s *Situation) { s.Mode = Applied },
		"failed":     func(s *Situation) { s.Mode = Failed },
		"retired":    func(s *Situation) { s.Mode = Retired },
		"held above": func(s *Situation) { s.Mode, s.HeldAbove = Retired, true },
		"torn down":  func(s *Situation) { s.Mode = TornDown },
	},
	{
		"an object":           unchanged,
		"in a left namespace": fact(func(o *Object) { o.MayHaveMoved = true }),
		"an owner of data":    fact(func(o *Object) { o.OwnsData = true }),
		"a Secret with keys":  fact(func(o *Object) { o.Impact.Keys, o.Access = true, true }),
		"data":                fact(withData),
		"fields":              fact(func(o *Object) { o.Fields = true }),
		"a grant":             fact(func(o *Object) { o.Grant = true }),
		"a revocable grant":   fact(func(o *Object) { o.Grant, o.Revocable = true, true }),
		"a renamed grant":     fact(func(o *Object) { o.Grant, o.Replacements = true, oneObject }),
		"a policy in an obsolete Namespace": func(s *Situation) {
			namespace := Object{UID: "namespace", Namespace: "home"}
			withData(&namespace)
			s.Objects[0].Restricts = "home"
			s.Objects = append(s.Objects, namespace)
		},
		"a child":             fact(func(o *Object) { o.Child, o.MayHaveMoved = true, true }),
		"a child that grants": fact(func(o *Object) { o.Child, o.Grant = true, true }),
		"a child with data":   fact(func(o *Object) { o.Child = true; withData(o) }),
	},
	{
		"lost":     unchanged,
		"orphaned": fact(func(o *Object) { o.Orphan, o.Revocable = true, false; withoutImpact(o) }),
		"with a successor": fact(func(o *Object) {
			o.HandedOver = !o.Child && !o.Fields
			o.HandsOverData = o.HandedOver && o.hasData()
			o.HandsOverBeneath = o.Child
			if o.HandedOver {
				withoutImpact(o)
			}
		}),
	},
	{
		"no obstacle":     unchanged,
		"near a failure":  fact(func(o *Object) { o.NearFailure = true }),
		"replaced":        fact(func(o *Object) { o.Replaced = true }),
		"with dependents": fact(func(o *Object) { o.HasDependents = true }),
		"required":        fact(func(o *Object) { o.Required = !o.Grant }),
		"incomplete":      func(s *Situation) { s.Incomplete = true },
	},
	{
		"settled":               unchanged,
		"a relative renders":    func(s *Situation) { s.Relatives = Relatives{Unsettled: true, AnyUnsettled: true} },
		"an outsider renders":   func(s *Situation) { s.Relatives.AnyUnsettled = true },
		"a relative has failed": func(s *Situation) { s.Relatives.Unrendered = "other" },
	},
	{
		"no brake":         unchanged,
		"most of the data": func(s *Situation) { s.Brakes.Data = template.Brake{Baseline: 2}.Record(1, now, time.Hour) },
		"a mass deletion":  func(s *Situation) { s.Objects[0].Weight = 100 },
		"engaged":          func(s *Situation) { s.Brakes = Brakes{Objects: template.Brake{Engaged: true}} },
	},
	{
		"a root":            func(s *Situation) { s.Own.Cleared = theData },
		"approved":          func(s *Situation) { s.Approval = theDigest },
		"a stale approval":  func(s *Situation) { s.Approval = digest([]*Object{{UID: "recreated"}}) },
		"not counted":       func(s *Situation) { s.Parent = &Verdict{} },
		"held by parent":    func(s *Situation) { s.Parent, s.ParentEngaged = &Verdict{Held: true}, true },
		"cleared by parent": func(s *Situation) { s.Parent, s.Own.Cleared = &Verdict{Cleared: theData}, theData },
		"parent's approval": func(s *Situation) { s.Parent = &Verdict{Approved: theData} },
	},
	{
		"just obsolete": unchanged,
		"long obsolete": func(s *Situation) { s.Timers = Timers{grants: longAgo, data: longAgo} },
	},
}

// combine calls visit for each choice of one alternative from every dimension.
func combine(s Situation, names []string, dimensions []dimension, visit func(Situation, []string)) {
	if len(dimensions) == 0 {
		visit(s, names)
		return
	}
	for name, change := range dimensions[0] {
		next := s
		next.Objects = slices.Clone(s.Objects)
		change(&next)
		combine(next, append(names, name), dimensions[1:], visit)
	}
}

func TestDecide_EveryCombination(t *testing.T) {
	base := Situation{
		Objects: []Object{{UID: objectUID, Weight: 1, Impact: template.Impact{Objects: 1}}},
		Size:    100, DataSize: template.DataCount{"": 2}, Now: now, GracePeriod: time.Minute, BrakeWindow: time.Hour,
	}
	used := sets.New[Reason]()
	combine(base, nil, dimensions, func(s Situation, names []string) {
		d := Decide(s).Decisions[0]
		used.Insert(d.Reason)
		if problem := violation(s, d); problem != "" {
			t.Fatalf("%s: %s, because of %s: %s", strings.Join(names, ", "), d.Action, d.Reason, problem)
		}
	})
	for _, rule := range Rules {
		if !used.Has(rule.Reason) {
			t.Errorf("no combination has the reason %s", rule.Reason)
		}
	}
}

// violation states the promises without the order of the rules.
func violation(s Situation, d Decision) string {
	o := d.Object
	stays := d.Action == Keep || d.Action == Retire
	waited := len(s.Timers.data.since) > 0
	approved := s.Approval == theDigest || (s.Parent != nil && len(s.Parent.Approved) > 0)
	if stays && d.Exit == "" {
		return "an object stays without an exit"
	}
	if stays && o.Grant {
		brake := d.Reason == Held && (o.Weight > 10 || s.Brakes.Objects.Engaged || s.Approval == theDigest)
		brake = (brake || s.HeldAbove) && !o.Revocable
		twoSeconds := d.Until.After(now) && d.Until.Sub(now) <= 2*time.Second
		childrenFirst := s.Mode == TornDown && o.HasDependents // their teardown may need the grant
		if !brake && !twoSeconds && !childrenFirst {
			return "only the two-second wait may keep a grant, or a brake if a revert would not restore it"
		}
	}
	if o.Required && d.Action == Delete {
		return "an object is deleted before those that require it"
	}
	if s.HeldAbove && d.Removes() && !o.Revocable && d.Reason != DataHandedOver {
		return "a held child does more than end access"
	}
	if stays && o.Revokes() && !o.Grant && !s.HeldAbove && slices.Contains([]Reason{GracePeriod, AwaitsParent, RelativeFailed}, d.Reason) {
		return "a key waits like data"
	}
	if d.Action == Delete && !o.Grant && (o.HandedOver || o.Orphan || (s.Incomplete && !o.Revokes())) {
		return "only a grant may be deleted despite a successor, a policy or unseen objects"
	}
	if d.Action == Delete && !o.Grant && o.HandsOverBeneath && s.Mode != TornDown && d.Reason != Approved {
		return "a child is deleted before its handover"
	}
	if d.Reason == Approved && !approved {
		return "there is no approval"
	}
	if d.Action == Delete && o.hasData() && s.Mode != TornDown && d.Reason != Approved {
		counted := s.Parent == nil || len(s.Parent.Cleared) > 0
		if s.Mode != Applied || !waited || !counted || s.Relatives != (Relatives{}) {
			return "data is pruned without its grace period or an approval"
		}
	}
	if s.Mode.hasBrakes() && !o.HandedOver {
		held := o.Weight > 10 || (s.Brakes.Objects.Engaged && o.hasData())
		if d.Action == Delete && d.Reason != Approved && len(s.Brakes.Data.Recent) > 0 && o.hasData() && !o.Child {
			return "most of the data is deleted without an approval"
		}
		if d.Action == Delete && d.Reason != Approved && held && !o.Revocable {
			return "a held object is deleted"
		}
	}
	if s.Mode == Retired && s.ParentEngaged && d.Action == Delete && !o.Revokes() {
		return "a retired child deletes what its parent holds"
	}
	if d.Reason == RelativeFailed && !o.MayHaveMoved {
		return "an object that cannot have moved waits for a relative"
	}
	released := approved && d.Reason == Required
	if held := s.HeldAbove || (s.Mode.hasBrakes() && o.Weight > 10 && !released); held && d.Action == Retire && !d.AwaitsApproval {
		return "a child gets the ordinary mark although a brake holds it"
	}
	return ""
}
