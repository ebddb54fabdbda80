package apply

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// Drift describes an external change to an object that Apply reverted.
type Drift struct {
	ID manifest.ID
	// Fields are sorted by path and contain no values.
	Fields []DriftedField
}

// DriftedField is a field that another manager changed or removed.
type DriftedField struct {
	Path string
	// Manager is the field manager that changed it; empty if the field was removed.
	Manager string
}

// drift returns the external changes to live since the last apply, or nil if there are none or the desired object has
// changed. It looks for desired fields that we no longer own. If our digest annotation was edited too, it reports only
// fields that another manager now owns, because a removed field looks the same as a newly desired one.
func (c *Cluster) drift(want manifest.Object, live *unstructured.Unstructured) *Drift {
	desired, err := c.fieldSet(want)
	if err != nil {
		return nil
	}

	unchanged := sameDigest(want, live)
	mine, ok := ownedFields(live, c.FieldManager, want.ID().APIVersion)
	if !ok {
		if unchanged && !slices.ContainsFunc(managedEntries(live), c.ours) {
			return &Drift{ID: c.id(want), Fields: []DriftedField{{Path: "metadata.managedFields"}}}
		}
		return nil // applied under another API version
	}

	lost := desired.Difference(mine)
	annotation := fieldpath.MakePathOrDie("metadata", "annotations", v1alpha1.AnnotationApplied)
	if !unchanged && !lost.Has(annotation) {
		return nil
	}

	others := c.otherManagers(live)
	found := map[string]string{}
	lost.Iterate(func(p fieldpath.Path) {
		manager := managerOf(others, p)
		redundant := hasAncestor(lost, p) || (p.Equals(annotation) && lost.Size() > 1)
		maybeNewlyDesired := manager == "" && !unchanged
		if redundant || maybeNewlyDesired {
			return
		}
		if path := pathOf(p); found[path] == "" {
			found[path] = manager
		}
	})

	if len(found) == 0 {
		return nil
	}

	d := &Drift{ID: c.id(want)}
	for path, manager := range found {
		d.Fields = append(d.Fields, DriftedField{Path: path, Manager: manager})
	}

	slices.SortFunc(d.Fields, func(a, b DriftedField) int { return strings.Compare(a.Path, b.Path) })
	return d
}

func (c *Cluster) ours(e managedEntry) bool { return e.appliedBy(c.FieldManager) }

type managerFields struct {
	manager string
	at      string
	fields  *fieldpath.Set
}

// otherManagers returns the fields of all other managers, most recent writer first.
func (c *Cluster) otherManagers(live *unstructured.Unstructured) []managerFields {
	var out []managerFields
	for _, e := range managedEntries(live) {
		if c.ours(e) {
			continue
		}
		if set, ok := e.set(); ok {
			out = append(out, managerFields{e.manager, e.time, set})
		}
	}
	slices.SortStableFunc(out, func(a, b managerFields) int { return strings.Compare(b.at, a.at) })
	return out
}

func managerOf(others []managerFields, p fieldpath.Path) string {
	for _, o := range others {
		if o.fields.Has(p) {
			return o.manager
		}
	}
	return ""
}

func hasAncestor(s *fieldpath.Set, p fieldpath.Path) bool {
	for n := 1; n < len(p); n++ {
		if s.Has(p[:n]) {
			return true
		}
	}
	return false
}

// pathOf formats a field path for a plan. It stops before a set element, because that would reveal a value.
func pathOf(p fieldpath.Path) string {
	var path string
	var list string // the name of the previous element, if that is a field
	for _, e := range p {
		switch {
		case e.FieldName != nil && path == "":
			path = *e.FieldName
			list = *e.FieldName
		case e.FieldName != nil:
			path = fieldAt(path, *e.FieldName)
			list = *e.FieldName
		case e.Key != nil:
			path = item(path, formatKey(list, e))
			list = ""
		case e.Index != nil:
			path = fmt.Sprintf("%s[%d]", path, *e.Index)
			list = ""
		default:
			return display.Truncate(path, maxPath)
		}
	}
	return display.Truncate(path, maxPath)
}

// formatKey returns the merge key of the list item that e selects.
func formatKey(list string, e fieldpath.PathElement) string {
	fields := map[string]any{}
	var values []string
	for _, f := range *e.Key {
		fields[f.Name] = f.Value.Unstructured()
		values = append(values, fmt.Sprint(f.Value.Unstructured()))
	}
	if key, ok := mergeKey(list, fields); ok {
		return key
	}
	return strings.Join(values, "/")
}

// isDrift reports whether a step only restores an existing object to what was last applied.
func (c *Cluster) isDrift(s step) bool {
	updatesInPlace := s.live != nil && !s.adopts && !s.rerun
	if !updatesInPlace || !sameDigest(s.want, s.live) {
		return false
	}
	if !object.IsSecret(s.want.Tree) {
		return true
	}
	// The digest omits Secret values. If a value differs although we still own its key, the desired value has changed,
	// so this is not drift.
	mine, ok := ownedFields(s.live, c.FieldManager, s.want.ID().APIVersion)
	have := object.Map(digests(s.live.Object))
	for key, value := range object.Map(digests(s.want.Tree)) {
		if have[key] != value && (!ok || mine.Has(fieldpath.MakePathOrDie("data", key))) {
			return false
		}
	}
	return true
}

// driftRepairs returns the steps that can still be applied when other steps were refused. An install or upgrade is all
// or nothing, but drift is corrected per object. Missing objects are recreated only if no step looks like part of an
// upgrade.
func (c *Cluster) driftRepairs(steps []step) []step {
	upgrade := slices.ContainsFunc(steps, func(s step) bool {
		acceptedCreate := s.live == nil && s.refusal == nil
		return !acceptedCreate && !c.isDrift(s)
	})
	return slices.DeleteFunc(slices.Clone(steps), func(s step) bool {
		return s.refusal != nil || (upgrade && !c.isDrift(s))
	})
}
