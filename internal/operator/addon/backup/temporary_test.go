package backup

import (
	"slices"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestNext_RestoreOfTemporaryAddonSavesNothing(t *testing.T) {
	start := state{
		action:       v1alpha1.ActionRestore,
		phase:        v1alpha1.BackupStaging,
		stops:        true,
		hasState:     true,
		wasInstalled: true,
		replacesData: true,
		allowUnsaved: true,
		savesNothing: true,
	}
	inPlace := start
	inPlace.overwrites = true

	for name, test := range map[string]struct {
		start   state
		failsIn v1alpha1.BackupPhase
		want    []v1alpha1.BackupPhase
	}{
		"staged":       {start, "", []v1alpha1.BackupPhase{"Stopping", "Replacing", "Applying", "Starting", "Cleaning", "Succeeded"}},
		"in place":     {inPlace, "", []v1alpha1.BackupPhase{"Stopping", "Proving", "Replacing", "Applying", "Starting", "Cleaning", "Succeeded"}},
		"stop failure": {start, v1alpha1.BackupStopping, []v1alpha1.BackupPhase{"Stopping", "Cleaning", "Failed"}},
	} {
		got := walk(t, test.start, func(s state) bool { return s.phase == test.failsIn })
		if !slices.Equal(got, test.want) {
			t.Errorf("%s: got %v, want %v", name, got, test.want)
		}
	}
}
