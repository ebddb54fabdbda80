package addons

import (
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart/registry"
	"zaentrum.io/zae/internal/portal/cluster"
)

func TestResolve_RemembersRepository(t *testing.T) {
	one, two := strings.Repeat("a", 64), strings.Repeat("b", 64)
	repo := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprintf(w, "apiVersion: v1\nentries:\n  example:\n  - {version: 1.0.0, urls: [one.tgz], digest: %s}\n  - {version: 2.0.0, urls: [two.tgz], digest: %s}\n", one, two)
	}))
	defer repo.Close()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	ca := filepath.Join(t.TempDir(), "ca.pem")
	must(os.WriteFile(ca, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: repo.Certificate().Raw}), 0o600))
	t.Setenv("SSL_CERT_FILE", ca)
	cache, err := NewVersionCache(registry.FetcherOptions{AllowLoopback: []string{repo.Listener.Addr().String()}}, time.Now)
	must(err)
	defer cache.Close()
	s, r, from := &Service{VersionCache: cache}, cluster.NewResource("zaentrum", "example"), origin{Repo: repo.URL, Chart: "example"}

	source, err := s.resolve(t.Context(), from, "", "")
	must(err)
	from.record(r, source.Ref)
	must(r.Decode())
	r.Addon.Spec.Chart = source
	patch, _, err := s.resolvePatch(t.Context(), &r.Addon, apitype.PatchRequest{Version: new("1.0.0")})
	must(err)
	if source.Ref != repo.URL+"/two.tgz" || source.Version != "2.0.0" || patch.Chart == nil || *patch.Chart != repo.URL+"/one.tgz" {
		t.Errorf("got %+v, then %+v", source, patch)
	}
	if source.Digest != "sha256:"+two || patch.Digest == nil || *patch.Digest != "sha256:"+one {
		t.Errorf("the listed digests are not pinned: %+v, then %+v", source, patch)
	}
	if r.Addon.Spec.Chart.Ref = repo.URL + "/unrelated.tgz"; originOf(&r.Addon).Repo != "" {
		t.Error("another archive inherited the repository")
	}
}
