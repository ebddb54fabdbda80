package compare

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
)

// pair is an object in both versions. A side that does not render it has a nil Tree.
type pair struct{ before, after manifest.Object }

func (p pair) ref() v1alpha1.ObjectRef {
	if p.after.Tree == nil {
		return refOf(p.before)
	}
	return refOf(p.after)
}

func refOf(o manifest.Object) v1alpha1.ObjectRef {
	id := o.ID()
	return v1alpha1.ObjectRef{Kind: id.Kind, Name: id.Name}
}

// pairs matches objects by kind and name, and the remaining Jobs by their names without version.
func (c *comparer) pairs() (all []pair) {
	added := slices.Clone(c.after.Objects)
	take := func(p *pair, matches func(manifest.Object) bool) {
		if i := slices.IndexFunc(added, matches); i >= 0 {
			p.after = added[i]
			added = slices.Delete(added, i, i+1)
		}
	}
	for _, o := range c.before.Objects {
		p, ref := pair{before: o}, refOf(o)
		take(&p, func(other manifest.Object) bool { return refOf(other) == ref })
		all = append(all, p)
	}
	for i, p := range all {
		if ref := p.ref(); p.after.Tree == nil && ref.Kind == "Job" {
			stem := c.before.stem(ref.Name)
			take(&all[i], func(other manifest.Object) bool {
				return other.ID().Kind == "Job" && c.after.stem(other.ID().Name) == stem
			})
		}
	}
	for _, o := range added {
		all = append(all, pair{after: o})
	}
	return all
}

func (c *comparer) compareObjects() {
	list := newAllowList(c)
	for _, p := range c.pairs() {
		switch ref := p.ref(); {
		case p.after.Tree == nil && p.before.ID().IsDataKind():
			c.add(Finding{ID: ClaimDeleted, Object: ref, Problem: c.claimProblem(ref)})
		case p.after.Tree == nil:
			c.add(Finding{ID: ObjectRemoved, Object: ref, Problem: "is no longer rendered"})
		case p.before.Tree == nil && list.isGeneratedSecret(p.after):
			c.add(Finding{ID: GeneratedAdded, Object: ref, Problem: "is added for new generated values"})
		case p.before.Tree == nil:
			c.add(Finding{ID: ObjectAdded, Object: ref, Problem: "is added"})
		default:
			c.compareFields(p, list)
		}
		c.compareMounts(p)
		c.checkNewContainers(p, list.repositories)
		c.compareWarnings(refOf(p.before), refOf(p.after))
	}
	c.compareWarnings(Chart, Chart)
}

// claimProblem describes a PVC that the new version lacks. The operator always keeps that of another chart.
func (c *comparer) claimProblem(claim v1alpha1.ObjectRef) string {
	otherChart := !strings.EqualFold(c.before.Chart.Name, c.after.Chart.Name)
	kept := c.after.KeepsClaim != nil && c.after.KeepsClaim(claim)
	if otherChart || kept {
		return "the PVC is no longer rendered"
	}
	return "the PVC is no longer rendered, so upgrading deletes it"
}

func (c *comparer) compareFields(p pair, list *allowList) {
	var reported []string
	for _, ch := range diff(change{from: p.before.Tree, to: p.after.Tree}) {
		f := Finding{Object: p.ref(), Path: ch.path, Problem: ch.problem()}
		from, _ := ch.from.(string)
		to, _ := ch.to.(string)
		switch path, problem := immutable(p, ch); {
		case slices.Contains(reported, path):
			continue
		case path != "":
			f.ID, f.Path, f.Problem = ImmutableField, path, problem
			reported = append(reported, path)
		case isImage(ch):
			f = changed(imageChange(from, to), p.ref(), ch.path, from, to)
		case ch.path == "spec.replicas":
			f = c.replicasChanged(p, ch)
		default:
			f.ID = cmp.Or(list.match(p, ch), FieldChanged)
		}
		c.add(f)
	}
}

// immutableFields lists, by kind, the fields that Kubernetes does not allow to change.
var immutableFields = map[string][]string{
	"Deployment":            {"spec.selector"},
	"Secret":                {"type"},
	"PersistentVolumeClaim": {"spec.storageClassName", "spec.accessModes", "spec.volumeMode", "spec.selector", "spec.volumeName"},
}

// immutable returns the field for which Kubernetes would reject a change, and why. It returns "" if there is none.
func immutable(p pair, ch change) (path, problem string) {
	const differs = "immutable field differs from the previous version"
	within := func(field string) bool {
		return ch.path == field || strings.HasPrefix(ch.path, field+".") || strings.HasPrefix(ch.path, field+"[")
	}
	fields := immutableFields[p.ref().Kind]
	if i := slices.IndexFunc(fields, within); i >= 0 {
		return fields[i], differs
	}
	field, _, _ := strings.Cut(ch.path, "[")
	frozen := p.before.Tree["immutable"] == true
	switch {
	case frozen && ch.path == "immutable":
		return ch.path, "cannot be unset"
	case frozen && slices.Contains(dataFields, field):
		return field, "differs from the previous version, which is marked immutable"
	case ch.path == "spec.clusterIP" && (ch.from == "None" || ch.to == "None"):
		return ch.path, differs
	case ch.path == "spec.resources.requests.storage" && shrinks(ch):
		return ch.path, "is smaller than in the previous version; a PVC cannot shrink"
	}
	return "", ""
}

func shrinks(ch change) bool {
	from, errFrom := resource.ParseQuantity(fmt.Sprint(ch.from))
	to, errTo := resource.ParseQuantity(fmt.Sprint(ch.to))
	return errFrom == nil && errTo == nil && to.Cmp(from) < 0
}

func (c *comparer) replicasChanged(p pair, ch change) Finding {
	from, fromOK := ch.from.(int64)
	to, toOK := ch.to.(int64)
	if !fromOK || !toOK || slices.Contains(c.before.SecretNumbers, from) || slices.Contains(c.after.SecretNumbers, to) {
		return Finding{ID: ReplicasChanged, Object: p.ref(), Path: ch.path, Problem: ch.problem()}
	}
	f := changed(ReplicasChanged, p.ref(), ch.path, fmt.Sprint(from), fmt.Sprint(to))
	if to == 0 {
		f.Problem += ", which stops its pods"
	}
	return f
}

// compareWarnings reports the guardrails that warn about an object more often than before. Paths are not compared,
// because they contain list positions.
func (c *comparer) compareWarnings(before, after v1alpha1.ObjectRef) {
	accepted := map[string]int{}
	for _, w := range c.before.Warnings {
		if w.Kind == before.Kind && w.Name == before.Name {
			accepted[w.Rule]++
		}
	}
	for _, w := range c.after.Warnings {
		if w.Kind != after.Kind || w.Name != after.Name {
			continue
		}
		if accepted[w.Rule]--; accepted[w.Rule] == -1 {
			c.add(Finding{ID: NewWarning, Object: after, To: w.Rule, Problem: w.Message + " (" + w.Rule + ")"})
		}
	}
}
