package serviceplan_test

import (
	"slices"
	"strings"
	"testing"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// running returns a service whose spec is in effect.
func running(t *testing.T, spec string) *servicesv1.Service {
	t.Helper()
	s := postgres(t, spec)
	s.Status.Applied = &servicesv1.Applied{Target: serviceplan.Target(s), Objects: serviceplan.Desired(s)}
	return s
}

func TestDescribe(t *testing.T) {
	for _, test := range []struct{ spec, size, server, deletion string }{
		{"mode: managed", "1 GiB", "owned by zae", "deletes its data"},
		{"deletionPolicy: Retain, managed: {storage: 5G}", "5G", "owned by zae", "service keeps its data"},
		{"deletionProtection: true, managed: {overrides: {a: b}}", "", "owned by zae", "protection keeps"},
		{"mode: adopt, adopt: {name: theirs}", "", "Cluster/theirs, adopted", "service keeps its data"},
		{"mode: external, external: {secretName: theirs}", "", "in Secret/theirs", "service keeps its data"},
	} {
		s := running(t, test.spec)
		size := serviceplan.RequestedSize(s)
		server := serviceplan.DescribeServer(s)
		deletion := serviceplan.DescribeDeletion(s)
		if size != test.size || !strings.Contains(server, test.server) || !strings.Contains(deletion, test.deletion) {
			t.Errorf("%+v: got %q, %q and %q", test, size, server, deletion)
		}
	}
}

func TestDescribeDeletion_NamesThePreviousDatastoreOfAMigration(t *testing.T) {
	for spec, want := range map[string]string{
		"mode: external, external: {secretName: new}":                           "deleting the service deletes the data in the previous Cluster/main",
		"mode: adopt, adopt: {name: theirs}":                                    "deleting the service deletes the data in the previous Cluster/main",
		"mode: external, external: {secretName: new}, deletionProtection: true": "deletion protection keeps the data in the previous Cluster/main",
	} {
		s := postgres(t, spec)
		s.Status = running(t, "mode: managed").Status
		if got := serviceplan.DescribeDeletion(s); got != want {
			t.Errorf("%s: got %q, want %q", spec, got, want)
		}
	}
}

func TestCompute_SuggestsOnlyACopyThatIsAccepted(t *testing.T) {
	for _, test := range []struct{ from, consumer, want string }{
		{"mode: managed", "addon/notes", "to copy it, pass --copy-data"},
		{"mode: managed", "gateway/llm", "to keep it, pass --deletion-policy Retain"},
		{"mode: external, external: {secretName: old}", "addon/notes", ""},
	} {
		current := running(t, test.from)
		current.Status.UsedBy = []string{test.consumer}
		var hints strings.Builder
		for _, e := range serviceplan.Compute(current, postgres(t, "mode: external, external: {secretName: new}"), nil).Effects {
			hints.WriteString(e.Hint)
		}
		if hints.String() != test.want {
			t.Errorf("%+v: got %q", test, hints.String())
		}
	}
}

func TestDescribe_ClickHouseKeepsItsVolumes(t *testing.T) {
	s := running(t, "mode: managed")
	s.Kind = servicesv1.KindClickHouse
	s.Status.Applied = &servicesv1.Applied{Target: serviceplan.Target(s), Objects: serviceplan.Desired(s)}
	plan := serviceplan.Compute(s, nil, nil)
	text := serviceplan.DescribeDeletion(s)
	for _, e := range plan.Effects {
		text += "\n" + e.Message
	}
	if !plan.DeletesData || strings.Contains(text, "deletes the data in ClickHouse") || strings.Count(text, "keeps its volumes") < 2 {
		t.Errorf("needs a confirmation: %t; says:\n%s", plan.DeletesData, text)
	}
}

func TestPatchedVersion_CoversEachMajorVersion(t *testing.T) {
	for version, want := range map[string]string{"15.19": "15.20", "16.9": "16.16", "17.11": "17.12", "17.12": "", "18.6": "18.7", "19.0": ""} {
		s := running(t, "mode: managed")
		s.Status.Datastore = &servicesv1.Datastore{Version: version}
		if got := serviceplan.PatchedVersion(s); got != want {
			t.Errorf("version %s: got %q, want %q", version, got, want)
		}
	}
}

func TestCompute_WarnsOfANewDatastoreWithoutFixes(t *testing.T) {
	const old = `managed: {version: "18.1"}`
	for _, test := range []struct {
		current *servicesv1.Service
		desired string
		warns   bool
	}{
		{nil, old, true},
		{nil, "mode: managed", false},
		{nil, `managed: {version: "18"}`, false},
		{nil, `managed: {version: "18.7"}`, false},
		{running(t, old), `managed: {version: "18.1", instances: 2}`, false},
	} {
		warnings := serviceplan.Compute(test.current, postgres(t, test.desired), nil).Warnings
		if slices.Contains(warnings, "version 18.1 lacks security fixes; use version 18.7 or later") != test.warns {
			t.Errorf("%s, exists: %t: got the warnings %q", test.desired, test.current != nil, warnings)
		}
	}
}
