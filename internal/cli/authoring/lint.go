package authoring

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/lint"
)

type lintOptions struct {
	chart      chartFlags
	against    string
	strict     bool
	output     lintFormat
	maxRenders int
}

// lintFormat is the value of lint's -o.
type lintFormat string

const lintFormats = "json, yaml, table, sarif, junit or github"

func (f *lintFormat) String() string { return string(*f) }

// Type is what flagFault says the value should be.
func (f *lintFormat) Type() string { return lintFormats }

// Set takes one of the formats.
func (f *lintFormat) Set(v string) error {
	switch v {
	case "table":
		*f = ""
		return nil
	case "json", "yaml", "sarif", "junit", "github":
		*f = lintFormat(v)
		return nil
	}
	return fault.New(fault.Usage, "not %s", lintFormats)
}

func NewLint(a *cmdutil.App) *cobra.Command {
	var o lintOptions
	cmd := &cobra.Command{
		Use:   "lint CHART…",
		Short: "tell the author of a chart what is wrong with it",
		Long: `Judge charts as the operator would, in whatever way their schemas let them be rendered, and give
advice besides: what only some input breaks, what differs from platform to platform, where a secret
gets out, what an upgrade would break.

` + chartHelp + `

Values are made up from the schema: what must be given, each member of an enum, both booleans, the
bounds of numbers, each type and alternative, each optional input given, then pairs of them; each
ci/*values.yaml; and texts and numbers that few templates expect. Advice is silenced, with a reason,
in .zaelint.yaml of the chart's directory; guardrails that refuse are not. The operator's limits on
time and memory of a chart hold here too.

Exit status: 0 no errors; 1 errors, or warnings with --strict; 2 wrong usage; where a reference cannot
be fetched, that of the fetch, after all reports.`,
		Example: `  zae addon lint ./charts/example --against oci://ghcr.io/example/charts/example:1.2.0
  zae addon lint ./charts/* --strict -o github`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) == 0 {
				return fault.New(fault.Usage, "CHART is missing")
			}
			return nil
		},
		RunE: cmdutil.RunE(func(ctx context.Context, args []string) error { return runLint(ctx, a, args, &o) }),
	}
	flags := cmd.Flags()
	o.chart.register(flags)
	flags.StringVar(&o.against, "against", "", "compare with the version before, `CHART`")
	flags.BoolVar(&o.strict, "strict", false, "fail on warnings too")
	flags.IntVar(&o.maxRenders, "max-renders", lint.DefaultMaxRenders, "render each chart at most `N` times")
	flags.VarP(&o.output, "output", "o", "answer as `FORMAT` "+lintFormats+" (workflow commands)")
	return cmd
}

func runLint(ctx context.Context, a *cmdutil.App, args []string, o *lintOptions) error {
	if o.maxRenders < 1 {
		return fault.New(fault.Usage, "--max-renders is not a number from 1")
	}
	if o.against != "" && len(args) > 1 {
		return fault.New(fault.Usage, "--against compares one chart, and %d are given", len(args))
	}
	pool, err := a.NewWorkers(defaultRenderMemory, 1)
	if err != nil {
		return err
	}
	defer func() { _ = pool.Close() }()
	var against *chart.Archive
	if o.against != "" {
		if against, err = loadArchive(ctx, a, o.against, &chartFlags{loopback: o.chart.loopback}); err != nil {
			return cmdutil.BareRefError(err)
		}
	}
	for _, arg := range args { // what was typed wrong is told before anything is done
		if err := checkChartArg(arg, &offlineFlags{chart: o.chart, name: "any"}); err != nil {
			return err
		}
	}
	var reports []*lint.Report
	var unfetched error // the first one that could not be had; the others are still looked at
	for _, arg := range args {
		src, err := lintSource(ctx, a, arg, &o.chart)
		if f := fault.From(err); f != nil && ctx.Err() == nil && f.Code != fault.Usage {
			reports = append(reports, lint.Unreadable(src, f))
			if f.Code != fault.Chart && unfetched == nil {
				unfetched = err
			}
			continue
		}
		if err != nil {
			return err
		}
		report, err := lint.Check(ctx, src, lint.Options{
			Worker: pool, Against: against, MaxRenders: o.maxRenders, Progress: lintProgress(a, src.Label),
		})
		clearLintProgress(a)
		if err != nil {
			return err
		}
		reports = append(reports, report)
	}
	fails := func(f lint.Finding) bool {
		return f.Severity == lint.Error || o.strict && f.Severity == lint.Warning
	}
	if unfetched != nil && len(args) == 1 && o.output == "" {
		return unfetched // it says it all
	}
	if err := printReports(a, o.output, reports, fails); err != nil {
		return err
	}
	if unfetched != nil {
		return unfetched
	}
	return lintResult(reports, fails)
}

// lintResult is the fault that ends the command when something counts.
func lintResult(reports []*lint.Report, fails func(lint.Finding) bool) error {
	n := 0
	for _, r := range reports {
		for _, f := range r.Findings {
			if fails(f) {
				n++
			}
		}
	}
	if n == 0 {
		return nil
	}
	return fault.New(fault.Chart, "%s to be put right", ui.Count(n, "finding")).WithHint("zae addon explain RULE")
}

func lintSource(ctx context.Context, a *cmdutil.App, arg string, c *chartFlags) (lint.Source, error) {
	src := lint.Source{Label: ui.DisplayRef(arg)}
	var err error
	if info, none := os.Stat(arg); none == nil && !isReference(arg) {
		src.Tracked = repoPath(a, arg)
		if info.IsDir() {
			src.Dir = relativeDir(arg)
			if src.Extra, err = lint.Extra(arg); err != nil {
				return src, err
			}
		}
	}
	src.Archive, err = loadArchive(ctx, a, arg, c)
	return src, err
}

// repoPath is where a file or directory lies in the repository: below GITHUB_WORKSPACE, if it is there, else below where
// the command runs. It is empty for what lies elsewhere.
func repoPath(a *cmdutil.App, name string) string {
	here, err := os.Getwd()
	if err != nil {
		return ""
	}
	whole := name
	if !filepath.IsAbs(whole) {
		whole = filepath.Join(here, name)
	}
	for _, root := range []string{a.Env("GITHUB_WORKSPACE"), here} {
		if rel, err := filepath.Rel(root, whole); err == nil && root != "" && filepath.IsLocal(rel) {
			return filepath.ToSlash(rel)
		}
	}
	return ""
}

// relativeDir is a directory as reports name it: from where the command runs, if it is below, as annotations want it.
func relativeDir(dir string) string {
	dir = filepath.Clean(dir)
	if here, err := os.Getwd(); err == nil && filepath.IsAbs(dir) {
		if rel, err := filepath.Rel(here, dir); err == nil && filepath.IsLocal(rel) {
			dir = rel
		}
	}
	return filepath.ToSlash(dir)
}

// lintProgress shows how far it is, on a terminal.
func lintProgress(a *cmdutil.App, label string) func(done, all int) {
	if !a.Err.Live {
		return nil
	}
	return func(done, all int) {
		text := ui.Printable(label) + ": rendered " + ui.Count(done, "time") + " of at most " + ui.Count(all, "time")
		if a.Err.Width > 1 {
			text = ui.Truncate(text, a.Err.Width-1)
		}
		a.Err.Raw("\r" + text + "\x1b[K")
	}
}

func clearLintProgress(a *cmdutil.App) {
	if a.Err.Live {
		a.Err.Raw("\r\x1b[K")
	}
}

func printReports(a *cmdutil.App, f lintFormat, reports []*lint.Report, fails func(lint.Finding) bool) error {
	var text strings.Builder
	var err error
	switch f {
	case "json", "yaml":
		err = lint.WriteJSON(&text, reports)
		if err == nil && f == "yaml" {
			return a.PrintDocument(cmdutil.FormatYAML, []byte(text.String()))
		}
	case "sarif":
		err = lint.WriteSARIF(&text, a.Version, reports)
	case "junit":
		err = lint.WriteJUnit(&text, reports, fails)
	case "github":
		err = lint.WriteGitHub(&text, reports)
	default:
		printTextReports(a, reports)
		return nil
	}
	if err != nil {
		return err
	}
	a.Out.Raw(sanitizeReport(text.String(), f))
	return nil
}

// sanitizeReport writes characters that steer a terminal as JSON does, where the format is JSON, and leaves them out
// elsewhere.
func sanitizeReport(text string, f lintFormat) string {
	if f == "json" || f == "sarif" {
		return ui.EscapeControls(text)
	}
	return strings.Map(func(r rune) rune {
		if r != '\n' && ui.IsControl(r) {
			return -1
		}
		return r
	}, text)
}

func printTextReports(a *cmdutil.App, reports []*lint.Report) {
	for i, r := range reports {
		if i > 0 {
			a.Out.Printf("\n")
		}
		title := r.Source
		if r.Name != "" {
			title += "  (" + r.Name + " " + r.Version + ")"
		}
		a.Out.Printf("%s\n", ui.Style(ui.Strong, title))
		file := ""
		for n, f := range r.Findings {
			if where := r.Where(f); n == 0 || where != file {
				file = where
				a.Out.Printf("  %s\n", file)
			}
			printFinding(a, f)
		}
		sum := []string{ui.Count(r.Count(lint.Error), "error"), ui.Count(r.Count(lint.Warning), "warning"), ui.Count(r.Count(lint.Info), "hint")}
		if r.Ignored > 0 {
			sum = append(sum, strconv.Itoa(r.Ignored)+" ignored")
		}
		text := strings.Join(sum, ", ")
		if r.Space != "" {
			text += "; " + r.Space
		}
		a.Out.Wrapped("  ", text)
	}
}

func printFinding(a *cmdutil.App, f lint.Finding) {
	place := "-"
	switch {
	case f.Line > 0 && f.Column > 0:
		place = strconv.Itoa(f.Line) + ":" + strconv.Itoa(f.Column)
	case f.Line > 0:
		place = strconv.Itoa(f.Line)
	}
	const under = "            "
	head := fmt.Sprintf("    %-7s %s  %s", place, a.Out.Safe(padded(severityText(f.Severity), 7)), f.Rule)
	if text := a.Out.Plain(f.Text()); a.Out.Width == 0 || ui.Width(head)+len("  ")+ui.Width(text) <= a.Out.Width {
		a.Out.Raw(head + "  " + text + "\n")
	} else {
		a.Out.Raw(head + "\n")
		a.Out.Wrapped(under, f.Text())
	}
	if f.Fix != "" {
		a.Out.Wrapped(under, ui.Style(ui.Faint, f.Fix))
	}
}

func padded(s ui.Styled, width int) ui.Styled {
	return ui.Style(s.Role, s.Text+strings.Repeat(" ", max(width-ui.Width(s.Text), 0)))
}
