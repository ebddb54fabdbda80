package authoring

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/addon/wrap"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/fault"
)

// wrapOptions are the flags of zae addon init --chart.
type wrapOptions struct {
	offlineFlags
	ref, repo string
	update    bool
	needChart *pflag.FlagSet
}

func (o *wrapOptions) register(flags *pflag.FlagSet) {
	flags.StringVar(&o.ref, "chart", "", "wrap the public chart `REF`: oci://…, the URL of an archive, a local path or, with --repo, a name")
	o.needChart = pflag.NewFlagSet("", pflag.ContinueOnError)
	o.needChart.StringVar(&o.repo, "repo", "", "look the chart up by name in the repository at `URL`")
	o.needChart.BoolVar(&o.update, "update", false, "move an existing wrapper to this version of the chart, and keep its values")
	o.chart.register(o.needChart)
	o.needChart.Lookup("version").Usage = "`VERSION` of the public chart, or a range such as ^1.2 (default: the latest)"
	o.values.RegisterPlain(o.needChart)
	flags.AddFlagSet(o.needChart)
}

func (o *wrapOptions) check(cmd *cobra.Command) (err error) {
	switch flags := cmd.Flags(); {
	case flags.Changed("chart") && o.ref == "":
		return fault.New(fault.Usage, "--chart is empty")
	case flags.Changed("chart") && flags.Changed("image"):
		return fault.New(fault.Usage, "--chart and --image are mutually exclusive")
	}
	o.needChart.VisitAll(func(f *pflag.Flag) {
		if f.Changed && o.ref == "" {
			err = fault.New(fault.Usage, "--%s requires --chart", f.Name)
		}
	})
	return err
}

func runWrap(ctx context.Context, a *cmdutil.App, name, dir string, o *wrapOptions, out cmdutil.Format) error {
	env, err := newOfflineEnv(ctx, a, &o.offlineFlags)
	if err != nil {
		return err
	}
	defer env.close()
	if o.update && env.values.Merged != nil {
		return fault.New(fault.Usage, "--update keeps the wrapper's values").WithHint("edit its values.yaml instead")
	}
	upstream, err := o.loadUpstream(ctx, env)
	if err != nil {
		return err
	}
	w := &wrap.Wrapper{Name: name, Upstream: upstream}
	if o.update {
		err = updateWrapper(dir, upstream)
	} else if w, err = wrap.New(ctx, name, upstream, env.values.Merged, env.checker(name)); err == nil {
		err = writeWrapper(dir, w)
	}
	if err != nil {
		return err
	}
	review, err := env.review(ctx, dir, w)
	if err != nil {
		return err
	}
	a.Err.Printf("%s wraps %s %s\n", dir, upstream.Name, upstream.Version)
	a.Err.Section("Set in values.yaml", review.Settings)
	a.Err.Section("Left to decide", review.Decisions)
	a.Err.Section("Still refused", review.Refusals)
	printNextSteps(a, dir, len(review.Refusals) == 0 && !o.update)
	doc := struct {
		Name      string `json:"name"`
		Directory string `json:"directory"`
		wrap.Review
	}{name, dir, review}
	if err := a.Print(out, doc, []string{dir}, func() { a.Out.Printf("%s\n", dir) }); err != nil || len(review.Refusals) == 0 {
		return err
	}
	return fault.New(fault.PlanBlocked, "the wrapper was written, but its plan is refused (%d)", len(review.Refusals))
}

func (o *wrapOptions) loadUpstream(ctx context.Context, env *offlineEnv) (u wrap.Upstream, err error) {
	if o.repo != "" || isUntagged(o.ref) {
		u.Archive, err = fetchNewest(ctx, o.repo, o.ref, &o.chart)
	} else {
		u.Archive, err = loadArchive(ctx, o.ref, &o.chart)
	}
	if err != nil {
		return u, err
	}
	cmdutil.NoteOmittedFiles(env.a.Err, u.Archive)
	u.Repository, _, _ = strings.Cut(o.repo, "?") // the query may be a credential
	if strings.HasPrefix(o.ref, "oci://") {
		u.Repository = o.ref[:strings.LastIndex(o.ref, "/")]
	}
	facts, err := env.pool.Inspect(ctx, u.Archive) // first, so that an oversized chart never reaches this process
	if err != nil {
		return u, err
	}
	if _, err := u.Archive.FileName(); err != nil {
		return u, err
	}
	if _, err := env.resolveValues(facts); err != nil {
		return u, err
	}
	u.Chart, err = chart.Load(u.Archive)
	return u, err
}

// checker returns a function that checks a chart as zae addon plan would.
func (env *offlineEnv) checker(name string) wrap.Checker {
	return func(ctx context.Context, archive *chart.Archive, spec map[string]any) (*engine.Checked, error) {
		facts, err := env.pool.Inspect(ctx, archive)
		if err != nil {
			return nil, err
		}
		c := &offlineChart{offlineEnv: env, facts: facts, engine: &engine.Engine{Fetch: staticFetcher{archive}, Worker: env.pool}}
		c.request = engine.Request{Name: name, Namespace: env.platform.Namespace, Platform: env.platform, Spec: spec, Generated: c.placeholder, Verbatim: true}
		c.setRoute()
		return c.check(ctx)
	}
}

// review checks the files as they were written.
func (env *offlineEnv) review(ctx context.Context, dir string, w *wrap.Wrapper) (none wrap.Review, _ error) {
	archive, err := chart.Pack(dir)
	if err != nil {
		return none, err
	}
	checked, err := env.checker(w.Name)(ctx, archive, nil)
	if err != nil {
		return none, err
	}
	loaded, err := chart.Load(archive)
	if err != nil {
		return none, err
	}
	return w.Review(loaded, checked), nil
}

func writeWrapper(dir string, w *wrap.Wrapper) error {
	files, err := w.Files()
	if err != nil {
		return err
	}
	for _, f := range files {
		if err := writeChartFile(dir, f.Name, string(f.Data)); err != nil {
			return err
		}
	}
	return nil
}

// updateWrapper writes Chart.yaml last, so that repeating an interrupted update completes it.
func updateWrapper(dir string, upstream wrap.Upstream) error {
	metadata, dependency := filepath.Join(dir, "Chart.yaml"), upstream.File()
	text, err := os.ReadFile(metadata)
	if err != nil {
		return fault.New(fault.Usage, "%s %s", metadata, cmdutil.ReadFailure(err)).WithHint("pass the wrapper's directory with --dir, or omit --update")
	}
	text, replaced, err := wrap.Update(text, upstream)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Join(dir, "charts"), 0o755); err != nil { //nolint:gosec // charts are not secret
		return err
	}
	if err := writeAtomic(filepath.Join(dir, dependency.Name), dependency.Data, 0o644); err != nil || replaced == dependency.Name {
		return err
	}
	if err := os.Remove(filepath.Join(dir, replaced)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return writeAtomic(metadata, text, 0o644)
}
