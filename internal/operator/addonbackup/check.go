package addonbackup

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

// check checks the repository, or verifies one backup.
func (r *run) check(ctx context.Context) error {
	if r.task.Spec.Action == v1alpha1.ActionVerify {
		return r.verify(ctx)
	}
	known, _, err := r.loadLedger(ctx, r.task.Namespace)
	if err != nil {
		return err
	}
	subset := fmt.Sprintf("%d/%d", known.Checks%r.shares()+1, r.shares())
	if err := r.runJobs(ctx, r.simpleJob(stepCheck, "checking the repository", nil, subset)); err != nil {
		return err
	}
	return r.editLedger(ctx, r.task.Namespace, func(l *ledger) {
		if l.Health.DamagedAt == nil || r.shares() == 1 {
			l.Health = v1alpha1.RepositoryHealth{}
		} else {
			r.warn("damage was found earlier, and only a check of all data clears that")
		}
		l.Health.CheckedAt = new(metav1.NewTime(r.now()))
		l.Checks++
	})
}

// shares is the number of checks like this one that together read all data.
func (r *run) shares() int { return 100 / int(cmp.Or(r.task.Spec.ReadPercent, 100)) }

func (r *run) verify(ctx context.Context) error {
	rec, err := r.requireRecord(ctx, blobTarget)
	if err != nil {
		return err
	}
	jobs := r.readJobs(rec.only(func(part string) bool { return strings.HasPrefix(part, claimPrefix) }))
	for i := range rec.Services {
		jobs = append(jobs, r.trialJob(rec, &rec.Services[i]))
	}
	if err := r.runJobs(ctx, jobs...); err != nil {
		return err
	}
	now := new(metav1.NewTime(r.now()))
	r.task.Status.Plan.Backup.VerifiedAt = now
	return r.editLedger(ctx, r.task.Namespace, func(l *ledger) {
		if l.Verified[rec.Backup.ID] = now; len(l.Verified) > maxRemembered {
			byTime := func(a, b string) int { return l.Verified[a].Compare(l.Verified[b].Time) }
			delete(l.Verified, slices.MinFunc(slices.Collect(maps.Keys(l.Verified)), byTime))
		}
	})
}

// warnOfLimits reports what a restore of a backup cannot bring back.
func (r *run) warnOfLimits(b stored, rec *record) {
	for _, s := range rec.Services {
		if b.contents[s.Ref().String()].NeedsEmpty && !canStage(&s) {
			r.warn("%s has many large objects, or another user's extension in its own schema, so a restore in place may be rejected; "+
				"in that case, load the dump into a new database", s.Ref())
		}
	}
	for _, part := range b.Data {
		if b.contents[part].Superuser {
			r.warn("the user of %s is a superuser, so a restore runs the dump's SQL with those privileges; give the service an ordinary user", part)
		}
		if b.contents[part].OtherOwners {
			r.warn("%s has files of several users; a restore gives them all to the workload's first user, "+
				"and their owners' permissions to the group", part)
		}
		if others := b.contents[part].privileged(false); len(others) > 0 {
			r.warn("%s has extensions that zae does not create: %s; a restore fails unless a superuser has created them in the database",
				part, strings.Join(others, ", "))
		}
	}
}
