package planview

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/lazy"
	addonplan "zaentrum.io/zae/internal/plan"
)

// PrintObjects prints the objects that change and returns the number of objects per operation.
func (v *View) PrintObjects(p *ui.Printer) map[string]int {
	n := map[string]int{}
	plan := v.Doc.Plan
	if plan == nil || len(plan.Objects)+len(plan.Changes.Removed) == 0 {
		return n
	}
	t := ui.Table{Indent: "  "}
	t.Header(ui.Style(ui.Faint, "op"), ui.Style(ui.Faint, "object"), ui.Style(ui.Faint, "change"), ui.Style(ui.Faint, "waits for"))
	data, when := deletedData(plan)
	for _, o := range data {
		n["delete"]++
		t.Row(ui.Style(ui.Bad, "delete"), ui.Style(ui.Bad, o.String()), "no longer in the chart; its data may be lost", when)
	}
	for _, o := range plan.Objects {
		m, modified := modifiedObject(plan.Changes.Modified, o)
		change := strings.Join(append(imageChanges(plan.Changes.Images, o), changedFields(plan.Changes, m)...), ", ")
		switch {
		case slices.Contains(plan.Changes.Added, o):
			n["add"]++
			t.Row(ui.Style(ui.Good, "add"), o, ui.OrDash(workloadText(plan.Workloads, o)), waitsFor(o))
		case modified && change == "" && refused(plan, o):
			t.Row(ui.Style(ui.Bad, "refused"), o, "rejected by the cluster", "-")
		case slices.Contains(plan.Changes.Adopted, o):
			n["adopt"]++
			t.Row(ui.Style(ui.Changed, "adopt"), o, ui.OrDash(change), waitsFor(o))
		case !modified && change == "":
			n["keep"]++
		case runsAgain(plan, m, o):
			n["re-run"]++
			t.Row(ui.Style(ui.Changed, "re-run"), o, cmp.Or(change, "values or pod template changed"), waitsFor(o))
		case o.Kind == "Job":
			n["update"]++
			t.Row(ui.Style(ui.Changed, "update"), o, change, "-")
		default:
			n["update"]++
			t.Row(ui.Style(ui.Changed, "update"), o, cmp.Or(change, "values or chart changed"), waitsFor(o))
		}
	}
	for _, o := range plan.Changes.Removed {
		if !slices.Contains(data, o) {
			n["delete"]++
			t.Row(ui.Style(ui.Bad, "delete"), o, "no longer in the chart", "deletion")
		}
	}
	if n["keep"] > 0 {
		if len(n) == 1 {
			t = ui.Table{Indent: "  "} // no changes, so drop the header
		}
		t.Row("keep", ui.Count(n["keep"], "object"))
	}
	t.Print(p)
	return n
}

// deletedData returns the data that a plan deletes, and what the deletion waits for. An older operator neither lists the
// data nor waits.
func deletedData(p *v1alpha1.Plan) (data []v1alpha1.ObjectRef, waitsFor string) {
	if len(p.DeletesData) > 0 {
		return p.DeletesData, "a healthy revision"
	}
	return addonplan.Data(p.Changes.Removed), "deletion"
}

func modifiedObject(list []v1alpha1.ModifiedObject, o v1alpha1.ObjectRef) (v1alpha1.ModifiedObject, bool) {
	for _, m := range list {
		if m.Ref() == o {
			return m, true
		}
	}
	return v1alpha1.ModifiedObject{}, false
}

// refused reports whether the object has a violation.
func refused(plan *v1alpha1.Plan, o v1alpha1.ObjectRef) bool {
	return slices.ContainsFunc(plan.Violations, func(text string) bool { return strings.HasPrefix(text, o.String()+": ") })
}

// runsAgain reports whether o is a Job that the plan re-runs. A Job with no listed field changes is assumed to re-run.
func runsAgain(plan *v1alpha1.Plan, m v1alpha1.ModifiedObject, o v1alpha1.ObjectRef) bool {
	return o.Kind == "Job" && (len(m.Fields) == 0 || slices.ContainsFunc(plan.Effects, func(text string) bool {
		return strings.HasPrefix(text, o.String()+" runs again")
	}))
}

const shownFields = 3

var moreFields = lazy.Regexp(`^… and (\d+) more$`)

// changedFields returns the first changed fields and a count of the rest. Images are listed separately.
func changedFields(changes v1alpha1.Changes, m v1alpha1.ModifiedObject) []string {
	fields := m.Fields
	if slices.Contains(changes.Adopted, m.Ref()) {
		fields = slices.DeleteFunc(slices.Clone(fields), ownershipField().MatchString)
	}
	return summarizeFields(fields, len(imageChanges(changes.Images, m.Ref())) > 0)
}

// ownershipField matches the metadata that every adoption changes, which would crowd out the other fields.
var ownershipField = lazy.Regexp(`metadata\.(ownerReferences|annotations\[(meta\.helm\.sh/|zaentrum\.io/owner])|labels\[(zaentrum\.io/|app\.kubernetes\.io/(managed-by|part-of)]))`)

func summarizeFields(fields []string, skipImages bool) []string {
	var out []string
	more := 0
	for _, f := range fields {
		counted := moreFields().FindStringSubmatch(f)
		switch {
		case counted != nil:
			n, _ := strconv.Atoi(counted[1])
			more += n
		case skipImages && strings.HasPrefix(f, "spec.template.spec.") && strings.HasSuffix(f, "].image"):
		case len(out) < shownFields:
			out = append(out, shortField(f))
		default:
			more++
		}
	}
	if more > 0 {
		last := len(out) - 1
		if last < 0 {
			return []string{fmt.Sprintf("%d more fields", more)}
		}
		out[last] += fmt.Sprintf(" and %d more", more)
	}
	return out
}

// shortField strips common prefixes from a field path.
func shortField(path string) string {
	if path == "spec.template.metadata.annotations["+v1alpha1.AnnotationValuesChecksum+"]" {
		return "values checksum"
	}
	for _, prefix := range []string{"spec.template.spec.", "spec.template.", "spec."} {
		if short, ok := strings.CutPrefix(path, prefix); ok {
			return short
		}
	}
	return path
}

func waitsFor(o v1alpha1.ObjectRef) string {
	switch o.Kind {
	case "Deployment":
		return "rollout"
	case "Job":
		return "completion"
	default:
		return "-"
	}
}

func workloadText(all []v1alpha1.Workload, o v1alpha1.ObjectRef) string {
	for _, w := range all {
		if w.Kind != o.Kind || w.Name != o.Name {
			continue
		}
		var parts []string
		for _, image := range w.Images {
			parts = append(parts, "image "+image)
		}
		for _, port := range w.Ports {
			parts = append(parts, fmt.Sprintf("port %d", port))
		}
		return strings.Join(parts, ", ")
	}
	return ""
}

func imageChanges(all []v1alpha1.ImageChange, o v1alpha1.ObjectRef) []string {
	var out []string
	for _, c := range all {
		if c.Kind == o.Kind && c.Name == o.Name {
			from, to := c.From, c.To
			if fr, ft, ok := splitImage(from); ok {
				if tr, tt, ok := splitImage(to); ok && fr == tr {
					from, to = ft, tt
				}
			}
			out = append(out, "image "+from+" → "+to)
		}
	}
	return out
}

// splitImage separates the repository from the tag or digest.
func splitImage(image string) (repository, rest string, ok bool) {
	if r, d, found := strings.Cut(image, "@"); found {
		return r, d, true
	}
	i := strings.LastIndexByte(image, ':')
	if i < 0 || strings.Contains(image[i:], "/") {
		return image, "", false
	}
	return image[:i], image[i+1:], true
}
