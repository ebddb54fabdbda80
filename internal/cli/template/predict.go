package template

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	templates "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// predictor follows an edit through the tree of instances.
type predictor struct {
	renderer  template.Renderer
	source    *liveSource
	edited    map[types.NamespacedName]*templates.Template // from the files, or rendered by an affected instance
	inFiles   map[string]*templates.TemplateInstance
	live      map[string]*templates.TemplateInstance
	children  map[string][]*templates.TemplateInstance
	visited   map[string]bool
	sensitive map[string]bool // instances that can pass a secret or random value to their children
	family    template.Family
	now       time.Time
	report    diffReport

	data       manifest.Set          // deleted by any instance
	rendered   sets.Set[manifest.ID] // by the affected instances
	unaffected []template.Result     // not evaluated
}

// predict reports what the controller would do if edited were applied.
func predict(ctx context.Context, r template.Renderer, source *liveSource, live []*templates.TemplateInstance, edited template.Resources, now time.Time) (*diffReport, error) {
	run := func(handedOver sets.Set[manifest.ID]) *predictor {
		p := &predictor{
			renderer: r, source: source, edited: maps.Clone(edited.Templates), inFiles: byKey(edited.Instances), live: byKey(live),
			children: byParent(live), visited: map[string]bool{}, report: diffReport{Instances: []instanceDiff{}}, now: now,
			family:   template.NewFamily(live, func(i *templates.TemplateInstance) (manifest.Set, error) { return source.data(ctx, i) }),
			rendered: sets.New[manifest.ID](), sensitive: map[string]bool{},
		}
		p.family.HandedOver = handedOver
		for _, i := range live {
			p.sensitive[i.Key()] = passesSecrets(i, i.Status.Random)
		}
		p.visitExisting(ctx, append(template.Roots(live), edited.Instances...), nil)
		return p
	}
	p := run(nil)
	if handedOver := p.findHandedOver(ctx); len(handedOver) > 0 { // known only once all instances are rendered
		p = run(handedOver)
	}
	slices.SortStableFunc(p.report.Instances, func(a, b instanceDiff) int { return b.severity() - a.severity() })
	p.report.Objects.Data = template.ListData(p.data, len(p.data))
	return &p.report, cmp.Or(ctx.Err(), source.err)
}

// findHandedOver returns the unversioned IDs of the deleted data that another instance renders.
func (p *predictor) findHandedOver(ctx context.Context) sets.Set[manifest.ID] {
	names := sets.New[string]()
	for _, o := range p.data {
		names.Insert(o.QualifiedID().String())
	}
	for _, r := range p.unaffected { // an instance that already renders the data fails with a conflict
		if slices.ContainsFunc(r.Instance.Status.Failures, func(f templates.ObjectFailure) bool { return names.Has(f.Object) }) {
			t := p.source.template(ctx, r.Instance.TemplateKey())
			maps.Copy(p.rendered, p.renderer.Evaluate(ctx, p.source, t, r.Instance, r.Ancestors).OwnedIDs())
		}
	}
	return template.UnversionedIDs(p.data).Intersection(p.rendered)
}

func byKey(instances []*templates.TemplateInstance) map[string]*templates.TemplateInstance {
	out := make(map[string]*templates.TemplateInstance, len(instances))
	for _, i := range instances {
		out[i.Key()] = i
	}
	return out
}

// enter reports whether an instance still needs to be visited, and marks it as visited.
func (p *predictor) enter(ctx context.Context, key string) bool {
	first := !p.visited[key]
	p.visited[key] = true
	return first && ctx.Err() == nil && p.source.err == nil
}

// visitExisting visits instances that no parent re-renders as a result of the edit. It renders only those that the edit
// affects.
func (p *predictor) visitExisting(ctx context.Context, instances []*templates.TemplateInstance, ancestors []string) {
	for _, i := range instances {
		switch key := i.Key(); {
		case i.DeletionTimestamp != nil:
		case p.inFiles[key] != nil || p.edited[i.TemplateKey()] != nil:
			p.visit(ctx, cmp.Or(p.inFiles[key], i), ancestors)
		case p.enter(ctx, key):
			p.unaffected = append(p.unaffected, template.Result{Instance: i, Ancestors: ancestors})
			p.visitExisting(ctx, p.children[key], append(slices.Clone(ancestors), key))
		}
	}
}

// visit plans the desired state of an instance and then its descendants.
func (p *predictor) visit(ctx context.Context, desired *templates.TemplateInstance, ancestors []string) {
	key := desired.Key()
	if !p.enter(ctx, key) {
		return
	}
	// Children that are neither re-rendered nor deleted below may still use an edited template.
	defer p.visitExisting(ctx, p.children[key], append(slices.Clone(ancestors), key))
	live := cmp.Or(p.live[key], new(templates.TemplateInstance))
	t := cmp.Or(p.edited[desired.TemplateKey()], p.source.template(ctx, desired.TemplateKey()))
	if t != nil && t.Spec.Sync == templates.SyncOnce && live.Status.Applied {
		p.report.add(instanceDiff{Instance: key, Plan: templates.Plan{Unchanged: live.Status.Objects}})
		return
	}
	after := p.evaluate(ctx, p.renderer, t, desired, ancestors)
	d := instanceDiff{Instance: key, template: desired.TemplateKey()}
	if err := p.plan(ctx, &d, t, live, after); err != nil {
		d.Error = err.Error()
		d.AlreadyFailing = live.Status.Phase == templates.PhaseFailed
		p.report.add(d)
		return
	}
	p.report.add(d)
	p.report.Random = append(p.report.Random, randomOf(after.Result)...)
	maps.Copy(p.edited, after.Nested.Templates)
	for _, child := range after.Nested.Instances {
		p.visit(ctx, child, after.Path())
	}
	p.visitDeleted(ctx, d.Plan)
}

// evaluate renders an instance. Below a sensitive ancestor it has no decoy, which masks all of its values.
func (p *predictor) evaluate(ctx context.Context, r template.Renderer, t *templates.Template, instance *templates.TemplateInstance, ancestors []string) version {
	result := r.Evaluate(ctx, p.source, t, instance, ancestors)
	if passesSecrets(instance, result.Random.List()) {
		p.sensitive[instance.Key()] = true
	}
	if result.Err != nil || slices.ContainsFunc(ancestors, func(key string) bool { return p.sensitive[key] }) {
		return newVersion(result, nil)
	}
	return newVersion(result, r.Decoy(ctx, p.source, t, result))
}

func passesSecrets(instance *templates.TemplateInstance, random []templates.RandomFields) bool {
	return template.ReadsSecrets(instance) || slices.ContainsFunc(random, func(f templates.RandomFields) bool {
		return f.Kind == templates.KindTemplateInstance || f.Kind == templates.KindTemplate
	})
}

// plan completes the diff of an instance, or returns why the instance would fail.
func (p *predictor) plan(ctx context.Context, d *instanceDiff, t *templates.Template, live *templates.TemplateInstance, after version) error {
	if after.Err != nil {
		return after.Err
	}
	maps.Copy(p.rendered, after.OwnedIDs())
	owned := p.source.owned(ctx, live)
	before := p.deployed(ctx, live, after.Ancestors)
	plan, obsolete, err := compare(owned, p.family.HandedOver, before.Result, after.Result, t.Spec.IgnoreFields)
	if err != nil {
		return err
	}
	releases, err := p.planPartial(ctx, &plan, live, after.Result, t.Spec.IgnoreFields)
	if err != nil {
		return err
	}
	_, partial := template.SplitPartial(after.Objects)
	held, err := p.planRemoval(&plan, live, sortedObjects(owned), obsolete, partial, releases)
	if err != nil {
		return err
	}
	d.Plan = plan
	d.values = describeChanges(plan.Changes, before, after)
	d.Suspended = after.Instance.Spec.Suspend
	d.PruneHeld = held
	return nil
}

// planRemoval adds the obsolete objects of an instance to its plan, and reports whether the brake would hold them.
func (p *predictor) planRemoval(plan *templates.Plan, live *templates.TemplateInstance, owned, obsolete, partial, releases manifest.Set) (held bool, _ error) {
	removal, err := p.family.Classify(live, owned, obsolete)
	if err != nil {
		return false, err
	}
	removal = removal.OrphaningPartial(partial)
	impact, err := p.family.Impact(removal.Deletes...)
	if err != nil {
		return false, err
	}
	for _, o := range removal.Deletes {
		if plan.Add(change(templates.ActionDelete, o, nil)); o.IsData() {
			p.data = append(p.data, o)
		}
	}
	for _, o := range removal.Orphans {
		plan.Add(change(templates.ActionOrphan, o, nil))
	}
	plan.Data = template.ListData(impact.Data, len(impact.Data))
	brake := template.Brake(live.Status.Brake)
	brake.Baseline = cmp.Or(brake.Baseline, p.family.Size(live, slices.Concat(owned, partial, releases)))
	impact.Objects += len(releases)
	return brake.Holds(impact, p.now), nil
}

// deployed renders an instance without the edit. The result is empty unless that render can be assumed to match what
// the controller has applied.
func (p *predictor) deployed(ctx context.Context, live *templates.TemplateInstance, ancestors []string) version {
	if summarize(live, waits{}).Phase != templates.PhaseReady {
		return version{}
	}
	t, r := p.source.template(ctx, live.TemplateKey()), p.renderer
	if t == nil || t.Spec.Sync == templates.SyncOnce {
		return version{}
	}
	if charts, ok := r.Charts.(localCharts); ok {
		r.Charts = charts.fallback // --chart is part of the edit
	}
	return p.evaluate(ctx, r, t, live, ancestors)
}

// visitDeleted plans the teardown of the instances that plan deletes.
func (p *predictor) visitDeleted(ctx context.Context, plan templates.Plan) {
	for _, c := range plan.Changes {
		key := c.Namespace + "/" + c.Name
		isInstance := c.APIVersion == templates.GroupVersion.String() && c.Kind == templates.KindTemplateInstance
		if c.Action == templates.ActionDelete && isInstance && p.live[key] != nil && p.enter(ctx, key) {
			teardown := instanceDiff{Instance: key, template: p.live[key].TemplateKey()}
			owned := sortedObjects(p.source.owned(ctx, p.live[key]))
			p.planRelease(ctx, &teardown.Plan, p.live[key], nil)
			if _, err := p.planRemoval(&teardown.Plan, p.live[key], owned, owned, nil, nil); err != nil {
				teardown.Error = err.Error()
			}
			p.report.add(teardown)
			p.visitDeleted(ctx, teardown.Plan)
		}
	}
}
