package certmanager

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/yaml"
)

// The messages are those of cert-manager 1.21.
func TestStatus(t *testing.T) {
	const (
		valid     = "{type: Ready, status: 'True', observedGeneration: 2}"
		issuing   = "{type: Issuing, status: 'True'}"
		failed    = "{type: Issuing, status: 'False', message: will be retried}"
		waiting   = "Waiting for HTTP-01 challenge propagation: "
		selfCheck = waiting + `failed to perform self check GET request 'http://a.test/t': Get "http://a.test/t": `
		limited   = "Failed to create Order: 429 urn:ietf:params:acme:error:rateLimited: too many certificates"
	)
	for _, tc := range []struct {
		conditions, issuer, order, challenge string
		year                                 int
		want                                 string
	}{
		{valid, "True", "", "", 2029, "true Issued valid until 2030-01-01"},
		{valid, "True", "", "", 2031, "false Blocked expired on 2030-01-01"},
		{strings.Replace(valid, "2", "1", 1), "True", "", "", 2029, "false Pending"},
		{valid + "," + failed, "True", limited, "", 2029, "true Failed valid until 2030-01-01; renewal: the ACME service's rate limit"},
		{failed, "True", limited, "Successfully authorized domain", 2029, "false Failed the ACME service's rate limit"},
		{failed, "True", "", "400 urn:ietf:params:acme:error:connection: Timeout", 2029, "false Failed the ACME service cannot connect to port 80"},
		{failed, "True", "", "", 2029, "false Failed will be retried"},
		{issuing, "True", "", "Waiting 1.9s before accepting HTTP-01 challenge without self-check", 2029, "false Pending requested"},
		{issuing, "True", "", "Successfully authorized domain", 2029, "false Pending waiting for the ACME service"},
		{issuing, "False", "", "", 2029, "false Blocked the Issuer zae is not ready: invalid contact"},
		{issuing, "True", "", selfCheck + "dial tcp: lookup a.test on 10.0.0.1:53: no such host", 2029, "false Blocked cert-manager cannot resolve a.test (no such host)"},
		{issuing, "True", "", selfCheck + "dial tcp 10.0.0.1:80: connect: connection refused", 2029, "false Blocked cert-manager cannot connect to port 80"},
		{issuing, "True", "", waiting + "wrong status code '404', expected '200'", 2029, "false Pending http://a.test does not serve"},
	} {
		var s Snapshot
		err := yaml.Unmarshal(fmt.Appendf(nil, `
- kind: Certificate
  metadata: {name: zaentrum-addon-tls.a.test, uid: c, generation: 2}
  spec: {issuerRef: {kind: Issuer, name: zae}}
  status: {notAfter: "2030-01-01T00:00:00Z", conditions: [%s]}
- {kind: Issuer, metadata: {name: zae}, status: {conditions: [{type: Ready, status: %q, message: invalid contact}]}}
- {metadata: {uid: r, ownerReferences: [{uid: c, controller: true}]}, status: {conditions: [{type: Ready, reason: Pending}]}}
- {metadata: {name: order, uid: o, ownerReferences: [{uid: r, controller: true}]}, status: {reason: %q}}
- {metadata: {ownerReferences: [{uid: o, controller: true}]}, status: {reason: %q}}
`, tc.conditions, tc.issuer, tc.order, tc.challenge), &s)
		got := fmt.Sprint(s.Status("a.test", time.Date(tc.year, 1, 1, 0, 0, 0, 0, time.UTC)))
		if err != nil || !strings.HasPrefix(got, "{"+tc.want) {
			t.Errorf("%+v: got %s, %v", tc, got, err)
		}
	}
}

func TestStatus_FirstIssuanceIsNotARenewal(t *testing.T) {
	for name, tc := range map[string]struct {
		revision     int
		signed, want string
	}{
		"the first certificate":            {0, "True", "Issued"},
		"a renewal before its request":     {1, "True", "Pending"},
		"a renewal":                        {1, "False", "Pending"},
		"the renewal of a restored Secret": {0, "False", "Pending"},
	} {
		var s Snapshot
		err := yaml.Unmarshal(fmt.Appendf(nil, `
- kind: Certificate
  metadata: {name: zaentrum-addon-tls.a.test, uid: c}
  status: {revision: %d, notAfter: "2030-01-01T00:00:00Z", conditions: [{type: Ready, status: 'True'}, {type: Issuing, status: 'True'}]}
- {metadata: {uid: r, ownerReferences: [{uid: c, controller: true}]}, status: {conditions: [{type: Ready, status: %q}]}}
`, tc.revision, tc.signed), &s)
		if err != nil {
			t.Fatal(err)
		}
		got := s.Status("a.test", time.Date(2029, 1, 1, 0, 0, 0, 0, time.UTC))
		if !got.Ready || got.Reason != tc.want {
			t.Errorf("%s: got %+v, want %s", name, got, tc.want)
		}
	}
}
