package serviceplan_test

import (
	"strings"
	"testing"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/service/serviceplan"
)

func TestDescribeSharing_NamesOwnDatabase(t *testing.T) {
	datastore := services.Ref{Kind: services.KindPostgres, Name: "main"}
	for want, others := range map[string][]string{
		"postgres/main is also used by addon/zae:": {"addon/zae"},
		"postgres/main holds zae's own database:":  {"addon/notes", serviceplan.APIServer},
	} {
		if got := serviceplan.DescribeSharing(datastore, others); !strings.Contains(got, want) {
			t.Errorf("DescribeSharing(%q) = %q, want %q", others, got, want)
		}
	}
}
