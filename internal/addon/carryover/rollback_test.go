package carryover

import (
	"slices"
	"testing"

	"k8s.io/apimachinery/pkg/runtime"

	"zaentrum.io/zae/api/v1alpha1"
)

func rawValues(text string) *runtime.RawExtension { return &runtime.RawExtension{Raw: []byte(text)} }

func TestRestoredSpec_ReleaseAndAccess(t *testing.T) {
	earlier := rawValues(`{"level": "info"}`)
	current := rawValues(`{"level": "debug"}`)
	leftOut := func(values *runtime.RawExtension) v1alpha1.Installation {
		return v1alpha1.Installation{ValuesLeftOut: true, ValuesDigest: v1alpha1.ValuesDigest(values)}
	}
	notRecorded := []string{"the revision's plain values were not recorded; keeping the current values"}
	for name, tc := range map[string]struct {
		revision v1alpha1.Installation
		want     *runtime.RawExtension
		notes    []string
	}{
		"recorded values":                    {v1alpha1.Installation{Values: earlier}, earlier, nil},
		"a revision without values":          {v1alpha1.Installation{}, nil, nil},
		"other values that were left out":    {leftOut(earlier), current, notRecorded},
		"the same values that were left out": {leftOut(current), current, nil},
		"unknown values":                     {v1alpha1.Installation{ValuesLeftOut: true}, current, notRecorded},
	} {
		a := shopWith(nil)
		a.Spec.Chart = v1alpha1.ChartSource{Ref: "oci://example.org/shop", Version: "2.0.0"}
		a.Spec.Values = current
		a.Spec.Route = forRoles("staff")
		tc.revision.Chart = v1alpha1.AppliedChart{Ref: "oci://example.org/shop", Version: "1.0.0", Digest: "sha256:1"}
		tc.revision.Route = public

		spec, notes := RestoredSpec(a, tc.revision, RevisionSecrets)
		if spec.Values.String() != tc.want.String() || !slices.Equal(notes, tc.notes) {
			t.Errorf("%s: got the values %s with the notes %q, want %s with %q", name, spec.Values, notes, tc.want, tc.notes)
		}
		if spec.Chart != v1alpha1.ChartSource(tc.revision.Chart) || !spec.Route.Equal(a.Spec.Route) {
			t.Errorf("%s: got %+v with %+v, want the revision's archive with the current route", name, spec.Chart, spec.Route)
		}
	}
}

func TestRestoredSpec_Sources(t *testing.T) {
	const (
		token     = "the revision's Secret for token"
		configMap = "ConfigMap/zaentrum-addon-shop-a"
	)
	old := secret("old", "token")
	current := secret("new", "token")
	a, b, c := document("a"), document("b"), document("c")
	for name, tc := range map[string]struct {
		revision, spec, changed, deleted sources
		want                             sources
		notes                            []string
	}{
		"a rotated secret": {revision: sources{old}, spec: sources{current}, want: sources{old}},
		"an added secret":  {spec: sources{current}},
		"a modified Secret": {
			revision: sources{old}, spec: sources{current}, changed: sources{old}, want: sources{old},
			notes: []string{token + " was modified after the revision was deployed; using its current content"},
		},
		"a deleted Secret of an input that is set": {
			revision: sources{old}, spec: sources{current}, deleted: sources{old}, want: sources{current},
			notes: []string{token + " no longer exists; keeping the current value"},
		},
		"a deleted Secret of an input that is not set": {
			revision: sources{old}, spec: sources{secret("new", "apiKey")}, deleted: sources{old},
			notes: []string{token + " no longer exists; set it again if it is required"},
		},
		"a deleted Secret that the spec still names": {
			revision: sources{old}, spec: sources{old}, deleted: sources{old},
			notes: []string{token + " no longer exists; set it again if it is required"},
		},
		"a deleted binding Secret, which is recreated": {
			revision: sources{earlierBinding}, deleted: sources{earlierBinding}, want: sources{earlierBinding},
		},
		"a deleted document": {
			revision: sources{a, b}, spec: sources{b}, deleted: sources{a}, want: sources{b},
			notes: []string{configMap + " no longer exists; its values are not restored"},
		},
		"a replaced document": {
			revision: sources{a, b}, spec: sources{b, c}, deleted: sources{a}, want: sources{c, b},
			notes: []string{configMap + " no longer exists; keeping the current values documents"},
		},
		"a replaced document that is listed twice": {
			revision: sources{a, a}, spec: sources{c}, deleted: sources{a}, want: sources{c},
			notes: []string{configMap + " no longer exists; keeping the current values documents"},
		},
	} {
		revision := v1alpha1.Installation{ValuesFrom: tc.revision}
		for _, source := range tc.revision {
			tracked := v1alpha1.RevisionSource{Kind: source.Kind, Name: source.Name}
			if slices.Contains(tc.changed, source) {
				tracked.State = v1alpha1.SourceChanged
			}
			if slices.Contains(tc.deleted, source) {
				tracked.State = v1alpha1.SourceDeleted
			}
			revision.Sources = append(revision.Sources, tracked)
		}

		spec, notes := RestoredSpec(shopWith(tc.spec), revision, RevisionSecrets)
		if !slices.Equal(spec.ValuesFrom, tc.want) || !slices.Equal(notes, tc.notes) {
			t.Errorf("%s: got %v with the notes %q, want %v with %q", name, spec.ValuesFrom, notes, tc.want, tc.notes)
		}
	}
}

// A revision of an earlier release does not track its sources.
func TestSourceState_UntrackedSource(t *testing.T) {
	optional := earlierToken
	optional.Optional = true
	for name, tc := range map[string]struct {
		entry  v1alpha1.ValuesSource
		spec   sources
		listed string
		want   v1alpha1.SourceState
	}{
		"a Secret that the status lists": {entry: earlierToken, listed: earlierToken.Name},
		"a Secret that the spec uses":    {entry: earlierToken, spec: sources{earlierToken}},
		"a Secret that is gone":          {entry: earlierToken, listed: sealed.Name, want: v1alpha1.SourceDeleted},
		"an optional Secret":             {entry: optional},
		"a ConfigMap":                    {entry: document("settings")},
	} {
		a := shopWith(tc.spec)
		a.Status.ValuesSecrets = []v1alpha1.ValuesSecret{{Name: tc.listed}}
		if got := SourceState(a, v1alpha1.Installation{}, tc.entry); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}
