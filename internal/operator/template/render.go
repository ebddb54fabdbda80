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
	"zaentrum.io/zae/internal/template"
)

func (r *reconciler) checkTrusted(what, namespace string) error {
	if !slices.Contains(r.TemplateNamespaces, namespace) {
		return fmt.Errorf("%s is outside the template namespaces (%s); see --template-namespace", what, strings.Join(r.TemplateNamespaces, ", "))
	}
	return nil
}

func (p *pass) loadTemplate(ctx context.Context) error {
	key := p.instance.TemplateKey()
	if err := p.checkTrusted("Template/"+key.String(), key.Namespace); err != nil {
		return err
	}
	err := p.client.Get(ctx, key, &p.template)
	if apierrors.IsNotFound(err) {
		return fmt.Errorf("%w%s", err, template.DidYouMean(key.Name, p.templateNames(ctx, key.Namespace)))
	}
	if err != nil {
		return err
	}
	ignored, err := ignore.Parse(p.template.Spec.IgnoreFields)
	if err != nil {
		return fmt.Errorf("ignoreFields: %w", err)
	}
	p.ignored = ignored
	return nil
}

func (r *reconciler) templateNames(ctx context.Context, namespace string) (names []string) {
	var list templatesv1.TemplateList
	_ = r.client.List(ctx, &list, client.InNamespace(namespace), client.UnsafeDisableDeepCopy) // fails only on shutdown
	for i := range list.Items {
		names = append(names, list.Items[i].Name)
	}
	return names
}

func (p *pass) source() cachedSource { return cachedSource{p.state.subscriber, p.TemplateNamespaces} }

func (p *pass) resolve(ctx context.Context) (err error) {
	p.parameters, err = template.Resolve(ctx, p.source(), &p.template, p.instance)
	return because("InvalidParameters", err)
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
	err       error
	retryAt   time.Time
	admitted  manifest.Set // after an error; see renderAdmitted
}

// brokenRetry is the delay before retrying a template that is invalid or exceeded a worker's limits. A change to its
// inputs is rendered immediately.
const brokenRetry = 10 * time.Minute

// render sets p.desired, p.ids and p.partial.desired.
func (p *pass) render(ctx context.Context) error {
	last := &p.state.rendered
	inputs := object.Hash([]any{p.template.Spec, p.instance.Generation, p.instance.Labels, p.parameters.Sensitive(), p.parameters.Lossless()})
	retryDue := last.err != nil && !p.Now().Before(last.retryAt)
	if inputs != last.inputs || retryDue {
		next := p.newRendering(ctx, inputs)
		if !bytes.Equal(next.objects, last.objects) {
			p.state.drift = driftBackoff{}
		}
		*last = next
	}
	if last.err != nil {
		return last.err
	}
	var objects manifest.Set
	if err := json.Unmarshal(last.objects, &objects); err != nil {
		return err
	}
	p.desired, p.partial.desired = template.SplitPartial(objects)
	p.ids = template.QualifiedIDs(p.desired)
	p.preserveLiveValues()
	return p.checkChildren(ctx)
}

func (p *pass) newRendering(ctx context.Context, inputs string) rendering {
	objects, random, err := p.renderObjects(ctx)
	if err != nil {
		failed := rendering{inputs: inputs, err: err, admitted: p.renderAdmitted(ctx)}
		if _, overrun := errors.AsType[*worker.Overrun](err); overrun || fault.CodeOf(err) == fault.Invalid {
			failed.retryAt = p.Now().Add(brokenRetry)
		}
		return failed
	}
	return rendering{inputs: inputs, objects: objects, random: random, written: sets.New[manifest.ID](), checked: sets.New[string]()}
}

func (p *pass) renderObjects(ctx context.Context) ([]byte, template.Random, error) {
	start := time.Now()
	renderer := p.Renderer
	charts := &instanceCharts{shared: p.Renderer.Charts, deployed: p.status.ChartDigest}
	renderer.Charts = charts
	objects, random, err := renderer.Render(ctx, p.source(), &p.template, p.instance, p.parameters)
	p.state.chart = charts.fetched // the chart's warning and the metric also cover a failed render
	p.Telemetry.Rendered(time.Since(start), err)
	if err != nil {
		return nil, nil, err
	}
	for _, o := range objects {
		if !template.IsPartial(o) {
			p.mark(o, random)
		}
	}
	encoded, err := json.Marshal(objects)
	return encoded, random, err
}

// checkChildren refuses instances that would never be reconciled, be nested too deeply or form a cycle.
func (p *pass) checkChildren(ctx context.Context) error {
	lineage := sync.OnceValue(func() []string { return p.lineage(ctx, p.instance) })
	for _, id := range p.ids {
		if id.GVK() != instanceKind {
			continue
		}
		if err := p.checkTrusted(id.String(), id.Namespace); err != nil {
			return err
		}
		if err := template.CheckNesting(lineage(), id.Key()); err != nil {
			return err
		}
	}
	return nil
}

// lineageOf returns the keys of an instance and its ancestors, root first. find returns nil for a missing instance.
func lineageOf(instance *templatesv1.TemplateInstance, find func(key string) *templatesv1.TemplateInstance) []string {
	keys := []string{instance.Key()}
	for instance != nil && instance.Parent() != "" && len(keys) <= templatesv1.MaxDepth {
		keys = slices.Insert(keys, 0, instance.Parent())
		instance = find(instance.Parent())
	}
	return keys
}

// cachedInstance returns nil if the instance does not exist. The result must not be modified.
func (r *reconciler) cachedInstance(ctx context.Context, key string) *templatesv1.TemplateInstance {
	var instance templatesv1.TemplateInstance
	if key == "" || r.client.Get(ctx, parseKey(key), &instance, client.UnsafeDisableDeepCopy) != nil {
		return nil
	}
	return &instance
}

// lineage reads an instance's ancestors from the cache.
func (r *reconciler) lineage(ctx context.Context, instance *templatesv1.TemplateInstance) []string {
	return lineageOf(instance, func(key string) *templatesv1.TemplateInstance { return r.cachedInstance(ctx, key) })
}

func (r *reconciler) rootIsDeleted(ctx context.Context, instance *templatesv1.TemplateInstance) bool {
	root := r.cachedInstance(ctx, r.lineage(ctx, instance)[0])
	return root != nil && root.DeletionTimestamp != nil
}

func parseKey(key string) client.ObjectKey {
	namespace, name, _ := strings.Cut(key, "/")
	return client.ObjectKey{Namespace: namespace, Name: name}
}
