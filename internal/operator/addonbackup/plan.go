package addonbackup

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// maxListed limits the backups in a status. Each addon's newest are listed first.
const maxListed = 1000

// read lists the repository and, for a restore, plans it.
func (r *run) read(ctx context.Context) error {
	spec := r.task.Spec
	if r.addon == nil && (spec.BeforeUpgrade || spec.Revision > 0) {
		return failf(v1alpha1.BackupNotFound, "addon %s is not installed", spec.Addon)
	}
	out, err := r.runForResult(ctx, job{stepRead, "reading the repository", func(context.Context) (*corev1.PodSpec, error) {
		return r.withResult(r.newPod(ownSettings(), stepRead, r.selection())), nil
	}})
	if err != nil {
		return err
	}
	complete, damaged := completeBackups(out.Snapshots, r.task.Namespace)
	if !r.restores() {
		r.listBackups(out.Snapshots, complete, damaged)
		return nil
	}
	target, err := decodeRecord(out.Record, spec.Addon)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(complete, func(b stored) bool { return b.ID == target.Backup.ID })
	if i < 0 {
		return failf(v1alpha1.BackupNotFound, "snapshots of backup %s were deleted; select another one with --backup", target.Backup.ID)
	}
	if r.task.Status.Plan, err = r.plan(ctx, target); err != nil {
		return err
	}
	r.task.Status.Plan.Backup = complete[i].Backup
	if needs := r.task.Status.Plan.Needs; len(needs) > 0 {
		return failf(v1alpha1.BackupUnavailable, "the restore needs %s", strings.Join(needs, "; and "))
	}
	return r.putBlob(ctx, blobTarget, out.Record)
}

// selection returns the tags of the record to restore. restic takes the newest match.
func (r *run) selection() []string {
	spec := r.task.Spec
	tags := []string{tagAddon + spec.Addon, tagPart + partRecord}
	switch {
	case !r.restores():
		return nil
	case spec.Backup != "":
		return append(tags, tagBackup+spec.Backup)
	case spec.Revision > 0:
		return append(tags, tagUID+string(r.addon.UID), tagDefault, tagRevision+strconv.FormatInt(spec.Revision, 10))
	case spec.BeforeUpgrade:
		return append(tags, tagUID+string(r.addon.UID), tagCause+string(v1alpha1.CauseUpgrade))
	}
	return append(tags, tagDefault)
}

func (r *run) listBackups(snapshots []snapshot, complete []stored, damaged []string) {
	limit := len(complete)
	for status := &r.task.Status; ; limit /= 2 {
		counts := map[string]int{}
		status.Backups = nil
		for _, b := range complete {
			if counts[b.Addon]++; counts[b.Addon] <= limit {
				status.Backups = append(status.Backups, b.Backup)
			}
		}
		if len(status.Backups) <= maxListed || limit == 1 {
			break
		}
	}
	if limit < len(complete) {
		r.warn("only the newest %d backups of each addon are listed; name an addon, or use restic snapshots", limit)
	}
	if len(damaged) > 0 {
		r.warn("these backups are not listed, because some of their snapshots were deleted: %s", display.JoinFirst(damaged, 10))
	}
	others := map[string]bool{}
	for _, s := range snapshots {
		others[s.Host] = true
	}
	if delete(others, r.task.Namespace); len(others) > 0 {
		r.warn("the repository also has backups from the namespaces %s; restore them there", display.JoinFirst(slices.Sorted(maps.Keys(others)), 10))
	}
}

// plan compares a backup with the cluster. Its Backup field is not set.
func (r *run) plan(ctx context.Context, target *record) (*v1alpha1.RestorePlan, error) {
	p := &v1alpha1.RestorePlan{}
	add := func(part string, exists bool) {
		if exists {
			p.Replaces = append(p.Replaces, part)
		} else {
			p.Creates = append(p.Creates, part)
		}
	}
	for _, v := range target.Volumes {
		claim, err := r.getClaim(ctx, v.Name)
		switch {
		case err != nil:
			return nil, err
		case !v.Empty:
			add(v.part(), claim != nil && !terminating(claim))
		case claim != nil && !terminating(claim) && claim.Spec.VolumeName != "":
			r.warn("%s is not replaced, because the backup has no files of it", v.part())
		}
	}
	for _, b := range services.Bindings(&target.Addon) {
		ref, part := b.Service, b.Service.String()
		live, err := r.getService(ctx, ref)
		if err != nil {
			return nil, err
		}
		i := slices.IndexFunc(target.Services, func(s services.Service) bool { return s.Ref() == ref })
		others, err := r.otherConsumers(ctx, ref, live)
		switch {
		case err != nil:
			return nil, err
		case slices.Contains(p.Replaces, part), slices.Contains(p.Creates, part):
		case live == nil && (i < 0 || target.Services[i].Mode() != services.ModeManaged):
			p.Needs = append(p.Needs, "the service "+part+", which zae cannot create from the backup; create it first")
		case live == nil && !r.servicesInstalled():
			p.Needs = append(p.Needs, "the services controller; run zae install --set services.enabled=true")
		case live != nil && cmp.Or(live.Status.Datastore, &services.Datastore{}).LostAt != nil:
			p.Needs = append(p.Needs, "an empty database in place of the lost one; zae service status "+part+" has the command")
		case i < 0:
			r.warn("%s is not in the backup, and keeps its data", part)
		case len(others) > 0:
			r.warn("%s is not replaced, because %s also uses it", part, display.JoinFirst(others, 5))
		default:
			if add(part, live != nil); live == nil && target.Services[i].Spec.Backup != nil {
				r.warn("%s is created without continuous archiving; enable that again afterwards", part)
			}
		}
	}
	if err := r.checkChart(ctx, target, p); err != nil {
		return nil, err
	}
	if a := r.addon; a != nil && a.Status.LastAppliedChart != nil {
		p.DeployedVersion = a.DeployedVersion()
		for _, name := range a.Status.VolumeClaims {
			if !slices.ContainsFunc(target.Volumes, func(v volume) bool { return v.Name == name }) {
				p.Deletes = append(p.Deletes, claimPrefix+name)
			}
			if claim, err := r.getClaim(ctx, name); err != nil {
				return nil, err
			} else if claim != nil && terminating(claim) {
				p.Needs = append(p.Needs, "the deletion of PVC "+name+" to finish. Stopping the addon would delete its files without a backup: "+
					"save what you need, as zae addon status describes, and then delete its pods")
			}
		}
		if !a.DeployedRoute().Equal(target.Addon.Spec.Route) {
			r.warn("the addon keeps its route, but gets the values and secrets from a time with another one; check that they still protect it")
		}
		if a.Annotations[v1alpha1.AnnotationAutoUpdate] != "" && p.DeployedVersion != target.Backup.Version {
			r.warn("automatic updates are on, and may install %s again", p.DeployedVersion)
		}
	}
	if target.Backup.Live {
		r.warn("the addon was running during this backup, so its files and rows may not agree")
	}
	p.Needs = slices.Compact(p.Needs)
	return p, nil
}

func (r *run) servicesInstalled() bool {
	_, err := r.live.RESTMapper().RESTMapping(services.KindPostgres.GVK().GroupKind())
	return !meta.IsNoMatchError(err)
}

// otherConsumers does not rely on the service's status alone, which lags behind a new binding.
func (r *run) otherConsumers(ctx context.Context, ref services.Ref, live *services.Service) ([]string, error) {
	if live == nil {
		return nil, nil
	}
	var addons v1alpha1.ZaentrumAddonList
	err := r.shard.Cache.List(ctx, &addons, client.InNamespace(r.task.Namespace), client.UnsafeDisableDeepCopy)
	consumers := slices.Clone(live.Status.UsedBy)
	for i := range addons.Items {
		if slices.ContainsFunc(services.Bindings(&addons.Items[i]), func(b services.Binding) bool { return b.Service == ref }) {
			consumers = append(consumers, serviceplan.AddonPrefix+addons.Items[i].Name)
		}
	}
	slices.Sort(consumers)
	return slices.DeleteFunc(slices.Compact(consumers), func(c string) bool { return c == serviceplan.AddonPrefix+r.task.Spec.Addon }), err
}

// checkChart reports a chart that the operator could not install, before any data is replaced.
func (r *run) checkChart(ctx context.Context, target *record, p *v1alpha1.RestorePlan) error {
	src := target.Addon.Spec.Chart
	src.Digest = target.Digest
	_, err := r.addons.Fetch(chart.WithOrigins(ctx, chart.OriginsOf(&target.Addon)), src)
	if err == nil || ctx.Err() != nil {
		return err
	}
	need := fmt.Sprintf("its chart (%v)", err)
	if code := fault.CodeOf(err); (code == fault.ChartMissing || code == fault.Digest) && !slices.Contains(target.Backup.LeftOut, leftOutChart) {
		need += fmt.Sprintf("; publish it there again from the backup: restic dump --tag %s latest /%s > %[2]s", strings.Join([]string{tagBackup + target.Backup.ID, tagPart + partRecord}, ","), blobChart)
	}
	p.Needs = append(p.Needs, display.Fit(need, maxMessage))
	return nil
}

func (r *run) awaitConfirmation(context.Context) error {
	if r.task.Spec.Confirmed {
		return nil
	}
	return waitf("waiting for the plan to be confirmed")
}

// confirmedTarget returns the record to restore, or nil for a backup. It plans again, because the task may have waited, and
// fails rather than replace data that the confirmed plan does not name.
func (r *run) confirmedTarget(ctx context.Context) (*record, error) {
	if !r.restores() {
		return nil, nil
	}
	target, err := r.requireRecord(ctx, blobTarget)
	if err != nil {
		return nil, err
	}
	confirmed := r.task.Status.Plan
	p, err := r.plan(ctx, target)
	if err != nil {
		return nil, err
	}
	if len(p.Needs) > 0 {
		return nil, failf(v1alpha1.BackupUnavailable, "the restore needs %s", strings.Join(p.Needs, "; and "))
	}
	for _, part := range slices.Concat(p.Replaces, p.Deletes) {
		if !slices.Contains(slices.Concat(confirmed.Replaces, confirmed.Deletes), part) {
			return nil, failf(v1alpha1.BackupInterrupted, "%s was created after the plan; restore again for a new one", part)
		}
	}
	p.Backup, r.task.Status.Plan = confirmed.Backup, p
	return target, nil
}
