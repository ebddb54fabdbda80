package serviceplan_test

import (
	"strings"
	"testing"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/service/serviceplan"
)

func TestUnmet(t *testing.T) {
	s := &services.Service{Kind: services.KindPostgres}
	s.Name = "main"
	s.Spec.Managed = &services.Managed{Extensions: &[]string{"earthdistance"}, Locale: "C"}
	for _, tc := range []struct {
		mode                    services.Mode
		extension, locale, want string
	}{
		{services.ModeManaged, "cube", "C", ""},
		{services.ModeManaged, "vector", "", "zae service update postgres/main --extensions cube,earthdistance,vector"},
		{services.ModeManaged, "postgis", "", "make sure that the database has them"},
		{services.ModeManaged, "cube", "de-DE", "needs the locale de-DE, and that of postgres/main is C"},
		{services.ModeExternal, "cube", "C", "has them; the chart needs the locale C, and that of postgres/main is unknown"},
	} {
		s.Spec.Mode = tc.mode
		got := strings.Join(serviceplan.Unmet(s, []string{tc.extension}, tc.locale), "; ")
		if !strings.HasSuffix(got, tc.want) || (got == "") != (tc.want == "") {
			t.Errorf("%+v: got %q", tc, got)
		}
	}
}
