package check

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/internal/apitype"
)

func TestCheckCertificate_WarnsUnder14Days(t *testing.T) {
	now := time.Now().UTC()
	for days, want := range map[int]apitype.CheckState{13: apitype.CheckWarning, 14: apitype.CheckOK} {
		state := &tls.ConnectionState{PeerCertificates: []*x509.Certificate{{NotAfter: now.AddDate(0, 0, days)}}}
		if got := checkCertificate(state, now); got.State != want {
			t.Errorf("%d days: got %s, want %s", days, got.State, want)
		}
	}
}

func TestCompact_KeepsFailuresWithinLimit(t *testing.T) {
	long := strings.Repeat("ä", 1500)
	for _, detail := range []string{long, long + long} {
		r := report{Checks: []result{passed("a", long), failure("b", detail, ""), warning("c", long, "")}}
		line := r.compact("1.0.0")
		var got struct{ Checks []struct{ D string } }
		if err := json.Unmarshal(line, &got); err != nil || len(line) > maxReport || len(got.Checks) != 3 {
			t.Fatalf("%d bytes, %d checks, %v", len(line), len(got.Checks), err)
		}
		if kept := got.Checks[1].D; kept == "" || (len(detail) < maxReport && kept != detail) {
			t.Errorf("kept %d of %d bytes of the failure", len(kept), len(detail))
		}
	}
}
