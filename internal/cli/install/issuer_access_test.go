package install

import (
	"encoding/pem"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestExport_LetsPodsReachTheirIssuer(t *testing.T) {
	t.Parallel()
	server := httptest.NewTLSServer(nil)
	server.Close()
	ca := filepath.Join(t.TempDir(), "ca.crt")
	if err := os.WriteFile(ca, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}), 0o600); err != nil {
		t.Fatal(err)
	}
	const alias = "--set hostAliases[0].ip=192.0.2.1,hostAliases[0].hostnames={media.invalid}"
	for flags, want := range map[string]string{
		"--set-file privateCA=" + ca:        "--apps-ca=/etc/zae/ca/ca.crt",
		alias:                               "--apps-ingress-ip=192.0.2.1",
		alias + ",apps.ingressIP=192.0.2.2": "--apps-ingress-ip=192.0.2.2",
	} {
		if out, err := export(t, required+"--set apps.domain=apps.invalid "+flags); err != nil || !strings.Contains(out, want) {
			t.Errorf("%s: want %s; error: %v", flags, want, err)
		}
	}
}
