// Package authoring implements the zae addon commands for chart authors, which need no server.
package authoring

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/util/validation"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/cli/valueflags"
	"zaentrum.io/zae/internal/engine"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/inputs"
	"zaentrum.io/zae/internal/manifest"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/worker"
)

// offlineFlags are the flags of commands that do what the operator does, without a cluster.
type offlineFlags struct {
	chart          chartFlags
	values         valueflags.Flags
	platform, name string

	verbatim bool // a template's error is told with the chart's own words, where no secret is given
}

func (o *offlineFlags) register(flags *pflag.FlagSet) {
	o.chart.register(flags)
	flags.StringVar(&o.name, "name", "", "`NAME` of the addon; by default the chart's")
	flags.StringVar(&o.platform, "platform", "", "the platform: `FILE` with one Zaentrum document; by default one in namespace zaentrum with every default")
	o.values.RegisterInputs(flags)
	o.values.RegisterUnset(flags, "what --values give")
}

// offlineEnv is where charts are worked on as the operator does, without a cluster. Close it.
type offlineEnv struct {
	a        *cmdutil.App
	flags    *offlineFlags
	pool     *worker.Pool
	values   *valueflags.Values
	platform *v1alpha1.Zaentrum
}

// newOfflineEnv reads what the flags name. Faults of what was typed are Usage.
func newOfflineEnv(ctx context.Context, a *cmdutil.App, o *offlineFlags) (*offlineEnv, error) {
	asked, err := o.values.Parse()
	if err != nil {
		return nil, err
	}
	a.StdinTaken = asked.Stdin
	if o.name != "" {
		if err := cmdutil.CheckNewName(o.name); err != nil {
			return nil, err
		}
	}
	platform := values.DefaultPlatform()
	if o.platform != "" {
		if platform, err = readPlatform(ctx, a, o.platform); err != nil {
			return nil, err
		}
	}
	g, err := valueflags.Load(ctx, a, asked)
	if err != nil {
		return nil, err
	}
	if len(g.Unset) > 0 {
		if g.FromFiles, err = g.ApplyUnset(g.FromFiles, "what --values give"); err != nil {
			return nil, err
		}
		g.Merged, g.FromFlags = nil, nil
		g.Layer(asked.Set)
	}
	pool, err := a.NewWorkers(defaultRenderMemory, 1)
	if err != nil {
		return nil, err
	}
	return &offlineEnv{a: a, flags: o, pool: pool, values: g, platform: platform}, nil
}

// defaultRenderMemory is what the operator gives a chart by default.
const defaultRenderMemory = "384Mi"

func (b *offlineEnv) close() { _ = b.pool.Close() }

// readPlatform reads one Zaentrum document.
func readPlatform(ctx context.Context, a *cmdutil.App, name string) (*v1alpha1.Zaentrum, error) {
	bad := func(format string, args ...any) *fault.Fault {
		return fault.New(fault.Usage, "the platform file %s %s", ui.Printable(name), fmt.Sprintf(format, args...)).
			WithHint("it holds one document: apiVersion %s, kind %s, metadata.namespace", v1alpha1.GroupVersion, v1alpha1.KindZaentrum)
	}
	if name == "-" {
		return nil, fault.New(fault.Usage, "--platform needs a file: stdin is for inputs")
	}
	text, err := cmdutil.ReadFile(ctx, name)
	if err != nil {
		return nil, cmdutil.ReadError(err, bad("%s", cmdutil.ReadFailure(err)))
	}
	docs, err := manifest.Decode(text)
	var place *manifest.DecodeError
	switch {
	case errors.As(err, &place):
		return nil, bad("cannot be used: %s", place)
	case err != nil:
		return nil, bad("is not valid YAML")
	case len(docs) != 1:
		return nil, bad("holds %d documents instead of one", len(docs))
	}
	tree, _ := docs[0].(map[string]any)
	if id := (manifest.Object{Tree: tree}).ID(); id.APIVersion != v1alpha1.GroupVersion.String() || id.Kind != v1alpha1.KindZaentrum {
		return nil, bad("holds no %s of %s", v1alpha1.KindZaentrum, v1alpha1.GroupVersion)
	}
	raw, err := json.Marshal(tree)
	if err != nil {
		return nil, bad("cannot be held in JSON")
	}
	var z v1alpha1.Zaentrum
	if err := json.Unmarshal(raw, &z); err != nil {
		var wrong *json.UnmarshalTypeError
		if errors.As(err, &wrong) && wrong.Field != "" {
			return nil, bad("has a value of the wrong type at %s", wrong.Field)
		}
		return nil, bad("has a value of the wrong type")
	}
	switch {
	case z.Namespace == "":
		return nil, bad("has no metadata.namespace")
	case len(validation.IsDNS1123Label(z.Namespace)) > 0:
		return nil, bad("has a metadata.namespace that is no name of one")
	case z.Spec.Hostname != "" && len(validation.IsDNS1123Subdomain(z.Spec.Hostname)) > 0:
		return nil, bad("has a spec.hostname that is none")
	}
	strict := json.NewDecoder(bytes.NewReader(raw))
	strict.DisallowUnknownFields()
	if err := strict.Decode(new(v1alpha1.Zaentrum)); err != nil {
		if _, field, ok := strings.Cut(err.Error(), "unknown field "); ok {
			a.Err.Printf("note: the platform file %s has the field %s, which no chart sees\n", name, strings.Trim(field, `"`))
		}
	}
	return &z, nil
}

// offlineChart is one chart on the bench.
type offlineChart struct {
	*offlineEnv
	archive *chart.Archive
	facts   *worker.Chart
	schema  *inputs.Schema // nil when it cannot be used
	engine  *engine.Engine
	request engine.Request
	// placeholders stand for generated inputs, by path; known once it was checked.
	placeholders map[string]string
}

// open puts the chart that an argument stands for on the bench.
func (b *offlineEnv) open(ctx context.Context, arg string) (*offlineChart, error) {
	found, facts, err := b.inspect(ctx, arg)
	if err != nil {
		return nil, err
	}
	c := &offlineChart{offlineEnv: b, archive: found, facts: facts}
	if facts.SchemaError == "" {
		c.schema, _ = inputs.Describe(facts.Schema) // the worker has read it
	}
	if err := b.values.CheckPaths(c.schema, "nothing was rendered"); err != nil {
		return nil, err
	}
	b.values.Retype(c.schema)
	if err := b.values.CheckLossless("nothing was rendered"); err != nil {
		return nil, err
	}
	if err := valueflags.PromptSecrets(ctx, b.a, b.values, c.schema); err != nil {
		return nil, err
	}
	for _, secret := range b.values.Secrets {
		b.a.Err.Redactor.AddEncodings(secret)
	}
	c.engine = &engine.Engine{Fetch: staticFetcher{found}, Worker: b.pool}
	name := b.flags.name
	if name == "" {
		if name, err = c.defaultName(arg); err != nil {
			return nil, err
		}
	}
	c.request = engine.Request{
		Name: name, Namespace: b.platform.Namespace, Platform: b.platform,
		Chart: v1alpha1.ChartSource{Ref: ui.DisplayRef(arg), Version: c.facts.Facts.Version},
		Spec:  b.values.Merged, Generated: c.placeholder,
		Verbatim: b.flags.verbatim && len(b.values.Secrets) == 0,
	}
	for _, path := range slices.Sorted(maps.Keys(b.values.Secrets)) {
		c.request.From = append(c.request.From, values.From{TargetPath: path, Text: b.values.Secrets[path], Secret: true})
	}
	return c, nil
}

// inspect reads the chart that an argument stands for, without its values and templates.
func (b *offlineEnv) inspect(ctx context.Context, arg string) (*chart.Archive, *worker.Chart, error) {
	found, err := loadArchive(ctx, b.a, arg, &b.flags.chart)
	if err != nil {
		return nil, nil, err
	}
	facts, err := b.pool.Inspect(ctx, found)
	var over *worker.Overrun
	if errors.As(err, &over) {
		err = fault.New(fault.Overrun, "chart %s: reading it was stopped: %s", ui.DisplayRef(arg), over.What).Because(err)
	}
	return found, facts, err
}

// defaultName is the addon's name when nobody gives it: of a reference, what settings and zae addon add take;
// of anything else the chart's, under which it is published.
func (c *offlineChart) defaultName(arg string) (string, error) {
	if isReference(arg) {
		name, err := chart.DefaultName(arg)
		return name, cmdutil.UsageError(err)
	}
	name := strings.ToLower(c.facts.Facts.Name)
	if err := chart.CheckName(name); err != nil {
		return "", fault.New(fault.Chart, "the chart's name %s cannot be an addon's: %s", c.facts.Facts.Name, fault.From(err).Message).
			WithHint("change name in Chart.yaml, or give --name")
	}
	return name, nil
}

// staticFetcher is the fetcher of the archive that is at hand.
type staticFetcher struct{ archive *chart.Archive }

// Fetch is the archive, whatever is asked for.
func (h staticFetcher) Fetch(context.Context, v1alpha1.ChartSource) (*chart.Archive, error) {
	return h.archive, nil
}

// placeholder stands for what the operator would generate: of the same form, no secret, and the same each time.
func (c *offlineChart) placeholder(_ context.Context, wanted []inputs.Input) (map[string]string, error) {
	out := make(map[string]string, len(wanted))
	for _, in := range wanted {
		sum := sha256.Sum256([]byte("placeholder of zae\x00" + in.Path))
		text, err := values.Generate(in.Generate, strings.NewReader(string(sum[:])))
		if err != nil {
			return nil, err
		}
		if in.Secret { // where a placeholder gets out, so would the value
			c.a.Err.Redactor.AddEncodings(text)
		}
		out[in.Path] = text
	}
	c.placeholders = maps.Clone(out)
	return out, nil
}

// check does what the operator does before it looks at the cluster.
func (c *offlineChart) check(ctx context.Context) (*engine.Checked, error) {
	checked, err := c.engine.Check(ctx, c.request)
	if err == nil {
		redactDerived(c.a.Err.Redactor, checked.Dependence)
	}
	return checked, err
}

// redactDerived adds what the chart makes of secrets, so that no answer has it, and no error.
func redactDerived(r *ui.Redactor, d *worker.Dependence) {
	if d == nil {
		return
	}
	for _, text := range d.Texts {
		r.AddDerived(text)
		r.AddDerived(ui.Printable(text))
		for _, most := range []int{maxShownName, maxShownKind} { // as findings cut it
			if runes := []rune(text); len(runes) > most {
				r.AddDerived(string(runes[:most]))
			}
		}
	}
	r.Numbers = append(r.Numbers, d.Numbers...)
}

// What findings show at most of a name and of a kind.
const maxShownName, maxShownKind = 253, 63

// notePlaceholders says for which inputs something else stands here.
func (c *offlineChart) notePlaceholders() {
	for _, path := range slices.Sorted(maps.Keys(c.placeholders)) {
		c.a.Err.Printf("note: %s is a placeholder here; the operator generates the value\n", path)
	}
}

// openAndCheck opens a chart with what the flags give, and checks it as the operator would. Call done when the chart
// is no longer needed.
func openAndCheck(ctx context.Context, a *cmdutil.App, arg string, o *offlineFlags) (c *offlineChart, checked *engine.Checked, done func(), err error) {
	if err := checkChartArg(arg, o); err != nil {
		return nil, nil, nil, err
	}
	b, err := newOfflineEnv(ctx, a, o)
	if err != nil {
		return nil, nil, nil, err
	}
	if c, err = b.open(ctx, arg); err == nil {
		checked, err = c.check(ctx)
	}
	if err != nil {
		b.close()
		return nil, nil, nil, err
	}
	return c, checked, b.close, nil
}
