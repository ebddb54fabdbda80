package addonbackup

import (
	"math/rand/v2"
	"slices"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
)

// walk follows next until the task has finished, and returns its phases.
func walk(t *testing.T, s state, fails func(state) bool) (phases []v1alpha1.BackupPhase) {
	t.Helper()
	for !s.phase.Finished() {
		if len(phases) > 1000 {
			t.Fatalf("the task does not finish: %v", phases[:40])
		}
		if s.reason = ""; fails(s) {
			s.reason = v1alpha1.BackupJobFailed
		}
		phase, verdict := next(s)
		if s.failures++; phase != s.phase {
			s.failures = 0
		}
		s.phase = phase
		s.aborted = s.aborted || verdict == abort
		s.hasFailed = s.hasFailed || s.aborted || verdict == fail
		phases = append(phases, phase)
	}
	return phases
}

func TestNext_Backup(t *testing.T) {
	never := func(state) bool { return false }
	got := walk(t, state{action: v1alpha1.ActionBackup, stops: true}, never)
	if want := []v1alpha1.BackupPhase{"Pending", "Preparing", "Precopying", "Stopping", "Saving", "Recording", "Pruning", "Succeeded"}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
	if live := walk(t, state{action: v1alpha1.ActionBackup}, never); slices.Contains(live, v1alpha1.BackupStopping) {
		t.Errorf("a live backup stops the addon: %v", live)
	}
	for _, phase := range got[:len(got)-1] {
		phases := walk(t, state{action: v1alpha1.ActionBackup, stops: true}, func(s state) bool { return s.phase == phase })
		if complete := phases[len(phases)-1] == v1alpha1.BackupSucceeded; complete != (phase == v1alpha1.BackupPruning) {
			t.Errorf("after a failure in %s: %v", phase, phases)
		}
	}
}

// Whichever steps fail, a restore saves the old data before it replaces any, and releases the addon only on one of the two.
func TestNext_RestoreNeverEndsOnAMixture(t *testing.T) {
	const old, restored, mixed = "old", "restored", "mixed"
	outcomes := map[string]int{}
	for seed := range uint64(5000) {
		random := rand.New(rand.NewPCG(seed, 0))
		data, spec, saved := old, old, false
		phases := walk(t, state{action: v1alpha1.ActionRestore, stops: true, hasState: true, wasInstalled: true}, func(s state) bool {
			failed := random.IntN(12) == 0 || s.phase == v1alpha1.BackupReplacing && random.IntN(2) == 0
			result := map[bool]string{false: restored, true: old}[s.aborted]
			if failed {
				result = mixed
			}
			switch s.phase {
			case v1alpha1.BackupRecording:
				saved = !failed
			case v1alpha1.BackupBlocked: // the admin does not give up
				return false
			case v1alpha1.BackupReplacing, v1alpha1.BackupReverting:
				if data = result; !saved {
					t.Fatalf("seed %d: data is replaced without a backup", seed)
				}
			case v1alpha1.BackupApplying:
				spec = result
			case v1alpha1.BackupStarting, v1alpha1.BackupCleaning:
				if data != spec || data == mixed {
					t.Fatalf("seed %d: the addon starts on %s data with the %s spec", seed, data, spec)
				}
			}
			return failed
		})
		if want := map[bool]string{true: restored, false: old}[phases[len(phases)-1] == v1alpha1.BackupSucceeded]; data != want || spec != want {
			t.Fatalf("seed %d: ends with %s data and the %s spec after %v", seed, data, spec, phases)
		}
		outcomes[data]++
	}
	if outcomes[old] < 100 || outcomes[restored] < 100 {
		t.Errorf("the outcomes are one-sided: %v", outcomes)
	}
}
