package authoring

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/shared/cmdutil"
	"zaentrum.io/zae/internal/cli/shared/planview"
	"zaentrum.io/zae/internal/cli/shared/prompt"
	"zaentrum.io/zae/internal/cli/shared/ui"
	"zaentrum.io/zae/internal/cli/shared/valueflags"
	"zaentrum.io/zae/internal/cli/shared/valuesfile"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

type inputsOptions struct {
	chart    chartFlags
	output   cmdutil.Format
	skeleton bool
	addonFlag
}

// NewInputs returns the zae addon inputs command.
func NewInputs(a *cmdutil.App) *cobra.Command {
	var o inputsOptions
	cmd := &cobra.Command{
		Use:   "inputs CHART|NAME",
		Short: "list the inputs of a chart or addon",
		Long: `List the inputs in a chart's values.schema.json with their defaults, or the inputs of an addon with
their current values.

` + chartHelp + `

` + nameHelp + `

With --skeleton, print a starter values file. Optional inputs that are not set are commented out.
Secret and generated inputs are listed by name only.`,
		Example: `  zae addon inputs ./example
  zae addon inputs --addon example
  zae addon inputs oci://ghcr.io/example/charts/example:1.2.0 --skeleton > values.yaml`,
		Args: cmdutil.ExactArgs("CHART or NAME"),
	}

	cmd.RunE = cmdutil.RunE(func(ctx context.Context, args []string) error {
		if o.skeleton && o.output != "" {
			return fault.New(fault.Usage, "--skeleton and --output are mutually exclusive")
		}
		remote, err := isAddon(a, args[0], o.addonFlag, cmd, "skeleton")
		switch {
		case err != nil:
			return err
		case !remote:
			return runChartInputs(ctx, a, args[0], &o)
		}
		return runAddonInputs(ctx, a, args[0], &o)
	})

	flags := cmd.Flags()
	o.register(flags)
	o.chart.register(flags)
	flags.BoolVar(&o.skeleton, "skeleton", false, "print a starter values file")
	o.output.Register(flags)
	return cmd
}

func runChartInputs(ctx context.Context, a *cmdutil.App, arg string, o *inputsOptions) error {
	_, facts, err := inspectChart(ctx, a, arg, o.chart)
	if err != nil {
		return err
	}
	if facts.SchemaError != "" {
		return fault.New(fault.Chart, "chart: %s", facts.SchemaError)
	}
	known := chartInputs{
		name:     facts.Facts.Name,
		version:  facts.Facts.Version,
		inputs:   facts.Inputs,
		defaults: facts.InputDefaults,
	}
	if o.skeleton {
		return printSkeleton(a, known)
	}
	doc, paths := inputsDocument(facts.Inputs)
	return a.Print(o.output, doc, paths, func() {
		if len(known.inputs) == 0 {
			a.Err.Printf("the chart has no inputs\n")
			return
		}
		printInputs(a.Out, "DEFAULT", known.inputs, known.defaultText)
	})
}

// inputsDocument converts inputs to their API form.
func inputsDocument(list []inputs.Input) (doc []apitype.Input, paths []string) {
	doc = make([]apitype.Input, len(list))
	for i, in := range list {
		doc[i] = apitype.Input{Input: in, Order: i}
		paths = append(paths, in.Path)
	}
	return doc, paths
}

// chartInputs are a chart's inputs and default values.
type chartInputs struct {
	name, version string
	inputs        []inputs.Input
	defaults      map[string]any
}

// value returns the default of an input. It is always nil for secret and generated inputs.
func (c *chartInputs) value(in inputs.Input) any {
	if in.Secret || in.Generate != "" {
		return nil
	}
	if v, found := c.fromChart(in); found {
		return v
	}
	return in.Default
}

// fromChart returns the value from values.yaml, including those of subcharts.
func (c *chartInputs) fromChart(in inputs.Input) (any, bool) {
	if in.Secret || in.Generate != "" || in.HoldsSecrets || in.Unaddressable {
		return nil, false
	}
	v, found := values.Get(c.defaults, strings.Split(in.Path, "."))
	return v, found && v != nil
}

// needsValue reports whether an input is required and has no usable default.
func (c *chartInputs) needsValue(in inputs.Input) bool {
	v, found := c.fromChart(in)
	empty := v == "" && in.MinLength != "" && in.MinLength != "0"
	return in.Required && in.Generate == "" && (!found || empty)
}

func (c *chartInputs) defaultText(in inputs.Input) any {
	if v := c.value(in); v != nil {
		return prompt.DisplayValue(v)
	}
	return "-"
}

func printInputs(p *ui.Printer, column string, list []inputs.Input, value func(inputs.Input) any) {
	var t ui.Table
	t.Header("INPUT", "TYPE", "REQUIRED", column, "SECRET", "TITLE")
	for _, in := range list {
		t.Row(in.Path, in.Type, requiredText(in), value(in), ui.OrDash(planview.Secrecy(in)), ui.OrDash(in.Title))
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

func printSkeleton(a *cmdutil.App, c chartInputs) error {
	s := &valuesfile.Skeleton{Required: c.needsValue, Enabled: c.needsValue, Value: c.value}
	s.Comment(0, fmt.Sprintf("Values for %s %s. Commented lines are optional and show the default or suggested value (null: none).", c.name, c.version))
	root := &valuesfile.Node{}
	s.AddInputs(root, c.inputs)
	if err := s.Write(root, 0); err != nil {
		return err
	}
	a.Out.Raw(s.Out.String())
	return nil
}

func runAddonInputs(ctx context.Context, a *cmdutil.App, name string, o *inputsOptions) error {
	_, got, err := readAddon(ctx, a, name)
	if err != nil {
		return err
	}

	doc := &got.Doc
	if o.skeleton && doc.ValuesHidden {
		return fault.New(fault.Forbidden, "the viewer role cannot read values")
	}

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
	paths := cmdutil.Names(v.Inputs, func(in inputs.Input) string { return in.Path })
	return a.Print(o.output, raw.Inputs, paths, func() { printAddonInputs(a, v) })
}

func printAddonInputs(a *cmdutil.App, v *planview.View) {
	if len(v.Inputs) == 0 {
		a.Err.Printf("%s has no inputs, or has not been planned yet\n", v.Doc.Name)
		return
	}
	if v.Doc.ValuesHidden {
		printInputs(a.Out, "VALUE", v.Inputs, func(in inputs.Input) any {
			if in.Secret { // its state reveals no value
				return v.State(in)
			}
			return "hidden"
		})
		return
	}
	printInputs(a.Out, "VALUE", v.Inputs, v.State)
	a.Err.Printf("to change them: zae addon values %s --edit\n", v.Doc.Name)
}
