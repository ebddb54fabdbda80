package nodetest

import (
	"crypto/x509"
	"encoding/base64"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/node"
)

const (
	portalHost = "zae." + node.Domain
	appsDomain = "apps." + node.Domain
)

// servedCertificate returns the certificate of a host, or nil if it is not valid.
func (h *harness) servedCertificate(host string) *x509.Certificate {
	h.Helper()
	req, err := http.NewRequestWithContext(h.ctx, http.MethodGet, "https://"+host, nil)
	h.must(err)
	resp, err := h.HTTP.Transport.RoundTrip(req)
	if err != nil {
		return nil
	}
	defer resp.Body.Close()
	return resp.TLS.PeerCertificates[0]
}

// awaitCertificate waits until a host serves a valid certificate from Pebble, other than previous.
func (h *harness) awaitCertificate(host string, previous *x509.Certificate) (served *x509.Certificate) {
	h.Helper()
	wait.For(h, host+" serves a new certificate", func() error {
		served = h.servedCertificate(host)
		if served == nil {
			return errors.New("it serves none")
		}
		if served.Equal(previous) {
			return errors.New("it serves the previous one")
		}
		return wait.That(strings.HasPrefix(served.Issuer.CommonName, "Pebble"), "the issuer is %s", served.Issuer)
	})
	return served
}

// setDNS makes all names under the domain resolve to ip, or to nothing.
func (h *harness) setDNS(ip string) {
	h.Helper()
	_, _, err := h.send(http.MethodPost, "http://127.0.0.1:8055/set-default-ipv4", fmt.Sprintf(`{"ip": %q}`, ip))
	h.must(err)
}

// TestCertificates_Faults repeats each command after its cause is corrected. It uses the node's own provider.
func TestCertificates_Faults(t *testing.T) {
	tier.Slow(t)
	h := newNodeWith(t, node.Options{ACME: true})
	values, provider, err := h.PushTutorial(h.ctx)
	h.must(err)
	h.Log("counterpart:", provider)
	_, err = h.PushBuiltinImage(h.ctx, "gitea")
	h.must(err)
	u := newTutorial(h, "docs/operate/certificates.md")
	login := base64.StdEncoding.EncodeToString([]byte(node.RegistryLogin))
	h.must(os.WriteFile(filepath.Join(u.dir, "config.json"), fmt.Appendf(nil, `{"auths": {%q: {"auth": %q}}}`, h.Registry, login), 0o600))
	h.must(os.WriteFile(filepath.Join(u.dir, "token"), []byte(h.Token), 0o600))
	install := fmt.Sprintf("DOCKER_CONFIG=$PWD zae install --domain %s --email admin@%[1]s --issuer %s --push-image %s/private -f %s --yes",
		node.Domain, h.Node.Identity.Issuer(), h.Registry, values)
	fails := func(command string, want ...string) {
		t.Helper()
		u.shell(command+" || echo exit $?", append(want, "exit 1")...)
	}
	const port80, add, host = " INPUT -t mangle -p tcp --dport 80 -j DROP", "zae addon add gitea --yes --wait", "gitea." + appsDomain
	limit, lift := "touch "+h.Node.RateLimitFile()+"; ", "rm "+h.Node.RateLimitFile()+"; "

	h.setDNS("")
	fails(install, portalHost+" has no DNS record", "nothing was changed")
	h.setDNS("10.200.0.1")
	fails(install, "cannot be pulled without a login", "--store-registry-login")
	install += " --store-registry-login"
	fails(limit+install, "error: "+portalHost+" has no certificate: the ACME service's rate limit is reached", "retry after")
	fails(lift+"iptables -I"+port80+"; "+install, "error: "+portalHost+" has no certificate: cert-manager cannot connect to port 80")
	u.shell("iptables -D"+port80+"; "+install, "https://"+portalHost+" is reachable")

	u.shell("zae login --token-stdin < token")
	fails(limit+add, "error: gitea has no certificate: the ACME service's rate limit is reached")
	fails("zae addon status gitea; zae check", "certificate Failed: the ACME service's rate limit", "not renewed for gitea")
	u.shell(lift+add, "is Ready")
	first := h.awaitCertificate(host, nil)

	t.Log("adding the addon again needs no order")
	u.shell("zae addon remove gitea --yes")
	wait.For(h, "the host is removed", func() error {
		return errors.Join(wait.Len(h.list("certificates,ingress", ""), 2), wait.Len(h.list("zaddon", ""), 0))
	})
	u.shell(limit + add + "; " + lift)
	if !h.awaitCertificate(host, nil).Equal(first) {
		t.Error("the addon got another certificate")
	}

	t.Log("pods cannot reach the public address")
	u.shell("iptables -I" + port80 + " -s 10.244.0.0/24; kubectl -n zaentrum delete secret zaentrum-addon-tls." + host)
	wait.For(h, "the status has the remedy", func() error {
		return wait.Contains(h.get("zaddon/gitea", ".status.conditions"), "selfCheck=false")
	})
	u.shell("zae install --yes --set certificates.selfCheck=false")
	second := h.awaitCertificate(host, first)

	t.Log("the admin's own issuer, and then a wildcard")
	h.apply(fmt.Sprintf("{apiVersion: cert-manager.io/v1, kind: ClusterIssuer, metadata: {name: mine}, spec: %s}",
		h.kubectl("get", "issuers", "-o", "jsonpath={.items[0].spec}")))
	u.shell("zae install --yes --set certificates.clusterIssuer=mine", "from the ClusterIssuer mine")
	h.awaitCertificate(host, second)
	u.shell("kubectl -n zaentrum create secret tls own --cert tls.crt --key tls.key; zae install --yes --url "+h.URL+
		" --set ingress.tlsSecret=own,apps.tlsSecret=own,apps.domain="+h.Node.AppsDomain(), h.URL+" is reachable")
	wait.For(h, "only the chart's two Ingresses remain", func() error {
		return errors.Join(
			wait.Len(h.list("issuers,certificates,ingress", ""), 2),
			wait.NotContains(h.get("zaddon/gitea", ".status.conditions"), "Certificate"),
		)
	})
}
