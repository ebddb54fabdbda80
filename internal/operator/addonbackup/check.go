package addonbackup

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

// checkSteps checks the repository and tries backups.
type checkSteps struct {
	*taskState
	ledger    ledgerStore
	blobs     blobStore
	pods      podBuilder
	jobs      jobRunner
	databases databaseJobs
}

// check checks the repository, or verifies one backup.
func (r checkSteps) check(ctx context.Context) error {
	if r.task.Spec.Action == v1alpha1.ActionVerify {
		return r.verify(ctx)
	}
	known, _, err := r.ledger.load(ctx)
	if err != nil {
		return err
	}
	subset := fmt.Sprintf("%d/%d", known.Checks%r.shares()+1, r.shares())
	if err := r.jobs.run(ctx, r.pods.simpleJob(stepCheck, "checking the repository", nil, subset)); err != nil {
		return err
	}
	return r.ledger.edit(ctx, func(l *ledger) {
		if l.Health.DamagedAt == nil || r.shares() == 1 {
			l.Health = v1alpha1.RepositoryHealth{}
		} else {
			r.warn("damage was found earlier, and only a check of all data clears that")
		}
		l.Health.CheckedAt = new(metav1.NewTime(r.now()))
		l.Checks++
	})
}

func (r checkSteps) verify(ctx context.Context) error {
	rec, err := r.blobs.requireRecord(ctx, blobTarget)
	if err != nil {
		return err
	}
	jobs := r.pods.readJobs(rec.only(func(part string) bool { return strings.HasPrefix(part, claimPrefix) }))
	for i := range rec.Services {
		jobs = append(jobs, r.databases.trialJob(rec, &rec.Services[i]))
	}
	if err := r.jobs.run(ctx, jobs...); err != nil {
		return err
	}
	now := new(metav1.NewTime(r.now()))
	r.task.Status.Plan.Backup.VerifiedAt = now
	return r.ledger.edit(ctx, func(l *ledger) {
		if l.Verified[rec.Backup.ID] = now; len(l.Verified) > maxRemembered {
			byTime := func(a, b string) int { return l.Verified[a].Compare(l.Verified[b].Time) }
			delete(l.Verified, slices.MinFunc(slices.Collect(maps.Keys(l.Verified)), byTime))
		}
	})
}

// warnOfLimits reports what a restore of a backup cannot bring back.
func (t *taskState) warnOfLimits(b stored, rec *record) {
	for _, s := range rec.Services {
		if b.contents[s.Ref().String()].NeedsEmpty && !canStage(&s) {
			t.warn("%s has many large objects, or another user's extension in its own schema, so a restore in place may be rejected; "+
				"in that case, load the dump into a new database", s.Ref())
		}
	}
	for _, part := range b.Data {
		if b.contents[part].Superuser {
			t.warn("the user of %s is a superuser, so a restore runs the dump's SQL with those privileges; give the service an ordinary user", part)
		}
		if b.contents[part].OtherOwners {
			t.warn("%s has files of several users; a restore gives them all to the workload's first user, "+
				"and their owners' permissions to the group", part)
		}
		if others := b.contents[part].privileged(false); len(others) > 0 {
			t.warn("%s has extensions that zae does not create: %s; a restore fails unless a superuser has created them in the database",
				part, strings.Join(others, ", "))
		}
	}
}
