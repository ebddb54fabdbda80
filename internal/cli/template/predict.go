package template

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
	"zaentrum.io/zae/internal/template/prune"
)

// predictor follows an edit through the tree of instances.
type predictor struct {
	renderer  template.Renderer
	source    *liveSource
	edited    map[types.NamespacedName]*templatesv1.Template // from the files, or rendered by an affected instance
	inFiles   map[string]*templatesv1.TemplateInstance
	live      map[string]*templatesv1.TemplateInstance
	children  map[string][]*templatesv1.TemplateInstance
	visited   map[string]bool
	sensitive map[string]bool // instances that can pass a secret or random value to their children
	family    template.Family
	now       time.Time
	report    diffReport

	diffs      []instanceDiff
	data       manifest.Set // deleted by any instance
	obsolete   []obsoleteObject
	handovers  map[manifest.ID]obsoleteObject         // see findHandovers
	rendered   map[manifest.ID][]string               // the families of the affected instances that render an object
	newOwners  map[manifest.ID]string                 // the instance that creates or adopts an object
	unrendered map[string]string                      // by family, the key of an instance that cannot render after the edit
	blockers   map[string]string                      // unrendered of the previous run
	refused    map[string][]templatesv1.ObjectFailure // by instance, in the dry runs of the previous run
	dropped    sets.Set[manifest.ID]                  // obsolete of the previous run
	unaffected []template.Result                      // not evaluated

	orphanedNamespaces sets.Set[string] // by the plans so far
}

// predict reports what the controller would do if edited were applied.
func predict(ctx context.Context, r template.Renderer, source *liveSource, dryRuns *dryRunner, live []*templatesv1.TemplateInstance, edited template.Resources, now time.Time) (*diffReport, error) {
	refused := map[string][]templatesv1.ObjectFailure{}
	dropped := sets.New[manifest.ID]()
	run := func(handovers map[manifest.ID]obsoleteObject, blockers map[string]string) *predictor {
		p := &predictor{
			renderer:   r,
			source:     source,
			edited:     maps.Clone(edited.Templates),
			inFiles:    byKey(edited.Instances),
			live:       byKey(live),
			children:   byParent(live),
			visited:    map[string]bool{},
			report:     diffReport{Instances: []instanceDiff{}},
			now:        now,
			family:     template.NewFamily(live, func(i *templatesv1.TemplateInstance) (manifest.Set, error) { return source.ownedSet(ctx, i) }),
			handovers:  handovers,
			rendered:   map[manifest.ID][]string{},
			newOwners:  map[manifest.ID]string{},
			sensitive:  map[string]bool{},
			unrendered: map[string]string{},
			blockers:   blockers,
			refused:    refused,
			dropped:    dropped,

			orphanedNamespaces: sets.New[string](),
		}

		p.family.HandedOver = sets.KeySet(handovers)
		p.family.Rendered = func(i *templatesv1.TemplateInstance) []manifest.ID {
			return template.QualifiedIDs(sortedObjects(source.owned(ctx, i)))
		}

		for _, i := range live {
			p.sensitive[i.Key()] = passesSecrets(i, i.Status.Random)
		}

		p.visitExisting(ctx, append(template.Roots(live), edited.Instances...), nil)
		return p
	}

	p := run(nil, nil)
	handovers := p.findHandovers(ctx)
	for _, o := range p.obsolete {
		dropped.Insert(o.QualifiedID())
	}
	if len(p.obsolete) > 0 && len(handovers)+len(p.unrendered) > 0 { // known only once all instances are rendered
		p = run(handovers, p.unrendered)
	}
	if source.err != nil {
		return nil, source.err
	}
	if affectsPruning := p.sendDryRuns(ctx, dryRuns); affectsPruning {
		p = run(handovers, p.unrendered)
	}

	p.report.HeldParents = p.heldParents(ctx)
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	if source.err != nil {
		return nil, source.err
	}

	p.planOrphanedProjects(ctx)
	p.markKeysInDeletedNamespaces()
	for _, d := range p.diffs {
		d.handedOver = p.family.HandedOver
		d.addWaits(p.report.HeldParents)
		p.report.add(d)
	}

	p.report.DryRuns = dryRuns.report
	p.report.VolumesUnchecked = source.claimsDenied || (len(p.obsolete) > 0 && source.owners.Denied())
	slices.SortStableFunc(p.report.Instances, func(a, b instanceDiff) int { return b.severity() - a.severity() })
	p.report.Objects.Data = template.ListData(p.data, len(p.data))
	return &p.report, ctx.Err()
}

// sendDryRuns adds the refused objects to the diffs and to p.refused. It reports whether one of their instances has
// obsolete objects, which the failure may keep.
func (p *predictor) sendDryRuns(ctx context.Context, dryRuns *dryRunner) (affectsPruning bool) {
	for i := range p.diffs {
		d := &p.diffs[i]
		conflicts := len(d.Failures)
		dryRuns.check(ctx, d)
		d.excludeFailures()

		if refused := d.Failures[conflicts:]; len(refused) > 0 {
			p.refused[d.Instance] = refused
			affectsPruning = affectsPruning || len(d.pruning.Decisions) > 0
		}
	}
	return affectsPruning
}

func byKey(instances []*templatesv1.TemplateInstance) map[string]*templatesv1.TemplateInstance {
	out := make(map[string]*templatesv1.TemplateInstance, len(instances))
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
func (p *predictor) visitExisting(ctx context.Context, instances []*templatesv1.TemplateInstance, ancestors []string) {
	for _, i := range instances {
		switch key := i.Key(); {
		case i.DeletionTimestamp != nil:
		case p.inFiles[key] != nil || p.edited[i.TemplateKey()] != nil:
			p.visit(ctx, cmp.Or(p.inFiles[key], i), ancestors)
		case p.enter(ctx, key):
			result := template.Result{Instance: i, Ancestors: ancestors}
			p.unaffected = append(p.unaffected, result)
			if summarize(i, waits{}).cannotRender() {
				p.recordUnrendered(result)
			}
			p.visitExisting(ctx, p.children[key], append(slices.Clone(ancestors), key))
		}
	}
}

// visit plans the desired state of an instance and then its descendants.
func (p *predictor) visit(ctx context.Context, desired *templatesv1.TemplateInstance, ancestors []string) {
	key := desired.Key()
	if !p.enter(ctx, key) {
		return
	}
	// Children that are neither re-rendered nor deleted below may still use an edited template.
	defer p.visitExisting(ctx, p.children[key], append(slices.Clone(ancestors), key))
	live := cmp.Or(p.live[key], new(templatesv1.TemplateInstance))
	t := cmp.Or(p.edited[desired.TemplateKey()], p.source.template(ctx, desired.TemplateKey()))
	if t != nil && t.Spec.Sync == templatesv1.SyncOnce && live.Status.Applied {
		p.diffs = append(p.diffs, instanceDiff{Instance: key, Plan: templatesv1.Plan{Unchanged: live.Status.Objects}})
		return
	}
	after := p.evaluate(ctx, p.renderer, t, desired, ancestors)
	d, err := p.plan(ctx, t, live, after)
	if err != nil {
		alreadyFailing := live.Status.Phase == templatesv1.PhaseFailed
		p.diffs = append(p.diffs, instanceDiff{Instance: key, Error: err.Error(), AlreadyFailing: alreadyFailing, template: desired.TemplateKey()})
		return
	}
	p.diffs = append(p.diffs, d)
	maps.Copy(p.edited, after.Nested.Templates)
	for _, child := range after.Nested.Instances {
		p.visit(ctx, child, after.Path())
	}
	p.visitDropped(ctx, d)
}

// evaluate renders an instance. Below a sensitive ancestor it has no decoy, which masks all of its values.
func (p *predictor) evaluate(ctx context.Context, r template.Renderer, t *templatesv1.Template, instance *templatesv1.TemplateInstance, ancestors []string) version {
	result := r.Evaluate(ctx, p.source, t, instance, ancestors)
	if passesSecrets(instance, result.Random.List()) {
		p.sensitive[instance.Key()] = true
	}
	if result.Err != nil || slices.ContainsFunc(ancestors, func(key string) bool { return p.sensitive[key] }) {
		return newVersion(result, nil)
	}
	return newVersion(result, r.Decoy(ctx, p.source, t, result))
}

func passesSecrets(instance *templatesv1.TemplateInstance, random []templatesv1.RandomFields) bool {
	return template.ReadsSecrets(instance) || slices.ContainsFunc(random, func(f templatesv1.RandomFields) bool {
		return f.Kind == templatesv1.KindTemplateInstance || f.Kind == templatesv1.KindTemplate
	})
}

// newDiff returns the diff of a rendered instance, without a plan.
func (p *predictor) newDiff(live *templatesv1.TemplateInstance, before, after template.Result) instanceDiff {
	i := after.Instance
	path := after.Path()
	readsSecrets := slices.ContainsFunc(path, func(key string) bool { return p.sensitive[key] })
	return instanceDiff{
		Instance:  i.Key(),
		path:      path,
		Suspended: i.Spec.Suspend,
		template:  i.TemplateKey(),
		isolated:  i.Spec.IsolateFailures,
		owner:     apply.Owner{Namespace: i.Namespace, Name: i.Name, UID: cmp.Or(live.UID, "new")},
		ownership: template.Ownership{InFamily: func(root string) bool { return p.familyOf(root) == p.familyOf(path[0]) }},
		sensitive: readsSecrets || before.Random.HasFieldsOutsideKeys() || after.Random.HasFieldsOutsideKeys(),
		redact:    after.Parameters.Redact,
	}
}

// plan returns the diff of an instance, or why the instance would fail as a whole.
func (p *predictor) plan(ctx context.Context, t *templatesv1.Template, live *templatesv1.TemplateInstance, after version) (instanceDiff, error) {
	if after.Err != nil {
		p.recordUnrendered(after.Result)
		return instanceDiff{}, after.Err
	}

	p.recordRendered(after.Result)
	owned := p.source.owned(ctx, live)
	before := p.deployed(ctx, live, after.Ancestors)
	d := p.newDiff(live, before.Result, after.Result)
	existing := p.findExisting(ctx, &d, owned, after.Result)
	keys, err := p.planKeys(ctx, live, d.path[0], existing.writable, after.Result)
	if err != nil {
		return d, err
	}

	plan, obsolete, err := compare(owned, keys.Secrets, existing.writable, before.Result, after.Result, t.Spec.IgnoreFields)
	if err != nil {
		return d, err
	}

	if err := p.planPartial(ctx, &plan, after.Result, t.Spec.IgnoreFields); err != nil {
		return d, err
	}

	d.Plan = plan
	d.Failures = append(d.Failures, p.refused[d.Instance]...)
	mode := prune.Applied
	if len(d.Failures) > 0 && !d.isolated {
		mode = prune.Failed
	}
	if err := p.forecast(ctx, &d, mode, live, obsolete, after.Objects); err != nil {
		return d, err
	}

	d.excludeFailures()
	p.planRetiredKeys(ctx, &d, keys.Live, after.Result)
	d.addKeyChanges(keys, after.Result)
	d.values = describeChanges(d.Plan.Changes, before, after)
	d.writes = plannedWrites(d.Plan, existing, after.Result, t.Spec.IgnoreFields)
	d.rendered = template.QualifiedIDs(after.Objects)
	d.projects = tenantProjects(after.Result)
	d.sync = t.Spec.Sync
	p.report.addRandom(d.Plan, before.Result, after.Result)
	return d, nil
}

// deployed renders an instance without the edit. The result is empty unless that render can be assumed to match what
// the controller has applied.
func (p *predictor) deployed(ctx context.Context, live *templatesv1.TemplateInstance, ancestors []string) version {
	if summarize(live, waits{}).Phase != templatesv1.PhaseReady {
		return version{}
	}
	t, r := p.source.template(ctx, live.TemplateKey()), p.renderer
	if t == nil || t.Spec.Sync == templatesv1.SyncOnce {
		return version{}
	}
	if charts, ok := r.Charts.(localCharts); ok {
		r.Charts = charts.fallback // --chart is part of the edit
	}
	return p.evaluate(ctx, r, t, live, ancestors)
}
