package kept

import (
	"slices"
	"strings"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
)

// formatOne is a record as the first release with records stores it. Every later release must read it.
const formatOne = `{"formatVersion":1,"updatedAt":"2027-01-01T00:00:00Z","addonUID":"a",` +
	`"route":{"mode":"Isolated","access":"Roles","roles":["staff"]},` +
	`"revision":{"chartName":"crm","version":"2.0.0","appImage":"example.org/crm:5","values":{"id":9007199254740993,"unset":null}},` +
	`"inherited":{"chartName":"crm","version":"1.0.0","valuesLeftOut":true},"services":["postgres/crm"],` +
	`"retained":[{"apiVersion":"postgresql.cnpg.io/v1","kind":"Cluster","name":"old","uid":"c"}]}`

func TestDecode_FormatOne(t *testing.T) {
	record, err := decode("crm", formatOne)
	if err != nil {
		t.Fatal(err)
	}
	if got := record.encode(); got != formatOne {
		t.Errorf("the record is stored again as\n%s\nwant\n%s", got, formatOne)
	}
	if got := record.RevisionBefore("b").Version; got != "2.0.0" {
		t.Errorf("a new addon starts from %s, want 2.0.0", got)
	}
	if got := record.RevisionBefore("a").Version; got != "1.0.0" {
		t.Errorf("an incomplete install is compared with %s, want 1.0.0", got)
	}
}

func TestDecode_RefusesDamage(t *testing.T) {
	damaged := []string{"null", "[]", "{}", formatOne + formatOne}
	for i := range len(formatOne) {
		damaged = append(damaged, formatOne[:i])
	}
	for old, replacement := range map[string]string{
		`"formatVersion":1`:    `"formatVersion":2`,
		`"Isolated"`:           `"isolated"`,
		`["staff"]`:            `"staff"`,
		`"valuesLeftOut":true`: `"values":[]`,
		`postgres/crm`:         `crm`,
	} {
		damaged = append(damaged, strings.Replace(formatOne, old, replacement, 1))
	}
	for _, text := range damaged {
		if _, err := decode("crm", text); err == nil {
			t.Errorf("accepted %s", text)
		}
	}
}

func TestUndoInstall_KeptDataKeepsItsRestriction(t *testing.T) {
	staff := &v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessRoles, Roles: []string{"staff"}}
	for _, attempted := range []*v1alpha1.Route{staff, {Mode: v1alpha1.RouteShared}, {Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessPublic}} {
		record := &Record{AddonUID: "failed", Route: attempted, InheritedRoute: staff}
		record.UndoInstall(&v1alpha1.Plan{})
		if !record.Route.Equal(staff) || record.FailedInstall("next") != nil {
			t.Errorf("after an attempt with %+v, the record is %s", attempted, record.encode())
		}
	}
}

func TestUndoInstall_DropsTheRolesOfAnotherChart(t *testing.T) {
	record, err := decode("crm", formatOne)
	if err != nil {
		t.Fatal(err)
	}
	record.InheritedRoute = record.Route.DeepCopy()
	record.Route.Roles = []string{"guests"}

	other := v1alpha1.PlanChart{Name: "wiki", Annotations: map[string]string{v1alpha1.ChartAnnotationRoles: "guests"}}
	record.UndoInstall(&v1alpha1.Plan{Chart: other})
	if !record.Route.Equal(record.InheritedRoute) {
		t.Errorf("the kept data has the route %+v, want its own", record.Route)
	}
}

func TestRecord_ReportsMoreSourcesThanItPassesOn(t *testing.T) {
	all := []v1alpha1.ValuesSource{
		{Kind: v1alpha1.ValuesFromSecret, Name: "kept", TargetPath: "token"},
		{Kind: v1alpha1.ValuesFromSecret, Name: "deleted", TargetPath: "password"},
		{Kind: v1alpha1.ValuesFromSecret, Name: "document"},
	}
	record := &Record{Revision: RevisionOf(&v1alpha1.Installation{ValuesFrom: all}), deleted: all[1:2]}
	if got := record.RevisionBefore("next").ValuesFrom; !slices.Equal(got, all[:1]) {
		t.Errorf("a new addon inherits %v, want only the kept input", got)
	}
	if got := record.SourcesBefore("next").Sources; !slices.Equal(got, all) {
		t.Errorf("a new addon is compared with %v, want all sources", got)
	}

	record.UndoInstall(nil)
	record.UndoInstall(nil) // a finalizer can run twice
	if got := record.SourcesBefore("next"); len(got.Sources) > 0 || !slices.Equal(got.Failed, all[:2]) {
		t.Errorf("a failed install leaves %+v, want only its inputs as failed ones", got)
	}
}
