package carryover

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/base/effect"
	"zaentrum.io/zae/internal/values/inputs"
)

const (
	declaresToken = `{"properties": {"token": {"type": "string", "writeOnly": true}}}`
	renamesToken  = `{"properties": {"apiKey": {"type": "string", "writeOnly": true}}}`
	allowsAnyKey  = `{}`
	notLoaded     = "-"
)

func factsFor(t *testing.T, planned, deployed string) Facts {
	t.Helper()
	describe := func(text string) *inputs.Schema {
		if text == notLoaded {
			return nil
		}
		schema, err := inputs.Describe([]byte(text))
		if err != nil {
			t.Fatal(err)
		}
		return schema
	}
	return Facts{
		Planned:   describe(planned),
		Deployed:  describe(deployed),
		IsSet:     func(string) bool { return false },
		IsDeleted: Kept{}.IsDeleted,
	}
}

func detailIDs(p *v1alpha1.Plan) string {
	var ids []string
	for _, detail := range p.Details {
		ids = append(ids, detail.ID)
	}
	return strings.Join(ids, " ")
}

func secretDocument(name string) v1alpha1.ValuesSource { return secret(name, "") }

// The ways in which a plan reports a source.
const (
	unreported = ""
	warning    = "a warning"
	alert      = "an alert"
	refusal    = "a refusal"
)

// reportOf returns how a plan reports that it does not use a source.
func reportOf(p *v1alpha1.Plan, source v1alpha1.ValuesSource) string {
	for _, e := range plan.Summarize(p).Entries {
		if !strings.Contains(e.Message, cmp.Or(source.TargetPath, source.Name)) {
			continue
		}
		switch {
		case e.IsMissingInput():
			return refusal
		case e.Alert == effect.AlertMissingSecret && e.Confirm:
			return alert
		case e.Place == plan.PlaceWarning:
			return warning
		}
	}
	return unreported
}

var (
	earlierToken   = secret("old", "token")
	earlierBinding = secret("bind.postgres.main", "token")
	sealed         = secretDocument("sealed")
)

// By default, only the planned chart declares the token.
var unsetCases = map[string]struct {
	earlier             v1alpha1.ValuesSource
	spec                sources
	planned, deployed   string
	deleted, setInPlain bool
	rollback, add       string
}{
	"a renamed input":           {earlier: earlierToken, spec: sources{secret("new", "apiKey")}, rollback: refusal, add: refusal},
	"a binding":                 {earlier: earlierBinding, rollback: refusal, add: refusal},
	"a document":                {earlier: sealed, rollback: alert, add: alert},
	"a deleted Secret":          {earlier: earlierToken, deleted: true, rollback: alert, add: alert},
	"a deleted service":         {earlier: earlierBinding, deleted: true, rollback: alert, add: alert},
	"a cleared input":           {earlier: earlierToken, deployed: declaresToken, rollback: alert, add: refusal},
	"charts without a schema":   {earlier: earlierToken, planned: allowsAnyKey, deployed: allowsAnyKey, rollback: alert, add: refusal},
	"an input that was dropped": {earlier: earlierToken, deployed: allowsAnyKey, rollback: refusal, add: refusal},
	"an unknown deployed chart": {earlier: earlierToken, deployed: notLoaded, rollback: refusal, add: refusal},
	"an undeclared input":       {earlier: earlierToken, planned: renamesToken, rollback: warning, add: warning},
	"a ConfigMap":               {earlier: document("settings"), add: warning},
	"the same input":            {earlier: earlierToken, spec: sources{earlierToken}},
	"a rotated input":           {earlier: earlierToken, spec: sources{secret("new", "token")}},
	"an input set otherwise":    {earlier: earlierToken, setInPlain: true},
	"an input in its place":     {earlier: sealed, spec: sources{earlierToken}, rollback: alert, add: alert},
	"the same document":         {earlier: sealed, spec: sources{sealed}},
	"a replaced document":       {earlier: sealed, spec: sources{secretDocument("next")}},
	"a ConfigMap in its place":  {earlier: sealed, spec: sources{document("settings")}, rollback: alert, add: alert},
}

func shopWith(spec sources) *v1alpha1.ZaentrumAddon {
	a := &v1alpha1.ZaentrumAddon{Spec: v1alpha1.ZaentrumAddonSpec{ValuesFrom: spec}}
	a.Name = "shop"
	return a
}

func TestReviewRollback_ReportsUnsetSources(t *testing.T) {
	for name, tc := range unsetCases {
		facts := factsFor(t, cmp.Or(tc.planned, declaresToken), cmp.Or(tc.deployed, renamesToken))
		facts.IsSet = func(string) bool { return tc.setInPlain }
		tracked := v1alpha1.RevisionSource{Kind: tc.earlier.Kind, Name: tc.earlier.Name}
		if tc.deleted {
			tracked.State = v1alpha1.SourceDeleted
			facts.IsDeleted = Kept{Deleted: sources{earlierBinding}}.IsDeleted
		}

		a := shopWith(tc.spec)
		a.Annotations = map[string]string{v1alpha1.AnnotationRollback: "0:1"}
		a.Status.History = []v1alpha1.Installation{
			{Revision: 2, ValuesFrom: tc.spec},
			{Revision: 1, ValuesFrom: sources{tc.earlier}, Sources: []v1alpha1.RevisionSource{tracked}, Ready: true},
		}
		review := func() string {
			var p v1alpha1.Plan
			ReviewRollback(&p, a, sameKey, facts)
			return reportOf(&p, tc.earlier)
		}
		if got := review(); got != tc.rollback {
			t.Errorf("%s: got %q, want %q", name, got, tc.rollback)
		}

		a.Status.History = slices.Insert(a.Status.History, 0, v1alpha1.Installation{Revision: 3, ValuesFrom: tc.spec, RollbackTo: 1})
		if got := review(); got != unreported {
			t.Errorf("%s: repeating the rollback causes %s", name, got)
		}
	}
}

func TestReviewKept_ReportsUnsetSources(t *testing.T) {
	for name, tc := range unsetCases {
		facts := factsFor(t, cmp.Or(tc.planned, declaresToken), notLoaded)
		facts.IsSet = func(string) bool { return tc.setInPlain }
		facts.IsDeleted = func(v1alpha1.ValuesSource) bool { return tc.deleted }

		var p v1alpha1.Plan
		ReviewKept(&p, shopWith(tc.spec), Kept{Sources: sources{tc.earlier}}, facts)
		if got := reportOf(&p, tc.earlier); got != tc.add {
			t.Errorf("%s: got %q, want %q", name, got, tc.add)
		}
	}
}

func TestReviewKept_NamesTheSecretsOfAFailedInstall(t *testing.T) {
	var p v1alpha1.Plan
	ReviewKept(&p, shopWith(nil), Kept{Failed: sources{earlierToken}}, factsFor(t, declaresToken, notLoaded))
	if got := reportOf(&p, earlierToken); got != warning {
		t.Errorf("got %q, want %q", got, warning)
	}
}

func TestReviewKept_AnEarlierDocumentReplacesNoOther(t *testing.T) {
	second := secretDocument("second")
	var p v1alpha1.Plan
	ReviewKept(&p, shopWith(sources{second}), Kept{Sources: sources{sealed, second}}, factsFor(t, declaresToken, notLoaded))
	want := []string{"the removed addon had the values in Secret/zaentrum-addon-shop-sealed, which spec.valuesFrom does not list now"}
	if !slices.Equal(p.Effects, want) {
		t.Errorf("got %q, want %q", p.Effects, want)
	}
}

func TestReviewKept_ValuesFileDeclaresAnInput(t *testing.T) {
	for outline, want := range map[string]string{`{"token": ""}`: refusal, `{"other": ""}`: warning} {
		schema, err := inputs.DescribeWithOutline([]byte(renamesToken), outline)
		if err != nil {
			t.Fatal(err)
		}
		facts := factsFor(t, notLoaded, notLoaded)
		facts.Planned = schema

		var p v1alpha1.Plan
		ReviewKept(&p, shopWith(nil), Kept{Sources: sources{earlierToken}}, facts)
		if got := reportOf(&p, earlierToken); got != want {
			t.Errorf("with the defaults %s: got %q, want %q", outline, got, want)
		}
	}
}
