package plan

import (
	"encoding/json"
	"fmt"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestClaimPolicy_Protects(t *testing.T) {
	claim := v1alpha1.ObjectRef{Kind: "PersistentVolumeClaim", Name: "data"}
	named := []string{"data"}
	pending := []v1alpha1.ObjectRef{claim}
	for name, tt := range map[string]struct {
		policy ClaimPolicy
		want   bool
	}{
		"by default":                               {ClaimPolicy{}, true},
		"an invalid annotation":                    {ClaimPolicy{KeepData: "False"}, true},
		"keep-data is false":                       {ClaimPolicy{KeepData: "false", Pending: pending}, false},
		"confirmed":                                {ClaimPolicy{Confirmed: named, Pending: pending}, false},
		"another PVC is confirmed":                 {ClaimPolicy{Confirmed: []string{"other"}}, true},
		"confirmed, but keep-data is true":         {ClaimPolicy{KeepData: "true", Confirmed: named}, true},
		"dropped by a plan":                        {ClaimPolicy{ProposesDeletions: true}, false},
		"dropped by a plan, but keep-data is true": {ClaimPolicy{KeepData: "true", ProposesDeletions: true}, true},
		"pending before a plan":                    {ClaimPolicy{ProposesDeletions: true, Pending: pending}, true},
		"of a failed install":                      {ClaimPolicy{KeepData: "true", OfFailedInstall: named}, false},
	} {
		if got := tt.policy.Protects(claim); got != tt.want {
			t.Errorf("%s: got %t, want %t", name, got, tt.want)
		}
	}
}

func TestProtectedClaims_ConfirmationIsForOneGenerationOfOneAddon(t *testing.T) {
	obsolete := []v1alpha1.ObjectRef{{Kind: "PersistentVolumeClaim", Name: "data"}}
	for name, tt := range map[string]struct {
		annotation string
		protected  int
	}{
		"this generation":           {v1alpha1.FormatConfirmedDeletions("uid", 3, obsolete), 0},
		"an earlier generation":     {v1alpha1.FormatConfirmedDeletions("uid", 2, obsolete), 1},
		"copied from another addon": {v1alpha1.FormatConfirmedDeletions("other", 3, obsolete), 1},
		"not JSON":                  {"data", 1},
	} {
		a := &v1alpha1.ZaentrumAddon{}
		a.UID = "uid"
		a.Generation = 3
		a.Annotations = map[string]string{v1alpha1.AnnotationConfirmedDeletions: tt.annotation}
		if got := ProtectedAmong(a, obsolete); len(got) != tt.protected {
			t.Errorf("%s: got the protected PVCs %v, want %d", name, got, tt.protected)
		}
	}
}

func TestClaimPolicy_Decide(t *testing.T) {
	ref := v1alpha1.ObjectRef{Kind: "PersistentVolumeClaim", Name: "data"}
	deletes := ClaimPolicy{KeepData: "false"}
	names := []string{ref.Name}
	for name, tt := range map[string]struct {
		policy ClaimPolicy
		claim  ObsoleteClaim
		want   Disposition
	}{
		"by default":                  {want: Protected},
		"already being deleted":       {claim: ObsoleteClaim{Terminating: true}, want: Pruned},
		"of another chart":            {claim: ObsoleteClaim{OtherChart: "other"}, want: Released},
		"taken back":                  {claim: ObsoleteClaim{TakenBack: true}, want: Released},
		"in a rollback":               {policy: ClaimPolicy{KeptByRollback: names}, want: Protected},
		"deletable":                   {policy: deletes, want: Pruned},
		"deletable, of another chart": {deletes, ObsoleteClaim{OtherChart: "other"}, Released},
		"deletable, taken back":       {deletes, ObsoleteClaim{TakenBack: true}, Released},
		"deletable, in a rollback":    {policy: ClaimPolicy{KeepData: "false", KeptByRollback: names}, want: Released},
	} {
		tt.claim.Ref = ref
		got, reason := tt.policy.Decide(tt.claim)
		if got != tt.want || (reason != "") != (got == Released) {
			t.Errorf("%s: got the disposition %d with the reason %q, want %d, and a reason only for a release", name, got, reason, tt.want)
		}
	}
}

func TestProtectedClaims_AfterAnAtomicRollback(t *testing.T) {
	const (
		installed = 2
		restored  = 3
		others    = "[PersistentVolumeClaim/old PersistentVolumeClaim/later]"
		all       = "[PersistentVolumeClaim/old PersistentVolumeClaim/new PersistentVolumeClaim/later]"
	)
	obsolete := []v1alpha1.ObjectRef{
		{Kind: "PersistentVolumeClaim", Name: "old"},
		{Kind: "PersistentVolumeClaim", Name: "new"},
		{Kind: "PersistentVolumeClaim", Name: "later"}, // a values Secret has added and dropped it since
		{Kind: "ConfigMap", Name: "old"},
	}
	request, err := json.Marshal(v1alpha1.AtomicRequest{
		State:        v1alpha1.AtomicRolledBack,
		Generation:   installed,
		Current:      restored,
		VolumeClaims: []string{"old"},
		AddedClaims:  []string{"new"},
	})
	if err != nil {
		t.Fatal(err)
	}

	for name, tt := range map[string]struct {
		deployed v1alpha1.Installation
		want     string
	}{
		"the failed install was applied in part": {v1alpha1.Installation{Generation: 1, Ready: true}, others},
		"the failed install is deployed":         {v1alpha1.Installation{Generation: installed}, others},
		"the restored revision is not healthy":   {v1alpha1.Installation{Generation: restored}, others},
		"the restored revision is healthy":       {v1alpha1.Installation{Generation: restored, Ready: true}, all},
	} {
		a := &v1alpha1.ZaentrumAddon{}
		a.Generation = restored
		a.Annotations = map[string]string{v1alpha1.AnnotationKeepData: "true", v1alpha1.AnnotationAtomic: string(request)}
		a.Status.History = []v1alpha1.Installation{tt.deployed}
		if got := fmt.Sprint(ProtectedAmong(a, obsolete)); got != tt.want {
			t.Errorf("%s: got %s, want %s", name, got, tt.want)
		}
	}
}
