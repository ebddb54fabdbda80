package authoring

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/planview"
	"zaentrum.io/zae/internal/cli/prompt"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/cli/valueflags"
	"zaentrum.io/zae/internal/cli/valuesfile"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/inputs"
	"zaentrum.io/zae/internal/lint"
	"zaentrum.io/zae/internal/values"
)

type inputsOptions struct {
	chart    chartFlags
	output   cmdutil.Format
	skeleton bool
	addonFlag
}

func NewInputs(a *cmdutil.App) *cobra.Command {
	var o inputsOptions
	cmd := &cobra.Command{
		Use:   "inputs CHART|NAME",
		Short: "list what a chart asks for, or an addon of the instance",
		Long: `List what a chart asks for: the inputs of its values.schema.json, in its order, with their defaults;
of an addon of the instance with what they are now.

` + chartHelp + `

` + nameHelp + `

--skeleton writes a values file to start from: what has to be given, or an addon has, is there,
everything else is a comment, and secret and generated inputs, which do not belong into a file, are
only named.`,
		Example: `  zae addon inputs ./example
  zae addon inputs --addon example
  zae addon inputs oci://ghcr.io/example/charts/example:1.2.0 --skeleton > values.yaml`,
		Args: cmdutil.ExactArgs("CHART or NAME"),
	}
	cmd.RunE = cmdutil.RunE(func(ctx context.Context, args []string) error {
		if o.skeleton && o.output != "" {
			return fault.New(fault.Usage, "--skeleton and --output exclude each other")
		}
		of, err := isAddon(a, args[0], o.addonFlag, cmd, "skeleton")
		switch {
		case err != nil:
			return err
		case !of:
			return runChartInputs(ctx, a, args[0], &o)
		}
		return runAddonInputs(ctx, a, args[0], &o)
	})
	flags := cmd.Flags()
	o.register(flags)
	o.chart.register(flags)
	flags.BoolVar(&o.skeleton, "skeleton", false, "write a values file to start from")
	o.output.Register(flags)
	return cmd
}

func runChartInputs(ctx context.Context, a *cmdutil.App, arg string, o *inputsOptions) error {
	b, err := newOfflineEnv(ctx, a, &offlineFlags{chart: o.chart})
	if err != nil {
		return err
	}
	defer b.close()
	found, facts, err := b.inspect(ctx, arg)
	if err != nil {
		return err
	}
	if facts.SchemaError != "" {
		return fault.New(fault.Chart, "chart: %s", facts.SchemaError)
	}
	defaults, err := lint.Defaults(found)
	if err != nil {
		return err
	}
	known := chartInputs{name: facts.Facts.Name, version: facts.Facts.Version, inputs: facts.Inputs, defaults: defaults}
	if o.skeleton {
		return printSkeleton(a, known)
	}
	doc, paths := inputsDocument(facts.Inputs)
	return a.Print(o.output, doc, paths, func() {
		if len(known.inputs) == 0 {
			a.Err.Printf("the chart asks for nothing\n")
			return
		}
		known.print(a.Out)
	})
}

// inputsDocument is a list of inputs as the API's documents have it, and their paths.
func inputsDocument(list []inputs.Input) (doc []apitype.Input, paths []string) {
	doc = make([]apitype.Input, len(list))
	for i, in := range list {
		doc[i] = apitype.Input{Input: in, Order: i}
		paths = append(paths, in.Path)
	}
	return doc, paths
}

// chartInputs are what a chart asks for, with what it has itself.
type chartInputs struct {
	name, version string
	inputs        []inputs.Input
	defaults      map[string]any
}

// value is what an input is when nobody gives it; nil for a secret, whatever the chart has.
func (c *chartInputs) value(in inputs.Input) any {
	if in.Secret || in.Generate != "" {
		return nil
	}
	if v, there := c.fromChart(in); there {
		return v
	}
	return in.Default
}

// fromChart is what values.yaml has, or that of a bundled chart.
func (c *chartInputs) fromChart(in inputs.Input) (any, bool) {
	if in.Secret || in.Generate != "" || in.HoldsSecrets || in.Unaddressable {
		return nil, false
	}
	v, there := values.Get(c.defaults, strings.Split(in.Path, "."))
	return v, there && v != nil
}

// needsValue tells whether no installation goes without somebody giving the input.
func (c *chartInputs) needsValue(in inputs.Input) bool {
	v, there := c.fromChart(in)
	empty := v == "" && in.MinLength != "" && in.MinLength != "0"
	return in.Required && in.Generate == "" && (!there || empty)
}

func (c *chartInputs) print(p *ui.Printer) {
	var t ui.Table
	t.Header("INPUT", "TYPE", "REQUIRED", "DEFAULT", "SECRET", "TITLE")
	for _, in := range c.inputs {
		text := "-"
		if v := c.value(in); v != nil {
			text = prompt.DisplayValue(v)
		}
		t.Row(in.Path, in.Type, requiredText(in), text, ui.OrDash(planview.Secrecy(in)), ui.OrDash(in.Title))
	}
	t.Print(p)
}

func requiredText(in inputs.Input) string {
	switch {
	case in.Required:
		return "yes"
	case in.RequiredWhen != "":
		return in.RequiredWhen
	case in.RequiredInGroup && in.Group != "" && !in.Conditional:
		return "with " + in.Group
	default:
		return "no"
	}
}

// printSkeleton writes a values file to start from.
func printSkeleton(a *cmdutil.App, c chartInputs) error {
	s := &valuesfile.Skeleton{Required: c.needsValue, Enabled: c.needsValue, Value: c.value}
	s.Comment(0, fmt.Sprintf("Values of %s %s. A line behind # may stay out: it has the chart's own value, or the one it suggests; null is none.", c.name, c.version))
	root := &valuesfile.Node{}
	s.AddInputs(root, c.inputs)
	if err := s.Write(root, 0); err != nil {
		return err
	}
	a.Out.Raw(s.Out.String())
	return nil
}

// runAddonInputs lists what the chart of an addon asks for, and where the values come from.
func runAddonInputs(ctx context.Context, a *cmdutil.App, name string, o *inputsOptions) error {
	c, got, err := readAddon(ctx, a, name)
	if err != nil {
		return err
	}
	defer c.Close()
	doc := &got.Doc
	if o.skeleton {
		tree, err := valueflags.Normalize(doc.Values)
		if err != nil {
			return err
		}
		if err := valuesfile.CheckNoSecrets(doc); err != nil {
			return err
		}
		text, err := valuesfile.ForAddon(doc, tree, "")
		if err != nil {
			return err
		}
		a.Out.Raw(text)
		return nil
	}
	var raw struct {
		Inputs json.RawMessage `json:"inputs"`
	}
	if err := json.Unmarshal(got.Raw, &raw); err != nil || raw.Inputs == nil {
		raw.Inputs = json.RawMessage("[]")
	}
	v := planview.New(doc, nil, nil)
	var paths []string
	for _, in := range v.Inputs {
		paths = append(paths, in.Path)
	}
	return a.Print(o.output, raw.Inputs, paths, func() { printAddonInputs(a, v) })
}

// printAddonInputs lists inputs with what they are now.
func printAddonInputs(a *cmdutil.App, v *planview.View) {
	if len(v.Inputs) == 0 {
		a.Err.Printf("the chart of %s asks for nothing, or is not planned yet\n", v.Doc.Name)
		return
	}
	var t ui.Table
	t.Header("INPUT", "TYPE", "REQUIRED", "NOW", "SECRET", "TITLE")
	for _, in := range v.Inputs {
		now := v.PlainState(in)
		if in.Secret {
			now = v.SecretState(in)
		}
		t.Row(in.Path, in.Type, requiredText(in), now, ui.OrDash(planview.Secrecy(in)), ui.OrDash(in.Title))
	}
	t.Print(a.Out)
	a.Err.Printf("to change them: zae addon values %s\n", v.Doc.Name)
}
