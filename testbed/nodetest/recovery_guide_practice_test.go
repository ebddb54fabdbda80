package nodetest

import (
	"crypto/sha256"
	"fmt"
	"io/fs"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"strings"
	"sync/atomic"

	"zaentrum.io/zae/testbed/dex"
	"zaentrum.io/zae/testbed/node"
)

const (
	practiceHeading = "Practice a recovery"
	// useOwnKubeconfig starts each script of the practice run, because the node's shell selects the node's kubeconfig.
	useOwnKubeconfig = "export KUBECONFIG=$PWD/kubeconfig\n"
)

// testPractice runs the guide's practice run as an admin whose current contexts are production's. Production's database is
// reachable, and its bucket accepts writes with production's key, so only the guide's commands protect them.
func (lost *lostCluster) testPractice(g *guideNode) {
	g.must(g.UseDomain("practice." + node.Domain))
	g.enforceReadOnlyKey()
	databaseConnections := lost.company.connect(g.harness)
	productionRequests := g.makeProductionCurrent()
	repositoryBefore := g.repositoryChecksums()

	blocks := g.page.takeBlocks(practiceHeading, 5)
	g.passwords["admin"] = dex.Password(g.page.runOnTerminal(useOwnKubeconfig+blocks[0], wideTerminal))
	g.page.shell(useOwnKubeconfig + blocks[1]) // signs in
	for _, block := range blocks[2:] {
		g.page.runOnTerminal(useOwnKubeconfig+block, wideTerminal)
	}
	lost.checkAddons(g, "1 2 3")

	if after := g.repositoryChecksums(); !maps.Equal(after, repositoryBefore) {
		g.Errorf("the practice run changed the repository from %v to %v", repositoryBefore, after)
	}
	if n := databaseConnections.Load(); n > 0 {
		g.Errorf("the practice cluster connected to production's database %d times", n)
	}
	if n := productionRequests.Load(); n > 0 {
		g.Errorf("the practice run sent %d requests to production", n)
	}
	if n := g.messages.Load(); n > 0 {
		g.Errorf("the practice cluster sent %d notifications", n)
	}

	g.Log("a command without a target goes to production")
	g.page.shell(useOwnKubeconfig+"! zae addon list", "not signed in to http://127.0.0.1:")
	g.page.shell(useOwnKubeconfig + "! kubectl get nodes")
	if productionRequests.Load() == 0 {
		g.Error("kubectl did not reach production, so the count of its requests proves nothing")
	}
}

// makeProductionCurrent names the node's context practice, and makes a fake production, which refuses every request, the
// current context of kubectl and zae. It returns a counter of those requests.
func (g *guideNode) makeProductionCurrent() *atomic.Int32 {
	g.Helper()
	var requests atomic.Int32
	production := g.serveAt("127.0.0.1:0", http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		requests.Add(1)
		w.WriteHeader(http.StatusForbidden)
	}))
	g.page.shell(`cp "$KUBECONFIG" kubeconfig; ` + useOwnKubeconfig + fmt.Sprintf(`kubectl config rename-context testbed practice
kubectl config set-cluster production --server=%[1]s
kubectl config set-context production --cluster=production
kubectl config use-context production
zae context add production %[1]s`, production))
	return &requests
}

// enforceReadOnlyKey puts a proxy in front of the bucket that refuses the writes of s3ReadOnlyKey, as S3 does. rclone has no
// permissions for its keys.
func (g *guideNode) enforceReadOnlyKey() {
	g.Helper()
	const backend = "10.200.0.2:9002"
	g.startS3ServerAt(backend)
	g.Cleanup(g.stopS3)
	proxy := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: backend}) // it keeps the signed Host header
	proxy.Transport = g.Node.Transport

	g.serveAt(s3Address, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		reads := r.Method == http.MethodGet || r.Method == http.MethodHead
		hasReadOnlyKey := strings.Contains(r.Header.Get("Authorization"), "Credential="+s3ReadOnlyKey+"/")
		if hasReadOnlyKey && !reads {
			http.Error(w, "<Error><Code>AccessDenied</Code><Message>Access Denied</Message></Error>", http.StatusForbidden)
			return
		}
		proxy.ServeHTTP(w, r)
	}))
}

// serveAt serves plain HTTP at an address in the node's network until the test ends, and returns its URL.
func (h *harness) serveAt(address string, handler http.Handler) string {
	h.Helper()
	listener, err := h.Node.Listen(h.ctx, address)
	h.must(err)
	server := &httptest.Server{Listener: listener, Config: &http.Server{Handler: handler}}
	server.Start()
	h.Cleanup(server.Close)
	return server.URL
}

// repositoryChecksums returns the checksum of each object in the bucket, by its path.
func (b *backupHarness) repositoryChecksums() map[string]string {
	b.Helper()
	bucket := os.DirFS(b.storage)
	checksums := map[string]string{}
	b.must(fs.WalkDir(bucket, ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := fs.ReadFile(bucket, path)
		checksums[path] = fmt.Sprintf("%.8x", sha256.Sum256(content))
		return err
	}))
	return checksums
}
