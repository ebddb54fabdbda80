package addon

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/cli/valueflags"
	"zaentrum.io/zae/internal/cli/valuesfile"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/inputs"
)

func NewExport(a *cmdutil.App) *cobra.Command {
	f := exportFormat("yaml")
	cmd := &cobra.Command{
		Use:   "export NAME",
		Short: "write an addon's resource, and a Secret to fill in, for a deployment repository",
		Long: `Write the ZaentrumAddon of an addon and a skeleton of the Secret that its secret inputs are read from,
as kubectl apply takes them. The Secret has the names of its keys and no values: fill them in, and
commit it the way the repository commits any Secret. It has a name of its own, so that applying it
changes no Secret that the addon reads now.

Generated values are not in it: where the addon is not installed, they are generated anew.`,
		Example: `  zae addon export example > example.yaml
  zae addon export example -o json`,
		Args: cmdutil.ExactArgs("NAME"),
		RunE: cmdutil.RunE(func(ctx context.Context, args []string) error { return runExport(ctx, a, args[0], f) }),
	}
	cmd.Flags().VarP(&f, "output", "o", "write YAML documents, or one List in JSON: `FORMAT` json or yaml")
	return cmd
}

// exportFormat is the value of -o of an export.
type exportFormat string

func (f *exportFormat) String() string { return string(*f) }

// Type says what the value should be.
func (f *exportFormat) Type() string { return "json or yaml" }

// Set takes one of the formats.
func (f *exportFormat) Set(v string) error {
	if v != "json" && v != "yaml" {
		return fmt.Errorf("not json or yaml")
	}
	*f = exportFormat(v)
	return nil
}

func runExport(ctx context.Context, a *cmdutil.App, name string, f exportFormat) error {
	if err := cmdutil.CheckName(name); err != nil {
		return err
	}
	c, err := a.Connect(ctx)
	if err != nil {
		return err
	}
	defer c.Close()
	got, err := cmdutil.FindAddon(ctx, c, name)
	if err != nil {
		return err
	}
	found, err := c.Resource(ctx, name)
	if err != nil {
		return err
	}
	x, err := newExport(&got.Doc, &found.Doc)
	if err != nil {
		return err
	}
	text, err := x.encode(f)
	if err != nil {
		return err
	}
	a.Out.Raw(text)
	x.printNotes(a.Err)
	return nil
}

// export is an addon on its way into a deployment repository.
type export struct {
	name       string
	resource   map[string]any
	secret     map[string]any // nil where there is no secret input
	keys       []string
	moved      []string // secret inputs that were among the plain values
	omitted    []string // plain values that are left out, for a secret in them that can be no secret input
	configMaps []string // ConfigMaps that values are read from
	documents  []string // Secrets that whole documents are read from
	generated  []string
	schema     *inputs.Schema
}

func newExport(doc *apitype.AddonChart, r *apitype.Resource) (*export, error) {
	x := &export{name: r.Metadata.Name, schema: valueflags.PlannedSchema(doc)}
	tree, err := valueflags.Normalize(r.Spec.Values)
	if err != nil {
		return nil, err
	}
	schema := valueflags.SchemaOf(doc) // also of a plan that is not current
	// Secrets do not belong into a repository.
	for found := schema.PlainSecrets(tree); len(found) > 0; found = schema.PlainSecrets(tree) {
		if gone := valuesfile.RemoveSecret(tree, found[0]); gone == found[0] {
			x.moved = append(x.moved, gone)
		} else {
			x.omitted = append(x.omitted, cmp.Or(gone, "all of them"))
		}
	}
	x.keys = slices.Clone(x.moved)
	secret := unusedSecretName(r)
	from := []any{}
	for _, s := range r.Spec.ValuesFrom {
		entry := map[string]any{"kind": string(s.Kind), "name": s.Name}
		switch {
		case s.Kind == v1alpha1.ValuesFromSecret && s.TargetPath != "":
			entry = secretEntry(secret, s.TargetPath)
			x.keys = append(x.keys, s.TargetPath)
		case s.Kind == v1alpha1.ValuesFromSecret:
			x.documents = append(x.documents, s.Name)
		default:
			x.configMaps = append(x.configMaps, s.Name)
		}
		if s.Kind != v1alpha1.ValuesFromSecret || s.TargetPath == "" {
			if s.ValuesKey != "" {
				entry["valuesKey"] = s.ValuesKey
			}
			if s.TargetPath != "" {
				entry["targetPath"] = s.TargetPath
			}
		}
		if s.Optional {
			entry["optional"] = true
		}
		from = append(from, entry)
	}
	for _, path := range x.moved {
		from = append(from, secretEntry(secret, path))
	}
	x.keys, x.configMaps, x.documents = unique(x.keys), unique(x.configMaps), unique(x.documents)
	if doc.Plan != nil {
		for _, in := range doc.Plan.Inputs {
			if in.State == v1alpha1.InputGenerated {
				x.generated = append(x.generated, in.Path)
			}
		}
	}
	chart := map[string]any{"ref": r.Spec.Chart.Ref}
	if r.Spec.Chart.Version != "" {
		chart["version"] = r.Spec.Chart.Version
	}
	if r.Spec.Chart.Digest != "" {
		chart["digest"] = r.Spec.Chart.Digest
	}
	spec := map[string]any{"chart": chart}
	if len(tree) > 0 {
		spec["values"] = tree
	}
	if len(from) > 0 {
		spec["valuesFrom"] = from
	}
	if r.Spec.Suspend {
		spec["suspend"] = true
	}
	meta := map[string]any{"name": r.Metadata.Name, "namespace": r.Metadata.Namespace}
	if len(r.Metadata.Annotations) > 0 {
		meta["annotations"] = anyMap(r.Metadata.Annotations)
	}
	x.resource = map[string]any{"apiVersion": r.APIVersion, "kind": r.Kind, "metadata": meta, "spec": spec}
	if len(x.keys) > 0 {
		data := map[string]any{}
		for _, key := range x.keys {
			data[key] = ""
		}
		x.secret = map[string]any{
			"apiVersion": "v1", "kind": "Secret", "type": "Opaque", "stringData": data,
			"metadata": map[string]any{
				"name": secret, "namespace": r.Metadata.Namespace, "labels": map[string]any{v1alpha1.LabelAddon: r.Metadata.Name},
			},
		}
	}
	return x, nil
}

func secretEntry(secret, path string) map[string]any {
	return map[string]any{"kind": string(v1alpha1.ValuesFromSecret), "name": secret, "valuesKey": path, "targetPath": path}
}

func anyMap(m map[string]string) map[string]any {
	out := map[string]any{}
	for k, v := range m {
		out[k] = v
	}
	return out
}

func unique(list []string) []string {
	slices.Sort(list)
	return slices.Compact(list)
}

// unusedSecretName is a name for the Secret that no source of the addon has: what is there must not be overwritten with what is
// not filled in.
func unusedSecretName(r *apitype.Resource) string {
	first := strings.TrimSuffix(v1alpha1.ValuesSecretPrefix(r.Metadata.Name), "-")
	for n, name := 2, first; ; n, name = n+1, fmt.Sprintf("%s-%d", first, n) {
		if !slices.ContainsFunc(r.Spec.ValuesFrom, func(s v1alpha1.ValuesSource) bool { return s.Name == name }) {
			return name
		}
	}
}

// encode is the Secret first, so that it is there when the operator looks for it.
func (x *export) encode(f exportFormat) (string, error) {
	items := []any{}
	if x.secret != nil {
		items = append(items, x.secret)
	}
	items = append(items, x.resource)
	if f == "json" {
		raw, err := json.MarshalIndent(map[string]any{"apiVersion": "v1", "kind": "List", "items": items}, "", "  ")
		if err != nil {
			return "", fault.New(fault.Internal, "the resource cannot be written as JSON").Because(err)
		}
		return ui.EscapeControls(string(raw)) + "\n", nil
	}
	var out strings.Builder
	for i, item := range items {
		if i > 0 {
			out.WriteString("---\n")
		}
		if x.secret != nil && i == 0 {
			out.WriteString("# Fill in every key, and commit this the way the repository commits any Secret, never as plain text.\n")
			for _, key := range x.keys {
				about := ""
				if in, known := x.schema.Input(key); known {
					about = strings.Join(ui.NonEmpty(in.Title, in.Description), ": ")
				}
				out.WriteString("#   " + ui.Printable(strings.TrimSuffix(key+": "+about, ": ")) + "\n")
			}
		}
		text, err := ui.YAML(item)
		if err != nil {
			return "", err
		}
		out.WriteString(text)
	}
	return out.String(), nil
}

// printNotes says what has to be done besides.
func (x *export) printNotes(p *ui.Printer) {
	if len(x.keys) > 0 {
		p.Printf("to be filled in before it is applied: %s\n", strings.Join(x.keys, ", "))
	}
	if len(x.moved) > 0 {
		p.Printf("note: among the plain values, and moved to the Secret: %s\n", strings.Join(x.moved, ", "))
	}
	if len(x.omitted) > 0 {
		p.Printf("note: left out of the plain values, since a secret stands there where no secret input can be given: %s\n", strings.Join(x.omitted, ", "))
	}
	if len(x.configMaps) > 0 {
		p.Printf("note: read from a ConfigMap that is not in it: %s\n", strings.Join(x.configMaps, ", "))
	}
	if len(x.documents) > 0 {
		p.Printf("note: read as whole documents from a Secret that is not in it: %s\n", strings.Join(x.documents, ", "))
	}
	if len(x.generated) > 0 {
		p.Printf("note: generated anew where it is not installed: %s\n", strings.Join(x.generated, ", "))
	}
	p.Printf("to see what it would change: kubectl apply --dry-run=server -f FILE\n")
}
