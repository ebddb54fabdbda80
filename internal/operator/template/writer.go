package template

import (
	"context"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/telemetry"
	"zaentrum.io/zae/internal/template"
)

// writer dry-runs and applies the desired objects.
type writer struct {
	applier   applier
	partial   *partialOwner
	access    *accessRevoker
	failures  *failureSet
	events    *eventLog
	owners    *template.VolumeOwners
	telemetry *telemetry.Templates
	rendering *rendering
	drift     *driftBackoff

	instance *templatesv1.TemplateInstance
	status   *templatesv1.TemplateInstanceStatus
	now      func() time.Time
}

// changeset holds the writes that have passed their dry run.
type changeset struct {
	*apply.Changeset
	patches  []*fieldPatch
	observed observation // which the writes are based on; it is newer than the dry run's input after a conflict
	options  applyOptions
}

// dryRun first assumes that uncached objects do not exist, which saves a GET for each. That is safe because a create
// fails if the object exists.
func (w *writer) dryRun(ctx context.Context, desired *render, observed observation, keys liveKeys) (changeset, error) {
	options := w.optionsFor(ctx, desired, observed, keys)
	cluster := w.applier.cluster(options)
	w.markAdopted(desired, observed)
	changes, err := cluster.DryRun(ctx, w.applier.owner, desired.objects, observed.Observation, w.instance.Spec.Suspend)
	if isConflict(err) {
		observed.Observation, err = w.applier.observe(ctx, observed.cache, template.QualifiedIDs(desired.objects))
		if err != nil {
			return changeset{}, err
		}
		w.markAdopted(desired, observed)
		changes, err = cluster.DryRun(ctx, w.applier.owner, desired.objects, observed.Observation, false)
	}
	if err != nil {
		return changeset{}, err
	}

	w.failures.recordForeign(changes.Foreign...)
	w.failures.recordRefused(desired, changes.Refused...)
	if err := w.failures.check(); err != nil {
		return changeset{}, err
	}
	if err := keys.checkCreates(desired.random, changes.Creates, w.failures.has); err != nil {
		return changeset{}, err
	}
	if err := keys.checkTakeovers(desired.random, observed); err != nil {
		return changeset{}, err
	}
	if w.failures.skipDependents(desired, changes.Creates) {
		return w.dryRun(ctx, desired, observed, keys)
	}

	patches, err := w.partial.dryRun(ctx, desired, observed, changes)
	if err != nil {
		return changeset{}, err
	}
	return changeset{Changeset: changes, patches: patches, observed: observed, options: options}, w.failures.check()
}

// optionsFor skips the dry run for a new instance with one object, unless its first attempt fails.
func (w *writer) optionsFor(ctx context.Context, desired *render, observed observation, keys liveKeys) applyOptions {
	isNew := w.status.Phase == "" && len(w.status.Kinds) == 0
	return applyOptions{
		cache:    observed.cache,
		preserve: keys.preserver(w.instance.Key(), desired),
		replaceable: func(want, live manifest.Object) bool {
			marked := manifest.Set{live}
			w.owners.Mark(ctx, marked)
			if template.MayOwnVolume(live.ID()) && w.owners.Err() != nil {
				return false
			}
			return template.Replaceable(want, marked[0], desired.template.Spec.IgnoreFields)
		},
		skipSingleCreateDryRun: isNew && len(desired.partial)+len(keys.Live) == 0 && !w.instance.Spec.Suspend,
	}
}

func (w *writer) apply(ctx context.Context, desired *render, changes changeset) (apply.Report, error) {
	report, err := w.write(ctx, desired, changes)
	w.announceWrites(changes, report) // after an error, the report has the writes so far
	w.rendering.noteWritten(report.Applied)
	if err != nil {
		return report, err
	}
	if err := w.failures.check(); err != nil {
		return report, err
	}

	if len(report.Waiting) == 0 {
		w.drift.converged = true
		w.drift.except = w.failures.ids().Insert(changes.observed.partial.missing...)
	}
	return report, nil
}

// write applies the whole objects, and then the partial ones.
func (w *writer) write(ctx context.Context, desired *render, changes changeset) (apply.Report, error) {
	report, err := w.applier.cluster(changes.options).Apply(ctx, w.applier.owner, changes.Changeset)
	w.failures.recordRefused(desired, report.Refused...) // including those that preceded an error
	if err != nil {
		return report, err
	}
	err = w.partial.apply(ctx, desired, changes.observed, changes.patches, &report)
	return report, err
}

// announceWrites counts the writes, and records events for replacements and corrected drift.
func (w *writer) announceWrites(changes changeset, report apply.Report) {
	w.telemetry.Changed("applied", report.Applied)
	w.events.announce("Replaced", "replacing ", report.Rerun)
	w.announceRandomChanges(changes.Changes, report.Applied)
	drift := w.drift
	restored := slices.DeleteFunc(slices.Clone(report.Applied), drift.except.Has)
	visible := len(changes.Creates)+len(changes.Changes)+len(changes.patches) > 0
	if drift.converged && len(restored) > 0 && visible {
		drift.record(w.now())
		w.telemetry.Changed("reverted", restored)
		w.events.record(corev1.EventTypeWarning, "DriftCorrected", "restored "+summarize(restored))
	}
}
