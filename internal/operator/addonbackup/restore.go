package addonbackup

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/operator/service/upstream"
)

// source returns the record that is being restored, with only the data that the plan names. While the restore is undone,
// that is the record of the replaced state.
func (r *run) source(ctx context.Context) (*record, error) {
	plan := r.task.Status.Plan
	blob, parts := blobTarget, slices.Concat(plan.Replaces, plan.Creates)
	if r.undoing() {
		blob, parts = blobCurrent, plan.Replaces
	}
	rec, err := r.requireRecord(ctx, blob)
	if err != nil {
		return nil, err
	}
	rec.Volumes = slices.DeleteFunc(rec.Volumes, func(v volume) bool { return v.Empty || !slices.Contains(parts, v.part()) })
	rec.Services = slices.DeleteFunc(rec.Services, func(s services.Service) bool { return !slices.Contains(parts, s.Ref().String()) })
	if !r.addonRemoved() {
		return rec, nil
	}
	// What a removal has kept must still end up whole, and the rest stays deleted.
	rec.Volumes = slices.DeleteFunc(rec.Volumes, func(v volume) bool {
		claim, failed := r.getClaim(ctx, v.Name)
		err = cmp.Or(err, failed)
		return claim == nil || terminating(claim)
	})
	rec.Services = slices.DeleteFunc(rec.Services, func(s services.Service) bool {
		live, failed := r.getService(ctx, s.Ref())
		err = cmp.Or(err, failed)
		return live == nil || live.DeletionTimestamp != nil
	})
	return rec, err
}

// retryDelay is the pause before each further attempt, multiplied by the number of attempts so far.
const (
	retryDelay    = 5 * time.Second
	maxRetryDelay = 2 * time.Minute
)

// provision waits until the data can be replaced: everything exists, the addon is stopped, and no earlier attempt writes.
func (r *run) provision(ctx context.Context) error {
	if err := r.deleteJobs(ctx); err != nil {
		return err
	}
	pending := r.stop(ctx)
	rec, err := r.source(ctx)
	if err != nil {
		return err
	}
	for _, v := range rec.Volumes {
		pending = cmp.Or(r.ensureClaim(ctx, v), pending)
	}
	for i := range rec.Services {
		pending = cmp.Or(r.ensureService(ctx, &rec.Services[i]), pending)
	}
	if pending != nil {
		return pending
	}
	status := r.task.Status
	pods, err := r.activePods(ctx, r.labels())
	if len(pods) > 0 || r.now().Sub(status.Since.Time) < min(time.Duration(status.Attempt)*retryDelay, maxRetryDelay) {
		return waitf("waiting to try again")
	}
	return err
}

// ensureClaim creates a missing PVC as kept data, which the addon takes back once it renders it.
func (r *run) ensureClaim(ctx context.Context, v volume) error {
	if claim, err := r.getClaim(ctx, v.Name); claim != nil && !terminating(claim) || err != nil {
		return err
	}
	claim := &corev1.PersistentVolumeClaim{Spec: v.Spec}
	claim.Namespace, claim.Name, claim.Labels = r.task.Namespace, v.Name, r.labels()
	claim.Labels[v1alpha1.LabelAddon], claim.Labels[v1alpha1.LabelManagedBy] = r.task.Spec.Addon, v1alpha1.ManagedBy
	object.MarkData(claim, v1alpha1.OwnerKept)
	if v.DefaultClass {
		claim.Spec.StorageClassName = nil
	}
	err := r.live.Create(ctx, claim)
	if apierrors.IsAlreadyExists(err) { // an earlier attempt's Job may hold it
		return cmp.Or(r.deleteJobsIf(ctx, mounts(v.Name)), waitf("waiting for the previous PVC %s to be deleted", v.Name))
	}
	return refused(err, v.part())
}

// refused turns an error that a retry would repeat into a failure.
func refused(err error, what string) error {
	if apierrors.IsForbidden(err) || apierrors.IsInvalid(err) {
		return failf(v1alpha1.BackupUnavailable, "cannot write %s: %v", what, err)
	}
	return err
}

// deleteCreatedClaims deletes the PVCs that a failed restore created and no addon took, since they may be incomplete.
func (r *run) deleteCreatedClaims(ctx context.Context) error {
	var claims corev1.PersistentVolumeClaimList
	err := r.list(ctx, &claims, r.labels())
	for i := 0; err == nil && i < len(claims.Items); i++ {
		c := &claims.Items[i]
		if c.Annotations[v1alpha1.AnnotationOwner] == v1alpha1.OwnerKept && slices.Contains(r.task.Status.Plan.Creates, claimPrefix+c.Name) {
			err = client.IgnoreNotFound(r.live.Delete(ctx, c, client.Preconditions{ResourceVersion: &c.ResourceVersion}))
		}
	}
	return err
}

// ensureService creates a missing service, and waits until it is ready.
func (r *run) ensureService(ctx context.Context, recorded *services.Service) error {
	ref := recorded.Ref()
	live, err := r.getService(ctx, ref)
	switch {
	case err != nil:
		return err
	case live != nil && live.Status.Phase == services.PhaseReady:
		return nil
	case live != nil:
		return waitf("waiting for service %s: %s", ref, cmp.Or(live.Status.Message, "it is new"))
	}
	u, err := emptyCopy(recorded).Unstructured()
	if err != nil {
		return err
	}
	u.SetNamespace(r.task.Namespace)
	delete(u.Object, "status")
	return cmp.Or(refused(r.live.Create(ctx, u), "service "+ref.String()), waitf("creating service %s", ref))
}

// emptyCopy returns a service that starts empty, with the version, size, names, encoding and locale of a recorded one. It
// has no archive, because an empty database must not continue that of the original.
func emptyCopy(recorded *services.Service) *services.Service {
	s := &services.Service{Kind: recorded.Kind, ObjectMeta: recorded.ObjectMeta, Spec: services.ServiceSpec{
		Managed:        cmp.Or(recorded.Spec.Managed, &services.Managed{}).DeepCopy(),
		DeletionPolicy: recorded.Spec.DeletionPolicy, DeletionProtection: recorded.Spec.DeletionProtection,
	}}
	managed, was := s.Spec.Managed, cmp.Or(recorded.Status.Datastore, &services.Datastore{})
	var overrides map[string]any
	if managed.Overrides != nil {
		_ = json.Unmarshal(managed.Overrides.Raw, &overrides) // the API server accepted it as an object
	}
	if overrides["imageName"] == nil && overrides["imageCatalogRef"] == nil {
		managed.Version = cmp.Or(managed.Version, was.Version)
	}
	if was.Storage != nil && overrides["storage"] == nil {
		managed.Storage = cmp.Or(managed.Storage, was.Storage.Size)
	}
	standard := services.Locale{Encoding: "UTF8", Collate: upstream.DefaultLocale, CType: upstream.DefaultLocale}
	if d := was.Database; d != nil && (d.Name != "app" || d.Owner != "app" || managed.Locale == "" && d.Locale != standard) {
		overrides = maps.Collect(maps.All(overrides))
		initdb, _ := upstream.ValueAt(overrides, "bootstrap.initdb").(map[string]any)
		merged := upstream.InitDB(*d)
		maps.Copy(merged, initdb)
		overrides["bootstrap"], managed.Locale = map[string]any{"initdb": merged}, ""
		raw, _ := json.Marshal(overrides) // decoded from JSON
		managed.Overrides = &runtime.RawExtension{Raw: raw}
	}
	return s
}

// replace restores the data. restic verifies the files, and a database is replaced in one transaction.
func (r *run) replace(ctx context.Context) error {
	rec, err := r.source(ctx)
	if err != nil {
		return err
	}
	var jobs []job
	for _, v := range rec.Volumes {
		jobs = append(jobs, r.volumeJob(stepRestoreVolume, "restoring", v, partTags(rec.Addon.Name, rec.Backup.ID, v.part())))
	}
	for i := range rec.Services {
		ref := rec.Services[i].Ref()
		jobs = append(jobs, r.databaseJob(stepReadDump, stepRestoreDump, "restoring", ref, partTags(rec.Addon.Name, rec.Backup.ID, ref.String())))
	}
	_, err = r.runJobs(ctx, jobs...)
	return cmp.Or(r.checkStopped(ctx), err)
}

// apply writes the values and the spec while the addon is still stopped.
func (r *run) apply(ctx context.Context) error {
	rec, err := r.source(ctx)
	if err != nil {
		return err
	}
	if r.addonRemoved() {
		r.warn("the addon was removed during the restore, so only its remaining data was restored")
		return nil
	}
	for i := range rec.Secrets {
		err = cmp.Or(err, r.writeSecret(ctx, &rec.Secrets[i]))
	}
	for i := range rec.ConfigMaps {
		err = cmp.Or(err, r.recreate(ctx, &rec.ConfigMaps[i]))
	}
	if specIntact := rec.Addon.UID == "" || r.addon != nil && r.addon.Generation == rec.Addon.Generation; err != nil || r.undoing() && specIntact {
		return err
	}
	if err := r.writeSpec(ctx, rec); err != nil {
		return refused(err, "the addon")
	}
	// As after a change of connection, the operator now starts no pod before it has applied the spec.
	marker := &corev1.Secret{}
	marker.Name, marker.Labels = v1alpha1.GeneratedSecretName(rec.Addon.Name), map[string]string{v1alpha1.LabelAddon: rec.Addon.Name}
	marker.Annotations = map[string]string{v1alpha1.AnnotationRevision: fmt.Sprint(r.id(), "-", r.task.Status.Attempt)}
	return r.writeSecret(ctx, marker)
}

// writeSecret restores a values Secret. Generated values are merged, so that none is ever lost.
func (r *run) writeSecret(ctx context.Context, s *corev1.Secret) error {
	live := &corev1.Secret{}
	switch found, err := r.get(ctx, s.Name, live); {
	case err != nil:
		return err
	case !found, live.Labels[v1alpha1.LabelAddon] != r.task.Spec.Addon:
	case s.Name == v1alpha1.GeneratedSecretName(r.task.Spec.Addon):
		before := operator.OptimisticPatch(live)
		live.Data, live.Annotations = maps.Collect(maps.All(live.Data)), maps.Collect(maps.All(live.Annotations))
		maps.Copy(live.Data, s.Data)
		maps.Copy(live.Annotations, s.Annotations)
		return r.live.Patch(ctx, live, before)
	case maps.EqualFunc(live.Data, s.Data, slices.Equal) && live.Annotations[v1alpha1.AnnotationUnreferencedSince] == "":
		return nil
	}
	return r.recreate(ctx, s)
}

// recreate replaces a values object, which may be immutable.
func (r *run) recreate(ctx context.Context, o client.Object) error {
	live := o.DeepCopyObject().(client.Object)
	live.SetLabels(nil)
	found, err := r.get(ctx, o.GetName(), live)
	if found && live.GetLabels()[v1alpha1.LabelAddon] != r.task.Spec.Addon {
		return failf(v1alpha1.BackupUnavailable, "%s exists and does not belong to the addon", o.GetName())
	}
	if found {
		err = client.IgnoreNotFound(r.live.Delete(ctx, live))
	}
	if err != nil {
		return err
	}
	o.SetNamespace(r.task.Namespace)
	err = r.live.Create(ctx, o)
	if reason := apierrors.ReasonForError(err); reason != "" { // the message could quote a value
		return fmt.Errorf("cannot create %s: %s", o.GetName(), reason)
	}
	return err
}

// writeSpec creates the addon, or returns it to the recorded chart and values. An existing addon keeps its route, so that a
// restore never undoes a restriction.
func (r *run) writeSpec(ctx context.Context, rec *record) (err error) {
	spec := rec.Addon.Spec
	spec.Suspend = false
	archive, err := r.addons.Fetch(ctx, spec.Chart)
	reviewedOther := r.addon != nil && r.addon.Status.Reviewed != nil && r.addon.Status.Reviewed.Version == spec.Chart.Version && r.addon.Status.Reviewed.Digest != rec.Digest
	if err != nil || archive.Digest != rec.Digest || reviewedOther {
		spec.Chart.Digest = rec.Digest
	}
	a := r.addon
	if a == nil {
		a = &v1alpha1.ZaentrumAddon{ObjectMeta: portable(&rec.Addon), Spec: spec}
		a.Namespace = r.task.Namespace
		err = r.live.Create(ctx, a, client.FieldOwner(fieldManager))
	} else {
		before := operator.OptimisticPatch(a)
		if a.Status.LastAppliedChart != nil {
			spec.Route = a.DeployedRoute()
		}
		spec.RevisionHistoryLimit = a.Spec.RevisionHistoryLimit
		a.Spec = spec
		err = r.live.Patch(ctx, a, before, client.FieldOwner(fieldManager))
	}
	if err == nil {
		r.task.Status.AddonUID, r.task.Status.Generation = a.UID, a.Generation
	}
	return err
}

// fieldManager is shown in the history as the author of a restored revision.
const fieldManager = "zae-restore"

// start lets the operator apply the restored spec, and waits until it has.
func (r *run) start(ctx context.Context) error {
	if err := r.releaseStop(ctx); err != nil {
		return err
	}
	a := r.addon
	switch {
	case a == nil, r.addonRemoved():
		return nil
	case a.Generation != r.task.Status.Generation && !r.undoing():
		r.warn("the addon's spec was changed after the restore had written it, for example by GitOps")
		return nil
	case a.Status.ObservedGeneration != a.Generation, a.Stopped():
	case a.Status.Phase == v1alpha1.PhaseFailed && meta.IsStatusConditionTrue(a.Status.Conditions, v1alpha1.ConditionStalled):
		return r.failAfter(time.Minute, "waiting for the restored spec to be applied: "+a.Status.Message)
	case a.Status.LastAppliedChart != nil && a.Status.Phase != v1alpha1.PhaseFailed:
		return nil
	}
	return waitf("starting the addon")
}
