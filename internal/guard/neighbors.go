package guard

import (
	"maps"
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/labels"

	"zaentrum.io/zae/internal/kube/manifest"
)

// Neighbors are the Services and workloads in the namespace that do not belong to the addon.
type Neighbors struct {
	Services  []Neighbor // with their selectors
	Workloads []Neighbor // with their pod labels; a workload may appear once per pod
}

// Neighbor is a Service or workload that does not belong to the addon.
type Neighbor struct {
	Kind, Name string
	Labels     map[string]string
	// References lists the kind and name of each object that its pods reference, whether or not it exists.
	References [][2]string
}

func (n Neighbor) displayName() string {
	return sanitize(n.Kind, maxKind) + "/" + sanitize(n.Name, maxName)
}

// CheckNeighbors reports interference with other workloads: misrouted traffic, anti-affinity and name collisions. Pass
// the decorated objects that NeedNeighborCheck returns; unchanged objects were checked before they were deployed.
func CheckNeighbors(objects manifest.Set, n Neighbors) []Finding {
	return checkNeighbors(Rules(), objects, n)
}

func checkNeighbors(rules []Rule, objects manifest.Set, n Neighbors) []Finding {
	var found []Finding
	for _, m := range objects {
		o := &object{source: m.Source, id: m.ID(), root: value{raw: m.Tree}}
		for _, r := range rules {
			if r.neighbors == nil || !r.covers(o.id.Kind) {
				continue
			}
			for _, h := range r.neighbors(n, o) {
				found = append(found, r.finding(o.id.Kind, o.id.Name, o.source, h))
			}
		}
	}
	return found
}

// Selector returns a Service's selector or a workload's pod labels, and nil for other kinds.
func Selector(o manifest.Object) map[string]string {
	at := value{raw: o.Tree}
	switch o.ID().Kind {
	case kindService:
		return stringMap(at.at("spec", "selector"))
	case kindDeployment, kindJob:
		return stringMap(at.at("spec", "template", "metadata", "labels"))
	}
	return nil
}

// AntiAffinity returns the object's required pod anti-affinity terms.
func AntiAffinity(o manifest.Object) []any {
	obj := &object{id: o.ID(), root: value{raw: o.Tree}}
	var out []any
	for _, t := range obj.antiAffinityTerms() {
		out = append(out, t.raw)
	}
	return out
}

// References returns the sorted, unique kinds and names of the objects that a workload's pods reference.
func References(o manifest.Object) [][2]string {
	obj := &object{id: o.ID(), root: value{raw: o.Tree}}
	var out [][2]string
	add := func(kind string, names ...value) {
		for _, name := range names {
			if text := name.text(); text != "" {
				out = append(out, [2]string{kind, text})
			}
		}
	}
	add(kindServiceAccount, obj.pod().at("serviceAccountName"))
	add(kindSecret, slices.Concat(mountedSecrets(obj), pullSecrets(obj))...)
	add(kindConfigMap, references(obj, "configMap", "name", "configMapKeyRef", "configMapRef")...)
	for _, v := range obj.pod().at("volumes").items() {
		add(kindClaim, v.at("persistentVolumeClaim", "claimName"))
	}
	slices.SortFunc(out, func(a, b [2]string) int { return slices.Compare(a[:], b[:]) })
	return slices.Compact(out)
}

// NeedNeighborCheck returns the desired objects that could newly affect other workloads: those with a changed selector, pod
// label or anti-affinity, and new objects that pods can reference. It returns a CronJob as the Job that it runs.
func NeedNeighborCheck(desired, live manifest.Set) manifest.Set {
	liveByID := map[manifest.ID]manifest.Object{}
	for _, o := range live {
		liveByID[o.ID()] = o
	}
	return slices.DeleteFunc(slices.Clone(desired), func(o manifest.Object) bool {
		old, exists := liveByID[o.ID()]
		return !mayAffectNeighbors(o.AsJob(), old.AsJob(), exists)
	}).AsJobs()
}

func mayAffectNeighbors(desired, live manifest.Object, exists bool) bool {
	kind := desired.ID().Kind
	switch kind {
	case kindServiceAccount, kindSecret, kindConfigMap, kindClaim:
		return !exists
	}
	selector := Selector(desired)
	antiAffinity := AntiAffinity(desired)
	if len(selector) == 0 && len(antiAffinity) == 0 {
		return false
	}
	if !exists {
		return true
	}
	if kind == kindService { // removing a key widens the selector
		return !maps.Equal(selector, Selector(live))
	}
	// Other controllers may have added pod labels.
	hasNewLabels := len(selector) > 0 && !selectorMatches(selector, Selector(live))
	return hasNewLabels || !reflect.DeepEqual(antiAffinity, AntiAffinity(live))
}

func noForeignTraffic(n Neighbors, o *object) []hit {
	pods := o.template().at("metadata", "labels")
	podLabels := stringMap(pods)
	var hits []hit
	for _, s := range n.Services {
		if selectorMatches(s.Labels, podLabels) {
			hits = append(hits, pods.hit("its pods would receive traffic for %s", s.displayName()))
		}
	}
	return hits
}

func noForeignPods(n Neighbors, o *object) []hit {
	selector := o.root.at("spec", "selector")
	want := stringMap(selector)
	var hits []hit
	seen := map[[2]string]bool{}
	for _, w := range n.Workloads {
		if id := [2]string{w.Kind, w.Name}; selectorMatches(want, w.Labels) && !seen[id] {
			seen[id] = true
			hits = append(hits, selector.hit("selects pods of %s", w.displayName()))
		}
	}
	return hits
}

func noForeignAntiAffinity(n Neighbors, o *object) []hit {
	var hits []hit
	for _, t := range o.antiAffinityTerms() {
		selector := t.at("labelSelector")
		if selector.raw == nil {
			continue
		}
		want, err := selector.selector()
		if err != nil {
			continue
		}
		seen := map[[2]string]bool{}
		for _, w := range n.Workloads {
			if id := [2]string{w.Kind, w.Name}; !seen[id] && want.Matches(labels.Set(w.Labels)) {
				seen[id] = true
				hits = append(hits, selector.hit("blocks scheduling of the pods of %s", w.displayName()))
			}
		}
	}
	return hits
}

func noReferencedName(n Neighbors, o *object) []hit {
	for _, w := range n.Workloads {
		if slices.Contains(w.References, [2]string{o.id.Kind, o.id.Name}) {
			return []hit{o.root.at("metadata", "name").hit("%s already references this name and would use this object", w.displayName())}
		}
	}
	return nil
}

// selectorMatches reports whether a non-empty selector matches labels.
func selectorMatches(selector, labels map[string]string) bool {
	for k, v := range selector {
		if current, ok := labels[k]; !ok || current != v {
			return false
		}
	}
	return len(selector) > 0
}

func stringMap(v value) map[string]string {
	out := map[string]string{}
	for _, k := range v.keys() {
		out[k] = v.at(k).text()
	}
	return out
}
