package serviceplan_test

import (
	"strings"
	"testing"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/service/serviceplan"
)

func TestDescribeSharing_NamesOwnDatabase(t *testing.T) {
	datastore := servicesv1.Ref{Kind: servicesv1.KindPostgres, Name: "main"}
	for want, others := range map[string][]string{
		"postgres/main is also used by addon/zae:": {"addon/zae"},
		"postgres/main holds zae's own database:":  {"addon/notes", serviceplan.APIServer},
	} {
		if got := serviceplan.DescribeSharing(datastore, others); !strings.Contains(got, want) {
			t.Errorf("DescribeSharing(%q) = %q, want %q", others, got, want)
		}
	}
}
