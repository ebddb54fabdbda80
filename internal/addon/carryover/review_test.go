package carryover

import (
	"slices"
	"testing"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/base/effect"
)

func TestReviewReplacement(t *testing.T) {
	main := secret("bind.postgres.main", "url")
	other := secret("bind.postgres.other", "url")
	const atRisk = "url switches from postgres/main to postgres/other; the data in postgres/main is not copied, and no longer used"
	for name, tc := range map[string]struct {
		service        string
		previous, spec sources
		want           []string
	}{
		"another datastore": {"postgres/main", sources{main}, sources{other}, []string{atRisk}},
		"several inputs of one datastore": {
			"postgres/main",
			sources{main, secret("bind.postgres.main", "user")},
			sources{other, secret("bind.postgres.other", "user")},
			[]string{atRisk},
		},
		"the same datastore":             {"postgres/main", sources{main}, sources{main}, nil},
		"a secret input in its place":    {"postgres/main", sources{main}, sources{secret("new", "url")}, nil},
		"a first binding":                {"postgres/main", sources{secret("old", "url")}, sources{other}, nil},
		"a binding of another input":     {"postgres/main", sources{main}, sources{main, secret("bind.postgres.other", "reports")}, nil},
		"a datastore that was not bound": {"postgres/third", sources{main}, sources{other}, nil},
		"a service without data": {
			"gateway/main", sources{secret("bind.gateway.main", "url")}, sources{secret("bind.gateway.other", "url")}, nil,
		},
	} {
		service, err := servicesv1.ParseRef(tc.service)
		if err != nil {
			t.Fatal(err)
		}

		var p v1alpha1.Plan
		ReviewReplacement(&p, shopWith(tc.spec), tc.previous, service)
		if got := plan.DataEffects(&p); !slices.Equal(got, tc.want) {
			t.Errorf("%s: got the data at risk %q, want %q", name, got, tc.want)
		}
	}
}

func TestReviewKept_NamesReusedSources(t *testing.T) {
	otherKey := earlierToken
	otherKey.ValuesKey = "other"
	for name, tc := range map[string]struct {
		kept, spec v1alpha1.ValuesSource
		deleted    sources
		want       []string
	}{
		"a secret":               {earlierToken, earlierToken, nil, []string{"uses the kept secret token"}},
		"a binding":              {earlierBinding, earlierBinding, nil, []string{"uses the kept binding of token to postgres/main"}},
		"another Secret":         {earlierToken, secret("new", "token"), nil, nil},
		"another key":            {earlierToken, otherKey, nil, nil},
		"a service that is gone": {earlierBinding, earlierBinding, sources{earlierBinding}, nil},
	} {
		kept := Kept{Sources: sources{tc.kept}, Deleted: tc.deleted}
		facts := factsFor(t, declaresToken, notLoaded)
		facts.IsDeleted = kept.IsDeleted

		var p v1alpha1.Plan
		ReviewKept(&p, shopWith(sources{tc.spec}), kept, facts)
		if !slices.Equal(p.Effects, tc.want) {
			t.Errorf("%s: got %q, want %q", name, p.Effects, tc.want)
		}
	}
}

func TestReviewRollback_WarnsOfTheRevision(t *testing.T) {
	for name, tc := range map[string]struct {
		annotation string
		history    []v1alpha1.Installation
		want       string
	}{
		"a failed revision":                {"0:1", []v1alpha1.Installation{{Revision: 2}, {Revision: 1}}, v1alpha1.DetailNeverReady},
		"a failed revision, rolled back":   {"0:1", []v1alpha1.Installation{{Revision: 2, RollbackTo: 7}, {Revision: 1}}, v1alpha1.DetailNeverReady},
		"the deployed revision, not ready": {"0:2", []v1alpha1.Installation{{Revision: 2}, {Revision: 1}}, ""},
		"the deployed revision, ready":     {"0:2", []v1alpha1.Installation{{Revision: 2, Ready: true}, {Revision: 1}}, ""},
		"a revision that was dropped":      {"0:1", []v1alpha1.Installation{{Revision: 3}, {Revision: 2}}, ""},
		"not a rollback":                   {"", []v1alpha1.Installation{{Revision: 2}, {Revision: 1}}, ""},
		"a rollback of another generation": {"5:1", []v1alpha1.Installation{{Revision: 2}, {Revision: 1}}, ""},
	} {
		a := shopWith(nil)
		a.Annotations = map[string]string{v1alpha1.AnnotationRollback: tc.annotation}
		a.Status.History = tc.history

		var p v1alpha1.Plan
		ReviewRollback(&p, a, sameKey, factsFor(t, declaresToken, declaresToken))
		if got := detailIDs(&p); got != tc.want {
			t.Errorf("%s: the plan has %q, want %q", name, got, tc.want)
		}
	}
}

func TestReviewRollback_ReportsEmptyClaims(t *testing.T) {
	claim := v1alpha1.ObjectRef{Kind: "PersistentVolumeClaim", Name: "data"}
	config := v1alpha1.ObjectRef{Kind: "ConfigMap", Name: "config"}
	const empty = "PersistentVolumeClaim/data no longer exists, and returns empty"
	type objects = []v1alpha1.ObjectRef
	for name, tc := range map[string]struct {
		annotation string
		added      objects
		backups    *v1alpha1.AddonBackups
		want       []string
	}{
		"a deleted PVC":       {"0:1", objects{claim, config}, nil, []string{empty}},
		"an empty repository": {"0:1", objects{claim}, &v1alpha1.AddonBackups{}, []string{empty}},
		"a backup": {
			"0:1", objects{claim}, &v1alpha1.AddonBackups{Last: &v1alpha1.Backup{}},
			[]string{empty + "; to restore a backup of the revision, roll back with data instead"},
		},
		"a kept PVC":     {"0:1", objects{config}, nil, nil},
		"not a rollback": {"", objects{claim}, nil, nil},
	} {
		a := shopWith(nil)
		a.Annotations = map[string]string{v1alpha1.AnnotationRollback: tc.annotation}
		a.Status.History = []v1alpha1.Installation{{Revision: 2}, {Revision: 1, Ready: true}}
		a.Status.Backups = tc.backups

		p := v1alpha1.Plan{Objects: objects{claim, config}, Changes: v1alpha1.Changes{Added: tc.added}}
		ReviewRollback(&p, a, sameKey, factsFor(t, declaresToken, declaresToken))
		var got []string
		for _, entry := range plan.Summarize(&p).Entries {
			if entry.Alert == effect.AlertEmptyVolume && entry.Confirm {
				got = append(got, entry.Message)
			}
		}
		if !slices.Equal(got, tc.want) {
			t.Errorf("%s: got the alerts %q, want %q", name, got, tc.want)
		}
	}
}
