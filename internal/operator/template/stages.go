package template

import (
	"context"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// newPass gives each stage its dependencies. They all end with the pass.
func (r *reconciler) newPass(ctx context.Context, renderer *renderer, state *instanceState, events *eventLog) *pass {
	instance := renderer.instance
	status := instance.Status.DeepCopy()
	schedule := scheduler{queue: r.queue, key: instance.Key()}
	root := func() string { return r.instances.lineage(ctx, instance)[0] }
	namespaces := &namespaceReader{live: r.live, watches: r.watches}
	volumeOwners := template.NewVolumeOwners(r.live)
	takeover := newTakeover(ctx, instance, renderer.ignored, r.instances, namespaces)

	applier := applier{
		live:         r.live,
		client:       r.client,
		history:      &state.writes,
		owner:        template.OwnerOf(instance),
		ownership:    takeover,
		showMessages: !template.ReadsSecrets(instance),
		// In a teardown, a missing permission or an unavailable webhook is not a refusal.
		isolate: instance.Spec.IsolateFailures && instance.DeletionTimestamp == nil,
	}
	store := &instanceStore{
		client:     r.client,
		live:       r.live,
		events:     events,
		instance:   instance,
		status:     status,
		checkpoint: template.CheckpointOf(instance),
		lastWrite:  &state.lastWrite,
		savedIn:    &r.savedIn,
		dataLeftIn: &r.dataLeftIn,
	}
	result := &publisher{
		result:    r.results.get(instance).result,
		results:   r.results,
		instances: r.instances,
		schedule:  schedule,
		instance:  instance,
		version:   versionOf(renderer.template),
		start:     time.Now(),
	}
	failures := &failureSet{
		byID:         map[manifest.ID]failure{},
		instance:     instance,
		takeover:     takeover,
		subscriber:   state.subscriber,
		showMessages: applier.showMessages,
	}
	access := &accessRevoker{applier: applier, events: events, remaining: sets.New[manifest.ID]()}
	observer := &observer{
		applier:    applier,
		watches:    r.watches,
		subscriber: state.subscriber,
		namespaces: namespaces,
		schedule:   schedule,
		store:      store,
		failures:   failures,
		history:    state.fields,
		instance:   instance,
		outputs:    renderer.template.Spec.Outputs,
		owners:     volumeOwners,
	}
	relatives := &relatives{
		instances: r.instances,
		results:   r.results,
		census:    &r.census,
		observer:  observer,
		renderer:  renderer,
		instance:  instance,
		status:    status,
	}
	partial := &partialOwner{
		applier:  applier,
		client:   r.client,
		schemas:  r.schemas,
		events:   events,
		failures: failures,
		history:  state.fields,
		instance: instance,
	}
	left := &leftData{instances: r.instances, dataLeftIn: &r.dataLeftIn, schedule: schedule, store: store, instance: instance, root: root}
	withheld := &withheldKeys{client: r.client, live: r.live, namespace: r.Namespace, now: r.Now}
	keys := &keyStore{
		client:     r.client,
		live:       r.live,
		applier:    applier,
		namespaces: namespaces,
		schedule:   schedule,
		events:     events,
		store:      store,
		failures:   failures,
		access:     access,
		left:       left,
		instances:  r.instances,
		withheld:   withheld,
		savedIn:    &r.savedIn,
		readers:    &r.keyReaders,
		rendering:  &state.rendered,
		instance:   instance,
		root:       root,
		now:        r.Now,
		tenants: &tenantKeys{
			client:     r.client,
			live:       r.live,
			instances:  r.instances,
			namespaces: namespaces,
			withheld:   withheld,
			events:     events,
			rendering:  &state.rendered,
			claims:     map[string]manifest.Set{},
		},
	}

	return &pass{
		reconciler: r,
		state:      state,
		instance:   instance,
		store:      store,
		result:     result,
		failures:   failures,
		observer:   observer,
		keys:       keys,
		status: &statusReport{
			TemplateInstanceStatus: status,
			events:                 events,
			failures:               failures,
			access:                 access,
			result:                 &result.result,
			rendering:              &state.rendered,
			chart:                  &state.chart,
			instance:               instance,
			template:               renderer.template,
			showMessages:           applier.showMessages,
			now:                    r.Now,
		},
		writer: &writer{
			applier:   applier,
			partial:   partial,
			access:    access,
			failures:  failures,
			events:    events,
			owners:    volumeOwners,
			telemetry: r.Telemetry,
			rendering: &state.rendered,
			drift:     &state.drift,
			instance:  instance,
			status:    status,
			now:       r.Now,
		},
		pruner: &pruner{
			options:    &r.Options,
			client:     r.client,
			applier:    applier,
			instances:  r.instances,
			namespaces: namespaces,
			relatives:  relatives,
			owners:     volumeOwners,
			schedule:   schedule,
			events:     events,
			store:      store,
			result:     &result.result,
			failures:   failures,
			access:     access,
			partial:    partial,
			keys:       keys,
			left:       left,
			kept:       &keptRecords{client: r.client, live: r.live, store: store, instance: instance, root: root},
			timers:     &state.timers,
			instance:   instance,
			status:     status,
			root:       root,
		},
		brake: &childBrake{
			results:     r.results,
			relatives:   relatives,
			observer:    observer,
			namespaces:  namespaces,
			schedule:    schedule,
			result:      &result.result,
			instance:    instance,
			status:      status,
			now:         r.Now,
			brakeWindow: r.BrakeWindow,
		},
	}
}
