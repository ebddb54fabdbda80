package extensions_test

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"io"
	"net"
	"net/http"
	"os/exec"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/test/tier"
	"zaentrum.io/zae/internal/test/upstreamtest"
	"zaentrum.io/zae/internal/test/wait"
)

// argoServer is a real argocd-server on loopback, without a repository server or Dex.
type argoServer struct {
	*cluster
	address string
}

func startArgoServer(c *cluster) argoServer {
	sets := upstreamtest.Schemaless(schema.FromAPIVersionAndKind("argoproj.io/v1alpha1", "ApplicationSet"))
	check(c, client.IgnoreAlreadyExists(c.admin.Create(c.Context(), sets)))
	c.apply(readFile(c, "testdata/argocd-server.yaml"))
	s := argoServer{cluster: c}
	port, redis := s.freePort(), s.freePort()
	s.address = "127.0.0.1:" + port
	s.start("redis-server", "--bind 127.0.0.1 --port "+redis)
	s.start("argocd", fmt.Sprintf(`-n argocd --insecure --loglevel warn --address 127.0.0.1 --port %s --metrics-address 127.0.0.1 --metrics-port 0
		--redis %s --repo-server-redis %[2]s --repo-server %s --dex-server %[3]s`, port, "127.0.0.1:"+redis, "127.0.0.1:"+s.freePort()))
	return s
}

func (s argoServer) freePort() string {
	listener, err := new(net.ListenConfig).Listen(s.Context(), "tcp", "127.0.0.1:0")
	check(s, err)
	check(s, listener.Close())
	return strings.TrimPrefix(listener.Addr().String(), "127.0.0.1:")
}

func (s argoServer) command(name, args string) *exec.Cmd {
	cmd := exec.CommandContext(s.Context(), program(s, name), strings.Fields(args)...)
	cmd.Dir = s.TempDir()
	cmd.Env = []string{"HOME=" + cmd.Dir, "KUBECONFIG=" + s.kubeconfig}
	return cmd
}

func (s argoServer) start(name, args string) {
	cmd := s.command(name, args)
	cmd.Env, cmd.Stderr = append(cmd.Env, "ARGOCD_BINARY_NAME=argocd-server"), s.Output()
	check(s, cmd.Start())
	s.Cleanup(func() { _ = cmd.Wait() }) // killed when the test's context is canceled
}

// session stands in for single sign-on: it signs a session with the key in testdata/argocd-server.yaml.
func (s argoServer) session(user string, groups ...string) string {
	encode := base64.RawURLEncoding.EncodeToString
	claims := map[string]any{"iss": "argocd", "sub": user + ":login", "jti": user, "iat": time.Now().Unix(), "groups": groups}
	payload := encode([]byte(`{"alg":"HS256","typ":"JWT"}`)) + "." + encode([]byte(toJSON(s, claims)))
	mac := hmac.New(sha256.New, []byte("test-only"))
	mac.Write([]byte(payload))
	return payload + "." + encode(mac.Sum(nil))
}

func (s argoServer) canI(token, action, project string) string {
	return s.request(http.MethodGet, token, "account/can-i/"+action+"/"+project+"/app")
}

// request returns the server's response, or the error.
func (s argoServer) request(method, token, path string) string {
	req, err := http.NewRequestWithContext(s.Context(), method, "http://"+s.address+"/api/v1/"+path, http.NoBody)
	check(s, err)
	req.Header.Set("Authorization", "Bearer "+token)
	req.Header.Set("Content-Type", "application/json")
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return err.Error()
	}
	defer func() { _ = resp.Body.Close() }()
	body, err := io.ReadAll(resp.Body)
	check(s, err)
	return string(body)
}

// cli runs the argocd command as an Argo CD admin.
func (s argoServer) cli(args string) string {
	s.Helper()
	cmd := s.command("argocd", args+" --plaintext --server "+s.address+" --auth-token "+s.session("member", "root"))
	cmd.Stderr = s.Output()
	out, err := cmd.Output()
	check(s, err)
	return strings.TrimSpace(string(out))
}

func (s argoServer) checkRoles() {
	const (
		view  = "applications/get logs/get repositories/get "
		edit  = view + "applications/create applications/update applications/sync "
		owner = edit + "applications/delete applications/override exec/create "
	)
	for _, tc := range []struct{ user, group, allowed string }{
		{"member", "owners", owner},
		{"member", "admins", owner},
		{"member", "cn=dev,dc=example", edit},
		{"member", "viewers", view},
		{"ann", "other", view},
		{"member", "cn=dev", ""},
	} {
		for action := range strings.FieldsSeq(owner + "repositories/create repositories/update clusters/create applicationsets/create") {
			allowed := strings.Contains(tc.allowed, action)
			for project, want := range map[string]bool{"argo-a": allowed, "argo-b": allowed && tc.group == "admins"} {
				if got := s.canI(s.session(tc.user, tc.group), action, project); !strings.Contains(got, map[bool]string{true: `"yes"`, false: `"no"`}[want]) {
					s.Errorf("%s in %s, %s in %s: got %s, want %t", tc.user, tc.group, action, project, got, want)
				}
			}
		}
	}
}

func TestArgoCD_RealServer(t *testing.T) {
	tier.Slow(t)
	program(t, "argocd")
	program(t, "redis-server")
	c := newArgoCluster(t)
	defer c.deleteArgoTenants()
	expect(t, c.zaeExtension(argoInstall+"-y"), "exit 0")
	wait.For(c, func() error { return contains(c.zaeExtension("list"), "3/3") })
	s := startArgoServer(c)
	wait.For(c, func() error {
		return contains(s.canI(s.session("member", "owners"), "applications/get", "argo-a"), `"yes"`)
	})
	s.checkRoles()

	t.Log("owners can add a project-scoped repository, which bypasses source-repos, only if the chart allows it")
	expect(t, c.zaeExtension("install argocd -y --set argocd.allowProjectRepositories=true"), "exit 0")
	wait.For(c, func() error {
		return contains(s.canI(s.session("member", "owners"), "repositories/create", "argo-a"), `"yes"`)
	})
	expect(t, s.canI(s.session("member", "owners"), "repositories/create", "argo-b"), `"no"`)

	t.Log("strict sync allows a token, which survives an apply")
	wait.For(c, func() error {
		return contains(c.admin.Delete(t.Context(), argoProject("argo-a"), client.DryRunAll), "cannot delete")
	})
	s.cli("proj role create-token argo-b argo-b-view")
	token := s.cli("proj role create-token argo-a argo-a-edit --id pipeline --token-only")
	expect(t, c.zaeExtension("install argocd -y --set project.sourceRepos[0]=https://git.example.org/new"), "exit 0")
	c.awaitProject("argo-a", "git.example.org/new")
	c.awaitProject("argo-a", "id:pipeline")
	expect(t, s.cli("proj role list-tokens argo-a argo-a-edit"), "pipeline")
	expect(t, s.canI(token, "applications/sync", "argo-a"), `"yes"`)
	expect(t, s.canI(token, "applications/sync", "argo-b"), `"no"`)
	s.checkWithdrawal(token)

	t.Log("an uninstall withdraws nothing")
	expect(t, c.zaeExtension("uninstall argocd -y"), "exit 0")
	c.awaitArgoTeardown()
	c.awaitProject("argo-a", "groups:[owners admins]")
	expect(t, s.canI(token, "applications/sync", "argo-a"), `"yes"`)
}

// checkWithdrawal drops the tenant argo-a, whose project is orphaned, and then so many tenants that the parent holds them.
func (s argoServer) checkWithdrawal(token string) {
	awaitAccess := func(want string) {
		s.Helper()
		for _, credential := range []string{token, s.session("member", "owners")} {
			wait.For(s, func() error { return contains(s.canI(credential, "applications/sync", "argo-a"), want) })
		}
		s.awaitProject("argo-a", "namespace:argo-a-dev")
		s.awaitProject("argo-a", "id:pipeline")
	}
	tenant := func(name string) *unstructured.Unstructured {
		return vaultRef("tenancy.zaentrum.io/v1alpha1", "Tenant", "", name)
	}

	s.Log("a deleted tenant's members and tokens lose their access, until it is restored")
	check(s, s.admin.Delete(s.Context(), tenant("argo-a")))
	s.await("zae-argocd-argo-a", "not found")
	awaitAccess(`"no"`)
	s.apply(readFile(s, "testdata/argocd-cluster.yaml"))
	awaitAccess(`"yes"`)

	s.Log("they need no approval for that")
	for i := range 5 {
		name := fmt.Sprint("argo-", i)
		s.apply(`{apiVersion: tenancy.zaentrum.io/v1alpha1, kind: Tenant,
  metadata: {name: ` + name + `, annotations: {argocd.zaentrum.io/enabled: "true", argocd.zaentrum.io/on-delete-purge: "true"}}}`)
		defer func() { check(s, s.admin.Delete(s.Context(), tenant(name))) }()
		s.await("zae-argocd-"+name, "Ready")
	}
	expect(s, s.zaeExtension("install argocd -y --set scaffolding.mode=Never"), "exit 0")
	s.await("zae-argocd", "needs approval")
	awaitAccess(`"no"`)
	s.awaitProject("argo-b", "policies:[]")
	expect(s, s.zaeExtension("install argocd -y --set scaffolding.mode=OnAnnotation"), "exit 0")
	awaitAccess(`"yes"`)
}
