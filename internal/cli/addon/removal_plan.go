package addon

import (
	"context"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/client"
)

// removal describes what removing an addon deletes.
type removal struct {
	objects    []v1alpha1.ObjectRef // excluding PVCs
	claims     []v1alpha1.ObjectRef
	secrets    []string // paths of secret inputs
	generated  []string // paths of generated inputs
	retained   []string // names of Secrets that are kept even without --keep-values, sorted
	unknown    bool     // the plan does not list the generated inputs
	incomplete bool     // the plan may not list all deployed objects
	kept       bool     // --keep-values is set
	deployed   bool     // the addon was applied, so it may have data
}

// losesData reports whether something irreplaceable is deleted.
func (l *removal) losesData() bool {
	return len(l.claims) > 0 || l.deployed && (l.incomplete || !l.kept && (len(l.generated) > 0 || l.unknown))
}

// listsObjects reports whether the addon's plan accounts for all deployed objects.
func listsObjects(doc *apitype.AddonChart) bool {
	return doc.Plan != nil && !doc.Plan.Blocked() && doc.Phase != v1alpha1.PhasePlanFailed && (doc.Phase != v1alpha1.PhaseFailed || len(doc.Plan.Objects) > 0)
}

// addDeployed adds the PVCs and workloads that the addon's status records, which an unusable plan may omit. It is best
// effort, because older servers lack the endpoint.
func (l *removal) addDeployed(ctx context.Context, c *client.Client, name string) {
	got, err := c.Removal(ctx, name)
	if err != nil {
		return
	}
	l.add(got.Doc.Objects...)
	for _, claim := range got.Doc.PVCs {
		l.add(v1alpha1.ObjectRef{Kind: kindPVC, Name: claim})
	}
}

const kindPVC = "PersistentVolumeClaim"

func (l *removal) add(objects ...v1alpha1.ObjectRef) {
	for _, o := range objects {
		list := &l.objects
		if o.Kind == kindPVC {
			list = &l.claims
		}
		if !slices.Contains(*list, o) {
			*list = append(*list, o)
		}
	}
}

func (l *removal) printIncomplete(p *ui.Printer, name string) {
	if l.incomplete {
		p.Printf("%s %s has no usable plan, so the list may be incomplete; to check its PVCs: kubectl get pvc -l %s=%s\n", ui.Style(ui.Changed, "warning:"), name, v1alpha1.LabelAddon, name)
	}
}

func planRemoval(doc *apitype.AddonChart, keep bool, retained map[string]bool) *removal {
	l := &removal{kept: keep}
	if doc == nil {
		return l
	}
	for _, r := range valuesSecrets(doc, retained) {
		if retained[r.name] {
			l.retained = append(l.retained, r.name)
		}
	}
	for _, path := range doc.SecretKeys {
		if !retained[doc.SecretRefs[path].Name] && !isBound(doc, path) {
			l.secrets = append(l.secrets, path)
		}
	}
	generatedStay := retained[v1alpha1.GeneratedSecretName(doc.Name)]
	l.deployed = doc.LastAppliedChart != nil || !doc.Suspended
	l.incomplete = doc.LastAppliedChart != nil && !listsObjects(doc)
	if doc.Plan == nil {
		l.unknown = !generatedStay
		return l
	}
	for _, in := range doc.Plan.Inputs {
		if in.State == v1alpha1.InputGenerated && !generatedStay {
			l.generated = append(l.generated, in.Path)
		}
	}
	l.unknown = doc.Plan.ValuesSchema == "" && doc.Plan.Blocked() && !generatedStay
	if !l.deployed {
		return l
	}
	objects := slices.DeleteFunc(slices.Clone(doc.Plan.Objects), func(o v1alpha1.ObjectRef) bool { return isForeign(doc.Plan, o) })
	if doc.Suspended || doc.Plan.Blocked() { // not applied: added objects do not exist yet, and removed ones still do
		added := slices.Concat(doc.Plan.Changes.Added, doc.Plan.Changes.Adopted)
		objects = slices.DeleteFunc(objects, func(o v1alpha1.ObjectRef) bool { return slices.Contains(added, o) })
		objects = append(objects, doc.Plan.Changes.Removed...)
	}
	l.add(objects...)
	return l
}

// isForeign reports whether the addon does not control an object, such as a restored one. Removal leaves it in place.
func isForeign(plan *v1alpha1.Plan, o v1alpha1.ObjectRef) bool {
	return slices.ContainsFunc(plan.Findings, func(f v1alpha1.Finding) bool { return f.ID == "ownership" && f.Object == o })
}

// printRemoval lists what will be deleted. doc is nil if the addon has no resource; it may still be registered.
func printRemoval(p *ui.Printer, name string, doc *apitype.AddonChart, l *removal) {
	if doc == nil {
		p.Printf("addon %s has no resource; only its registration, if any, will be deleted\n", name)
		return
	}
	p.Printf("removing %s deletes:\n", strings.Join(ui.NonEmpty(doc.Name, doc.Chart.Version), " "))
	t := ui.Table{Indent: "  "}
	for _, o := range l.objects {
		t.Row(o, "")
	}
	for _, o := range l.claims {
		t.Row(ui.Style(ui.Bad, o.String()), "its data may be lost")
	}
	if !l.kept {
		if len(l.secrets) > 0 {
			t.Row("secret inputs", strings.Join(l.secrets, ", "))
		}
		switch {
		case len(l.generated) > 0 && l.deployed:
			t.Row(ui.Style(ui.Bad, "generated values"), strings.Join(l.generated, ", ")+": data encrypted with them becomes unreadable")
		case len(l.generated) > 0:
			t.Row("generated values", strings.Join(l.generated, ", ")+": never used")
		case l.unknown && l.deployed:
			t.Row(ui.Style(ui.Bad, "generated values"), "if any; data encrypted with them becomes unreadable")
		}
	}
	t.Row("registration", "app, tiles and slots")
	t.Print(p)
	l.printIncomplete(p, name)
	if l.kept {
		p.Printf("Kept: secrets and generated values\n")
	} else if len(l.retained) > 0 {
		p.Printf("Kept: Secret/%s\n", strings.Join(l.retained, ", Secret/"))
	}
	if !l.kept && len(l.secrets)+len(l.generated) > 0 {
		p.Printf("to keep secret inputs and generated values: --keep-values\n")
	}
}

// removalPreview is the -o output of zae addon remove --dry-run. It lists what would be deleted.
type removalPreview struct {
	Name            string               `json:"name"`
	DryRun          bool                 `json:"dryRun"`
	Objects         []v1alpha1.ObjectRef `json:"objects"`
	Incomplete      bool                 `json:"incomplete,omitempty"`
	SecretInputs    []string             `json:"secretInputs,omitempty"`
	GeneratedValues []string             `json:"generatedValues,omitempty"`
}

// printDryRun prints the removal in the -o format, or calls table.
func (l *removal) printDryRun(a *cmdutil.App, f cmdutil.Format, name string, table func()) error {
	doc := removalPreview{Name: name, DryRun: true, Incomplete: l.incomplete, Objects: append(append([]v1alpha1.ObjectRef{}, l.objects...), l.claims...)}
	if !l.kept {
		doc.SecretInputs, doc.GeneratedValues = l.secrets, l.generated
	}
	defer a.Err.Printf("dry run: nothing was removed\n")
	return a.Print(f, doc, []string{name}, table)
}
