package serviceplan_test

import (
	"strings"
	"testing"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/service/serviceplan"
)

func TestUnmet(t *testing.T) {
	s := &servicesv1.Service{Kind: servicesv1.KindPostgres}
	s.Name = "main"
	s.Spec.Managed = &servicesv1.Managed{Extensions: &[]string{"earthdistance"}, Locale: "C"}
	for _, tc := range []struct {
		mode                    servicesv1.Mode
		extension, locale, want string
	}{
		{servicesv1.ModeManaged, "cube", "C", ""},
		{servicesv1.ModeManaged, "vector", "", "zae service update postgres/main --extensions cube,earthdistance,vector"},
		{servicesv1.ModeManaged, "postgis", "", "make sure that the database has them"},
		{servicesv1.ModeManaged, "cube", "de-DE", "needs the locale de-DE, and that of postgres/main is C"},
		{servicesv1.ModeExternal, "cube", "C", "has them; the chart needs the locale C, and that of postgres/main is unknown"},
	} {
		s.Spec.Mode = tc.mode
		got := strings.Join(serviceplan.Unmet(s, []string{tc.extension}, tc.locale), "; ")
		if !strings.HasSuffix(got, tc.want) || (got == "") != (tc.want == "") {
			t.Errorf("%+v: got %q", tc, got)
		}
	}
}
