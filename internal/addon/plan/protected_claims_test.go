package plan

import (
	"encoding/json"
	"fmt"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestProtectedClaims_AfterAnAtomicRollback(t *testing.T) {
	const (
		installed = 2
		restored  = 3
		onlyOld   = "[PersistentVolumeClaim/old]"
		both      = "[PersistentVolumeClaim/old PersistentVolumeClaim/new]"
	)
	obsolete := []v1alpha1.ObjectRef{
		{Kind: "PersistentVolumeClaim", Name: "old"},
		{Kind: "PersistentVolumeClaim", Name: "new"},
		{Kind: "ConfigMap", Name: "old"},
	}
	request, err := json.Marshal(v1alpha1.AtomicRequest{
		State:        v1alpha1.AtomicRolledBack,
		Generation:   installed,
		Current:      restored,
		VolumeClaims: []string{"old"},
	})
	if err != nil {
		t.Fatal(err)
	}

	for name, tt := range map[string]struct {
		deployed v1alpha1.Installation
		want     string
	}{
		"the failed install was applied in part": {v1alpha1.Installation{Generation: 1, Ready: true}, onlyOld},
		"the failed install is deployed":         {v1alpha1.Installation{Generation: installed}, onlyOld},
		"the restored revision is not healthy":   {v1alpha1.Installation{Generation: restored}, onlyOld},
		"the restored revision is healthy":       {v1alpha1.Installation{Generation: restored, Ready: true}, both},
	} {
		a := &v1alpha1.ZaentrumAddon{}
		a.Generation = restored
		a.Annotations = map[string]string{v1alpha1.AnnotationKeepData: "true", v1alpha1.AnnotationAtomic: string(request)}
		a.Status.History = []v1alpha1.Installation{tt.deployed}
		if got := fmt.Sprint(ProtectedClaims(a, obsolete)); got != tt.want {
			t.Errorf("%s: got %s, want %s", name, got, tt.want)
		}
	}
}
