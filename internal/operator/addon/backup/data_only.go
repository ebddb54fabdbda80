package backup

import (
	"context"
	"errors"
	"slices"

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
}

// dataMatcher fits the data of a backup to the installed addon.
type dataMatcher struct {
	*taskState
	objects objectReader
	volumes volumeJobs
	charts  chartStore
	values  valuesComparer
}

// checkInstalled fails a restore of only the data if there is no addon to restore it into.
func (t *taskState) checkInstalled() error {
	if t.task.Spec.DataOnly && !t.installed() {
		return failf(v1alpha1.BackupNotFound, "addon %s is not installed, and a restore of only the data does not install it", t.task.Spec.Addon)
	}
	return nil
}

// match returns the target record for a backup's record.
func (r dataMatcher) match(ctx context.Context, saved *record) (*record, error) {
	target := &record{
		Format:   recordFormat,
		Backup:   saved.Backup,
		Contents: map[string]content{},
		Source:   &dataSource{Parts: map[string]string{}},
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

	if err := r.matchRelease(ctx, saved, target); err != nil {
		return nil, err
	}
	return target, nil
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

// matchRelease adds the backup's generated values, and the release that wrote its data.
func (r dataMatcher) matchRelease(ctx context.Context, saved, target *record) error {
	target.Secrets = saved.generatedSecrets()
	c, err := r.values.compare(ctx, saved)
	if err != nil {
		return err
	}
	if len(c.changed) > 0 {
		r.warn("these secrets have changed since the backup, so data that was encrypted with them may be unreadable: %s",
			display.JoinFirst(distinct(c.changed), 5))
	}

	// The restore does not need that chart, so the plan only reports a release that is unknown.
	err = r.charts.ensure(ctx, saved)
	if _, waits := errors.AsType[waiting](err); waits {
		return err
	}
	if decision, err := r.charts.render(ctx, saved, r.addon); err == nil {
		target.Source.Release = decision.Release
	}
	return ctx.Err()
}

func (r dataMatcher) matchVolumes(ctx context.Context, saved, target *record) error {
	for _, v := range saved.Volumes {
		savedPart := v.part()
		if v.Kept {
			r.warn("the kept %s is left out", savedPart)
			continue
		}
		if r.isObsolete(v.Name) {
			if !v.Empty {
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
