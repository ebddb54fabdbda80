package template

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/apply/ignore"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/render/worker"
	"zaentrum.io/zae/internal/telemetry"
	"zaentrum.io/zae/internal/template"
)

// render is the desired state of an instance. That of a retirement or a teardown has no parameters and no objects.
type render struct {
	template   *templatesv1.Template // empty if it does not exist
	ignored    ignore.Fields
	parameters *template.Parameters
	random     template.Random

	// ids identifies all objects to own as a whole, and objects holds those that can be applied. An object that is
	// withheld stays in ids, so that it is not pruned.
	ids     []manifest.ID
	objects manifest.Set
	partial manifest.Set // the objects of which to own only fields
}

func (r *render) count() int { return len(r.ids) + len(r.partial) }

func (r *render) scopes() inventory { return inventoryOf(r.ids).Union(partialInventoryOf(r.partial)) }

// withhold excludes the matching objects from the apply, and reports whether there were any.
func (r *render) withhold(matches func(manifest.Object) bool) bool {
	before := len(r.objects)
	r.objects = slices.DeleteFunc(slices.Clone(r.objects), matches)
	return len(r.objects) < before
}

// renderer renders the Template of one instance.
type renderer struct {
	engine             template.Renderer
	client             client.Reader
	instances          instanceCache
	subscriber         *subscriber
	events             *eventLog
	telemetry          *telemetry.Templates
	templateNamespaces []string
	now                func() time.Time

	rendering *rendering
	chart     *fetchedChart
	drift     *driftBackoff

	instance *templatesv1.TemplateInstance
	template *templatesv1.Template
	ignored  ignore.Fields
	loadErr  error // why the Template cannot be rendered
}

func (r *reconciler) newRenderer(ctx context.Context, instance *templatesv1.TemplateInstance, state *instanceState, events *eventLog) *renderer {
	out := &renderer{
		engine:             r.Renderer,
		client:             r.client,
		instances:          r.instances,
		subscriber:         state.subscriber,
		events:             events,
		telemetry:          r.Telemetry,
		templateNamespaces: r.TemplateNamespaces,
		now:                r.Now,
		rendering:          &state.rendered,
		chart:              &state.chart,
		drift:              &state.drift,
		instance:           instance,
		template:           &templatesv1.Template{},
	}
	out.loadErr = out.loadTemplate(ctx)
	return out
}

func (r *renderer) checkTrusted(what, namespace string) error {
	if !slices.Contains(r.templateNamespaces, namespace) {
		return fmt.Errorf("%s is outside the template namespaces (%s); see --template-namespace", what, strings.Join(r.templateNamespaces, ", "))
	}
	return nil
}

func (r *renderer) loadTemplate(ctx context.Context) error {
	key := r.instance.TemplateKey()
	if err := r.checkTrusted("Template/"+key.String(), key.Namespace); err != nil {
		return err
	}
	err := r.client.Get(ctx, key, r.template)
	if apierrors.IsNotFound(err) {
		return fmt.Errorf("%w%s", err, template.DidYouMean(key.Name, r.templateNames(ctx, key.Namespace)))
	}
	if err != nil {
		return err
	}

	ignored, err := ignore.Parse(r.template.Spec.IgnoreFields)
	if err != nil {
		return fmt.Errorf("ignoreFields: %w", err)
	}
	r.ignored = ignored
	return nil
}

func (r *renderer) templateNames(ctx context.Context, namespace string) (names []string) {
	var list templatesv1.TemplateList
	_ = r.client.List(ctx, &list, client.InNamespace(namespace), client.UnsafeDisableDeepCopy) // fails only on shutdown
	for i := range list.Items {
		names = append(names, list.Items[i].Name)
	}
	return names
}

// nothing returns the empty render, which has only the Template and its ignoreFields.
func (r *renderer) nothing() *render { return &render{template: r.template, ignored: r.ignored} }

func (r *renderer) source() cachedSource { return cachedSource{r.subscriber, r.templateNamespaces} }

// resolve reads the parameters. From then on, events and the status are redacted with them.
func (r *renderer) resolve(ctx context.Context) (*template.Parameters, error) {
	parameters, err := template.Resolve(ctx, r.source(), r.template, r.instance)
	r.events.parameters = parameters
	return parameters, because("InvalidParameters", err)
}

// rendering is the result of the last render. Reusing it also keeps random functions from causing an update loop.
type rendering struct {
	inputs    string
	objects   []byte // JSON, which needs a fraction of the memory of decoded objects
	random    template.Random
	keys      string                // a digest of the kept keys that it was used with
	written   sets.Set[manifest.ID] // see noteWritten
	checked   sets.Set[string]      // the namespaces in which no saved key awaits keyStore.settle
	differing []manifest.ID         // see Keys.Differing
	keysStay  error                 // the missing permission because of which a key was not replaced
	err       error
	retryAt   time.Time
	admitted  manifest.Set // after an error; see renderAdmitted
}

// brokenRetry is the delay before retrying a template that is invalid or exceeded a worker's limits. A change to its
// inputs is rendered immediately.
const brokenRetry = 10 * time.Minute

// render reuses the last rendering if its inputs are unchanged.
func (r *renderer) render(ctx context.Context, parameters *template.Parameters) (*render, error) {
	last := r.rendering
	inputs := object.Hash([]any{r.template.Spec, r.instance.Generation, r.instance.Labels, parameters.Sensitive(), parameters.Lossless()})
	retryDue := last.err != nil && !r.now().Before(last.retryAt)
	if inputs != last.inputs || retryDue {
		next := r.newRendering(ctx, parameters, inputs)
		if !bytes.Equal(next.objects, last.objects) {
			*r.drift = driftBackoff{}
		}
		*last = next
	}
	if last.err != nil {
		return nil, last.err
	}

	var objects manifest.Set
	if err := json.Unmarshal(last.objects, &objects); err != nil {
		return nil, err
	}
	desired := &render{template: r.template, ignored: r.ignored, parameters: parameters, random: last.random}
	desired.objects, desired.partial = template.SplitPartial(objects)
	desired.ids = template.QualifiedIDs(desired.objects)
	if err := r.checkChildren(ctx, desired); err != nil {
		return nil, err
	}
	return desired, nil
}

// redrawIfStale draws new random values if the last rendering would bring back a removed key or its checksum. The pass must
// then end. Otherwise it records the keys that the rendering is used with.
func (r *renderer) redrawIfStale(ctx context.Context, desired *render, keys liveKeys) (redrawn bool) {
	last := r.rendering
	outdated := last.keys != "" && last.keys != keys.digest && last.random.HasFieldsOutsideKeys()
	if outdated {
		*r.drift = driftBackoff{} // following a new key is not a correction of drift
	}
	if outdated || last.wouldRestoreKey(keys.Live) {
		*last = r.newRendering(ctx, desired.parameters, last.inputs)
		return true
	}

	last.keys = keys.digest
	if keys.resolved != nil {
		last.differing = keys.resolved.Differing()
	}
	return false
}

func (r *renderer) newRendering(ctx context.Context, parameters *template.Parameters, inputs string) rendering {
	objects, random, err := r.renderObjects(ctx, parameters)
	if err != nil {
		failed := rendering{inputs: inputs, err: err, admitted: r.renderAdmitted(ctx, parameters)}
		if _, overrun := errors.AsType[*worker.Overrun](err); overrun || fault.CodeOf(err) == fault.Invalid {
			failed.retryAt = r.now().Add(brokenRetry)
		}
		return failed
	}
	return rendering{inputs: inputs, objects: objects, random: random, written: sets.New[manifest.ID](), checked: sets.New[string]()}
}

func (r *renderer) renderObjects(ctx context.Context, parameters *template.Parameters) ([]byte, template.Random, error) {
	start := time.Now()
	engine := r.engine
	charts := &instanceCharts{shared: engine.Charts, deployed: r.instance.Status.ChartDigest}
	engine.Charts = charts
	objects, random, err := engine.Render(ctx, r.source(), r.template, r.instance, parameters)
	*r.chart = charts.fetched // the chart's warning and the metric also cover a failed render
	r.telemetry.Rendered(time.Since(start), err)
	if err != nil {
		return nil, nil, err
	}
	for _, o := range objects {
		if !template.IsPartial(o) {
			mark(o, r.instance, r.template.Spec, random)
		}
	}
	encoded, err := json.Marshal(objects)
	return encoded, random, err
}

// checkChildren refuses instances that would never be reconciled, be nested too deeply or form a cycle.
func (r *renderer) checkChildren(ctx context.Context, desired *render) error {
	lineage := sync.OnceValue(func() []string { return r.instances.lineage(ctx, r.instance) })
	for _, id := range desired.ids {
		if id.GVK() != instanceKind {
			continue
		}
		if err := r.checkTrusted(id.String(), id.Namespace); err != nil {
			return err
		}
		if err := template.CheckNesting(lineage(), id.Key()); err != nil {
			return err
		}
	}
	return nil
}
