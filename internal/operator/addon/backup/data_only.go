package backup

import (
	"cmp"
	"context"
	"errors"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
)

// A restore with spec.dataOnly passes through the same phases as any other. Its target record is the backup's data under the
// names that the installed addon has for it, and Applying writes only the generated values.

// dataSource is what such a record keeps of its backup.
type dataSource struct {
	// Parts has the backup's name for each PVC and database of the addon.
	Parts map[string]string `json:"parts,omitempty"`
	// Unmatched lists the backup's data that the addon has no place for.
	Unmatched []string `json:"unmatched,omitempty"`
	Release   Release  `json:"release"`
	// Copy is set if the backup is that of another addon.
	Copy *copySource `json:"copy,omitempty"`
}

// dataMatcher fits the data of a backup to the installed addon.
type dataMatcher struct {
	*taskState
	objects objectReader
	volumes volumeJobs
	charts  chartStore
	values  valuesComparer
	guard   sourceGuard
	copier  generatedCopier
}

// checkInstalled fails a restore of only the data if there is no addon to restore it into.
func (t *taskState) checkInstalled() error {
	if t.task.Spec.DataOnly && !t.installed() {
		return failf(v1alpha1.BackupNotFound, "addon %s is not installed, and a restore of only the data does not install it", t.task.Spec.Addon)
	}
	return nil
}

// match returns the target record for a backup's record. source is nil unless the task is a copy.
func (r dataMatcher) match(ctx context.Context, saved *record, source *copySource) (*record, error) {
	target := &record{
		Format:   recordFormat,
		Backup:   saved.Backup,
		Contents: map[string]content{},
		Source:   &dataSource{Parts: map[string]string{}, Copy: source},
	}
	target.Addon.Name = r.addon.Name
	target.Addon.Spec = r.addon.Spec

	if err := r.matchVolumes(ctx, saved, target); err != nil {
		return nil, err
	}
	if err := r.matchDatabases(ctx, saved, target); err != nil {
		return nil, err
	}

	renamed := map[string]string{}
	for part, savedPart := range target.Source.Parts {
		renamed[savedPart] = part
		if held, found := saved.Contents[savedPart]; found {
			target.Contents[part] = held
		}
	}
	target.Backup.Data = renameParts(saved.Backup.Data, renamed)
	target.Untouched = renameParts(saved.Untouched, renamed)

	if err := r.matchSecrets(ctx, saved, target); err != nil {
		return nil, err
	}

	var err error
	if r.copies() {
		target.Source.Release, err = r.sourceRelease(ctx, saved)
	} else {
		target.Source.Release, err = r.ownRelease(ctx, saved)
	}
	return target, err
}

// renameParts keeps nil apart from an empty list.
func renameParts(parts []string, renamed map[string]string) []string {
	parts = slices.Clone(parts)
	for i, part := range parts {
		if name, found := renamed[part]; found {
			parts[i] = name
		}
	}
	return parts
}

// matchSecrets adds the backup's generated values, and warns of the secret inputs that its data may need.
func (r dataMatcher) matchSecrets(ctx context.Context, saved, target *record) error {
	target.Secrets = saved.generatedSecrets()
	difference := "have changed since the backup"
	if r.copies() {
		target.Secrets = []corev1.Secret{generatedSecret(r.addon.Name, saved.generatedData())}
		difference = "differ from those of " + r.task.Spec.From + " and are not copied"
	}

	c, err := r.values.compare(ctx, saved)
	if err != nil {
		return err
	}
	if len(c.changed) > 0 {
		r.warn("these secrets %s, so data that was encrypted with them may be unreadable: %s", difference, display.JoinFirst(distinct(c.changed), 5))
	}
	return nil
}

// ownRelease returns the release that wrote the data of the addon's own backup. The restore does not need that chart, so the
// plan only reports a release that is unknown.
func (r dataMatcher) ownRelease(ctx context.Context, saved *record) (Release, error) {
	err := r.charts.ensure(ctx, saved)
	if _, waits := errors.AsType[waiting](err); waits {
		return Release{}, err
	}
	decision, _ := r.charts.render(ctx, saved, r.addon)
	return decision.Release, ctx.Err()
}

// sourceRelease is ownRelease for a copy. It stores no chart for the source, so if that chart can no longer be fetched, the
// backup supplies its name and the application's version.
func (r dataMatcher) sourceRelease(ctx context.Context, saved *record) (Release, error) {
	source, err := r.objects.installedSource(ctx, r.task)
	if err != nil {
		return Release{}, err
	}
	decision, _ := r.charts.render(ctx, saved, source)
	release := decision.Release
	release.AppVersion = cmp.Or(release.AppVersion, saved.Backup.AppVersion)
	if release.ChartName == "" {
		if release.ChartName, err = r.charts.savedName(ctx); err != nil {
			return Release{}, err
		}
	}
	return release, ctx.Err()
}

func (r dataMatcher) matchVolumes(ctx context.Context, saved, target *record) error {
	for _, v := range saved.Volumes {
		savedPart := v.part()
		if v.Protected {
			r.warn("the kept %s is left out", savedPart)
			continue
		}
		v.Name = r.matchClaim(v.Name, target)
		if v.Name == "" {
			if !v.Skipped {
				target.Source.Unmatched = append(target.Source.Unmatched, savedPart)
			}
			continue
		}

		// The deployed workload reads the files, and its user may not be the backup's.
		current, err := r.volumes.workloadSettings(ctx, v.Name)
		if err != nil {
			return err
		}
		if current.UnknownUser {
			current.SecurityContext = v.Pod.SecurityContext
		}
		v.Pod = current
		target.Volumes = append(target.Volumes, v)
		target.Source.Parts[v.part()] = savedPart
	}
	return nil
}

// matchClaim returns the addon's PVC for one of the backup, or "".
func (r dataMatcher) matchClaim(savedName string, target *record) string {
	for _, name := range r.localNames(savedName) {
		_, taken := target.Source.Parts[claimPrefix+name]
		if !taken && !r.isUnrendered(name) {
			return name
		}
	}
	return ""
}

func (r dataMatcher) matchDatabases(ctx context.Context, saved, target *record) error {
	for _, s := range saved.Services {
		savedPart := s.Ref().String()
		matched, err := r.matchDatabase(ctx, saved, target, &s)
		if err != nil {
			return err
		}
		if matched == nil || target.service(matched.Ref()) != nil {
			target.Source.Unmatched = append(target.Source.Unmatched, savedPart)
			continue
		}
		target.Services = append(target.Services, *matched)
		target.Source.Parts[matched.Ref().String()] = savedPart
	}
	return nil
}

// matchDatabase returns a database if the addon is still bound to it, or else the one that its input is now bound to, or nil.
func (r dataMatcher) matchDatabase(ctx context.Context, saved, target *record, s *servicesv1.Service) (*servicesv1.Service, error) {
	bindings := servicesv1.Bindings(&target.Addon)
	if slices.ContainsFunc(bindings, func(b servicesv1.Binding) bool { return b.Service == s.Ref() }) {
		return s, nil
	}

	hadInput := func(current servicesv1.Binding) bool {
		return current.Service.Kind == s.Kind && slices.ContainsFunc(servicesv1.Bindings(&saved.Addon), func(b servicesv1.Binding) bool {
			return b.Service == s.Ref() && b.Path == current.Path
		})
	}
	i := slices.IndexFunc(bindings, hadInput)
	if i < 0 {
		return nil, nil
	}
	live, err := r.objects.getService(ctx, bindings[i].Service)
	if err != nil || live == nil {
		return nil, err
	}
	live.ObjectMeta = metav1.ObjectMeta{Name: live.Name}
	live.Status = servicesv1.ServiceStatus{Datastore: live.Status.Datastore}
	return live, nil
}

// plan checks that the deployed release can start on a target's data.
func (r dataMatcher) plan(ctx context.Context, target *record, p *v1alpha1.RestorePlan) error {
	p.DataOnly = true
	p.DeployedVersion = r.addon.DeployedVersion()
	if unmatched := target.Source.Unmatched; len(unmatched) > 0 {
		p.Needs = append(p.Needs, "a PVC or a bound database of "+r.addon.Name+" for each of "+display.JoinFirst(unmatched, 10))
	}
	r.charts.planOtherClaims(target, SpecPlan{}, p)
	if r.copies() {
		if err := r.planCopy(ctx, target, p); err != nil {
			return err
		}
	}

	// The addon starts again only once its spec is applied.
	if r.addon.Spec.Suspend || r.addon.Status.ObservedGeneration != r.addon.Generation {
		p.Needs = append(p.Needs, "an addon that is not suspended and has no pending change; see: zae addon status "+r.addon.Name)
		return nil
	}
	current := *target
	current.Digest = r.addon.Status.LastAppliedChart.Digest
	decision, err := r.charts.render(ctx, &current, r.addon)
	if err != nil {
		return err
	}
	if decision.Refusal != "" {
		p.Needs = append(p.Needs, display.Fit("a current spec that the operator accepts: "+decision.Refusal, maxMessage))
		return nil
	}

	planRelease(p, target.Backup.Version, target.Source.Release, decision.Release)
	return nil
}

// planCopy adds what only the data of another addon needs.
func (r dataMatcher) planCopy(ctx context.Context, target *record, p *v1alpha1.RestorePlan) error {
	p.From = r.task.Spec.From
	needs, err := r.guard.needs(ctx, target.Source.Copy)
	if err != nil {
		return err
	}
	p.Needs = append(p.Needs, needs...)
	if target.Source.Release.ChartName == "" {
		p.Needs = append(p.Needs, "another backup of "+p.From+", because the chart of this one is not available to compare its name")
	}
	return r.copier.plan(ctx, target, p)
}
