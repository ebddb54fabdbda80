// Package testbed runs a real Kubernetes control plane, an OCI registry and an OpenID provider on loopback. Nodes, pods
// and volumes are simulated by kwok.
//
// It is for tests only: etcd is open to every local user, and the provider issues tokens without authentication.
package testbed

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"zaentrum.io/zae/testbed/internal/audit"
	"zaentrum.io/zae/testbed/oidc"
	"zaentrum.io/zae/testbed/registry"
)

// Cluster addresses. Nothing listens on them.
const (
	serviceCIDR = "10.96.0.0/16"
	serviceIP   = "10.96.0.1"
	podCIDR     = "10.244.0.0/16"
)

// Options configure a Bed. The zero value is a control plane with one node.
type Options struct {
	// Dir holds data, certificates and logs. It must be empty or left by an earlier Bed, whose data is deleted. The
	// default is a temporary directory that Stop removes.
	Dir string
	// Progress gets one line per step and per long build. May be nil.
	Progress io.Writer
	// Nodes is the number of simulated nodes, each with capacity for 1000 pods. It defaults to 1.
	Nodes int
	// ControlPlaneEnv is added to the environment of etcd, the Kubernetes components and kwok.
	ControlPlaneEnv []string
	// APIServerArgs are added to the flags of kube-apiserver.
	APIServerArgs []string
	// Registry starts an OCI registry.
	Registry bool
	// OIDC starts an OpenID provider.
	OIDC bool
	// Identity configures the OpenID provider.
	Identity oidc.Options
}

// Full returns options that enable the registry and the OpenID provider.
func Full() Options { return Options{Nodes: 1, Registry: true, OIDC: true} }

// Bed is a running testbed. Its fields are set by [Start] and must not be changed.
type Bed struct {
	Dir        string
	LogDir     string
	Kubeconfig string // path; has cluster-admin permissions
	APIServer  string // https://127.0.0.1:port
	CAFile     string
	AuditLog   string // path; one JSON line per completed request
	Registry   string // host:port, plain http; empty without a registry
	Issuer     string // http://127.0.0.1:port, with a discovery document; empty without a provider
	Binaries   Binaries

	progress  progressFunc
	temporary bool
	unlock    func()
	pki       PKI
	spawner   *spawner
	identity  *oidc.Provider

	mu        sync.Mutex
	processes []*Process // in the order they were started
	ports     map[int]bool

	stop    sync.Once
	stopErr error
	admin   *http.Client // authenticated as cluster-admin
}

// Start starts a testbed and waits until pods can be scheduled. ctx covers only startup: the testbed runs until Stop is
// called or this process exits. On error, nothing is left running.
func Start(ctx context.Context, o Options) (_ *Bed, err error) {
	b := &Bed{progress: progressTo(o.Progress), ports: map[int]bool{}}
	if b.Binaries, err = Build(ctx, o.Progress); err != nil {
		return nil, err
	}
	b.spawner = newSpawner()
	defer func() {
		if err != nil {
			err = errors.Join(err, b.Stop())
		}
	}()
	start := time.Now()
	if err = b.prepare(o.Dir); err != nil {
		return nil, err
	}
	if err = b.startControlPlane(ctx, o); err != nil {
		return nil, err
	}
	if err = b.startServers(o); err != nil {
		return nil, err
	}
	if err = b.populateCluster(ctx, max(o.Nodes, 1)); err != nil {
		return nil, err
	}
	b.progress("ready after %.1f s", time.Since(start).Seconds())
	return b, nil
}

// lockFile marks a testbed's directory and is locked while the testbed runs.
const lockFile = "testbed.lock"

func (b *Bed) prepare(dir string) error {
	if dir == "" {
		tmp, err := makeTempDir()
		if err != nil {
			return err
		}
		dir, b.temporary = tmp, true
	}
	dir, err := filepath.Abs(dir)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	entries, err := os.ReadDir(dir)
	if err != nil {
		return err
	}
	ours := slices.ContainsFunc(entries, func(e os.DirEntry) bool { return e.Name() == lockFile })
	if len(entries) > 0 && !ours {
		return fmt.Errorf("directory %s is not empty and does not belong to a testbed", dir)
	}
	b.Dir = dir
	if b.unlock, err = tryLock(filepath.Join(dir, lockFile)); err != nil {
		return fmt.Errorf("directory %s is in use by another testbed: %w", dir, err)
	}
	for _, name := range []string{"etcd", "pki", "kubeconfig", "config", "logs"} {
		if err := os.RemoveAll(filepath.Join(dir, name)); err != nil {
			return err
		}
		if err := os.MkdirAll(filepath.Join(dir, name), 0o700); err != nil {
			return err
		}
	}
	b.LogDir = filepath.Join(dir, "logs")
	b.AuditLog = filepath.Join(b.LogDir, "audit.log")
	if b.pki, err = CreatePKI(filepath.Join(dir, "pki"), net.ParseIP(nodeIP)); err != nil {
		return err
	}
	b.CAFile = b.pki.CAFile()
	if err := os.WriteFile(b.config("audit-policy.yaml"), audit.Policy, 0o644); err != nil {
		return err
	}
	return b.writeStages(b.config("stages.yaml"))
}

func (b *Bed) config(name string) string { return filepath.Join(b.Dir, "config", name) }

func (b *Bed) kubeconfig(name string) string { return filepath.Join(b.Dir, "kubeconfig", name) }

func (b *Bed) startControlPlane(ctx context.Context, o Options) error {
	env := o.ControlPlaneEnv
	etcd := &child{path: b.Binaries.Etcd, env: env}
	var etcdURL string
	if err := b.startOnPort(ctx, "etcd", etcd, func(port, peer int) {
		etcdURL = loopbackURL("http", port)
		peerURL := loopbackURL("http", peer)
		etcd.args = []string{
			"--name=testbed",
			"--data-dir=" + filepath.Join(b.Dir, "etcd"),
			"--listen-client-urls=" + etcdURL,
			"--advertise-client-urls=" + etcdURL,
			"--listen-peer-urls=" + peerURL,
			"--initial-advertise-peer-urls=" + peerURL,
			"--initial-cluster=testbed=" + peerURL,
			"--unsafe-no-fsync", // the data is disposable
			"--log-level=warn",
		}
		etcd.ready = HTTPReady(&http.Client{Transport: &http.Transport{DisableKeepAlives: true}}, etcdURL+"/readyz")
	}); err != nil {
		return err
	}

	admin, err := b.pki.adminClient()
	if err != nil {
		return err
	}
	b.admin = admin
	api := &child{path: b.Binaries.APIServer, env: env}
	if err := b.startOnPort(ctx, "kube-apiserver", api, func(port, _ int) {
		b.APIServer = loopbackURL("https", port)
		api.args = append(b.apiServerArgs(etcdURL, port), o.APIServerArgs...)
		api.ready = HTTPReady(admin, b.APIServer+"/readyz")
	}); err != nil {
		return err
	}

	for name := range clients {
		if err := b.pki.WriteKubeconfig(b.kubeconfig(name+".kubeconfig"), b.APIServer, name); err != nil {
			return err
		}
	}
	b.Kubeconfig = b.kubeconfig("admin.kubeconfig")
	controllers := b.kubeconfig("kube-controller-manager.kubeconfig")
	scheduler := b.kubeconfig("kube-scheduler.kubeconfig")
	// These have no health endpoint; populateCluster waits for their effects.
	for _, p := range []struct {
		name string
		path string
		args []string
	}{
		{"kube-controller-manager", b.Binaries.ControllerManager, append([]string{
			"--kubeconfig=" + controllers,
			"--secure-port=0",
			"--leader-elect=false",
			"--authentication-skip-lookup=true",
			"--cluster-cidr=" + podCIDR,
			"--service-cluster-ip-range=" + serviceCIDR,
			"--kube-api-qps=200", "--kube-api-burst=400",
		}, b.pki.ControllerManagerArgs()...)},
		{"kube-scheduler", b.Binaries.Scheduler, []string{
			"--kubeconfig=" + scheduler,
			"--secure-port=0",
			"--leader-elect=false",
			"--authentication-skip-lookup=true",
			"--kube-api-qps=200", "--kube-api-burst=400",
		}},
		{"kwok", b.Binaries.Kwok, []string{
			"--kubeconfig=" + b.Kubeconfig,
			"--config=" + b.config("stages.yaml"),
			"--manage-all-nodes=true",
			"--node-lease-duration-seconds=40", // without leases a node is NotReady after a minute
			"--cidr=" + podCIDR,
			"--node-ip=" + nodeIP,
		}},
	} {
		if err := b.startProcess(ctx, p.name, &child{path: p.path, args: p.args, env: env}); err != nil {
			return err
		}
	}
	return nil
}

func (b *Bed) apiServerArgs(etcdURL string, port int) []string {
	args := []string{
		"--etcd-servers=" + etcdURL,
		"--secure-port=" + strconv.Itoa(port),
		"--bind-address=127.0.0.1",
		"--advertise-address=127.0.0.1",
		"--endpoint-reconciler-type=none", // the default refuses a loopback address
		"--service-cluster-ip-range=" + serviceCIDR,
		"--kubelet-preferred-address-types=ExternalIP", // simulated nodes have none, so a request for logs dials nothing
		"--allow-privileged=true",                      // as in real clusters
		"--shutdown-delay-duration=0s",
	}
	return slices.Concat(args, b.pki.APIServerArgs(), audit.APIServerArgs(b.config("audit-policy.yaml"), b.AuditLog))
}

// startServers starts the in-process servers.
func (b *Bed) startServers(o Options) error {
	if o.Registry {
		log, err := b.openLog("registry")
		if err != nil {
			return err
		}
		s, err := registry.Serve(context.Background(), registry.Options{Log: log})
		if err != nil {
			return err
		}
		b.add("registry", inProcess{s.Server})
		b.Registry = s.Addr()
	}
	if o.OIDC {
		log, err := b.openLog("oidc")
		if err != nil {
			return err
		}
		if o.Identity.Log == nil {
			o.Identity.Log = log
		}
		p, err := oidc.Serve(context.Background(), o.Identity)
		if err != nil {
			return err
		}
		b.add("oidc", inProcess{p.Server})
		b.identity = p
		b.Issuer = p.Issuer()
	}
	return nil
}

func (b *Bed) logPath(name string) string { return filepath.Join(b.LogDir, name+".log") }

// openLog opens an in-process server's log. It is never closed, because handlers can outlive the server.
func (b *Bed) openLog(name string) (io.Writer, error) {
	return os.OpenFile(b.logPath(name), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
}

// startOnPort starts a program on two free ports, and retries if another process takes one first.
func (b *Bed) startOnPort(ctx context.Context, name string, c *child, configure func(port, second int)) error {
	for try := 0; ; try++ {
		first, err := b.freePort()
		if err != nil {
			return err
		}
		second, err := b.freePort()
		if err != nil {
			return err
		}
		configure(first, second)
		err = b.startProcess(ctx, name, c)
		var exit *exitError
		if try < 5 && errors.As(err, &exit) && exit.addressInUse() {
			continue
		}
		return err
	}
}

func (b *Bed) startProcess(ctx context.Context, name string, c *child) error {
	c.spawner, c.dir, c.log = b.spawner, b.Dir, b.logPath(name)
	start := time.Now()
	if err := c.start(ctx); err != nil {
		return fmt.Errorf("start %s: %w", name, err)
	}
	b.add(name, c)
	if c.ready != nil {
		b.progress("%s is ready after %.1f s", name, time.Since(start).Seconds())
	} else {
		b.progress("%s started", name)
	}
	return nil
}

func (b *Bed) add(name string, p runner) *Process {
	b.mu.Lock()
	defer b.mu.Unlock()
	process := &Process{name: name, log: b.logPath(name), runner: p}
	b.processes = append(b.processes, process)
	return process
}

// Program describes an additional process, such as the one under test.
type Program struct {
	Name string // for [Bed.Process] and the log file
	Path string
	Args []string
	Env  []string // added to this process's environment
	Dir  string   // defaults to Bed.Dir
	// Ready, if set, is polled until it returns nil.
	Ready func(context.Context) error
}

// Run starts a program and waits until it is ready; ctx covers only that wait. The program is stopped before the
// control plane and never outlives this process.
func (b *Bed) Run(ctx context.Context, p Program) (*Process, error) {
	if old := b.Process(p.Name); (old != nil && old.Running()) || p.Name == "" || p.Name != filepath.Base(p.Name) {
		return nil, fmt.Errorf("run %q: the name is invalid or in use", p.Name)
	}
	c := &child{spawner: b.spawner, path: p.Path, args: p.Args, env: p.Env, dir: p.Dir, log: b.logPath(p.Name), ready: p.Ready}
	if c.dir == "" {
		c.dir = b.Dir
	}
	if err := c.start(ctx); err != nil {
		return nil, fmt.Errorf("run %s: %w", p.Name, err)
	}
	b.mu.Lock()
	b.processes = slices.DeleteFunc(b.processes, func(old *Process) bool { return old.name == p.Name })
	b.mu.Unlock()
	return b.add(p.Name, c), nil
}

// Process returns the named process, or nil. The built-in names are etcd, kube-apiserver, kube-controller-manager,
// kube-scheduler, kwok, registry and oidc.
func (b *Bed) Process(name string) *Process {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, p := range b.processes {
		if p.name == name {
			return p
		}
	}
	return nil
}

// Processes returns all processes in start order.
func (b *Bed) Processes() []*Process {
	b.mu.Lock()
	defer b.mu.Unlock()
	return slices.Clone(b.processes)
}

// Stop stops all processes in reverse order and removes the directory if it is temporary. Repeated calls return the
// first result.
func (b *Bed) Stop() error {
	b.stop.Do(func() { b.stopErr = b.stopAll() })
	return b.stopErr
}

func (b *Bed) stopAll() error {
	var errs []error
	for _, p := range slices.Backward(b.Processes()) {
		errs = append(errs, p.Stop())
	}
	b.spawner.stop()
	if b.admin != nil {
		b.admin.CloseIdleConnections()
	}
	if b.unlock != nil {
		b.unlock()
	}
	if b.temporary && b.Dir != "" {
		errs = append(errs, os.RemoveAll(b.Dir))
	}
	b.progress("stopped")
	return errors.Join(errs...)
}

// ExpiredToken is like Token, but the token expired an hour ago.
func (b *Bed) ExpiredToken(user, client string) (string, error) {
	if b.identity == nil {
		return "", errNoProvider
	}

	claims, err := b.identity.Claims(user, client)
	if err != nil {
		return "", err
	}

	claims["exp"] = time.Now().Add(-time.Hour).Unix()
	return b.identity.Sign(claims)
}

// Token issues an access token for a user and client.
func (b *Bed) Token(user, clientID string) (string, error) {
	if b.identity == nil {
		return "", errNoProvider
	}
	return b.identity.Token(user, clientID)
}

// ApproveDevice approves a device login as user.
func (b *Bed) ApproveDevice(_ context.Context, userCode, user string) error {
	if b.identity == nil {
		return errNoProvider
	}
	return b.identity.ApproveDevice(userCode, user)
}

var errNoProvider = errors.New("the testbed has no OpenID provider")

// FreeAddr returns an unused loopback address that stays available while a program restarts.
func (b *Bed) FreeAddr() (string, error) {
	port, err := b.freePort()
	return net.JoinHostPort("127.0.0.1", strconv.Itoa(port)), err
}

// freePort picks a port below the ephemeral range, so that outgoing connections cannot take it.
func (b *Bed) freePort() (int, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for range 100 {
		port := 20000 + rand.IntN(10000)
		if b.ports[port] {
			continue
		}
		ln, err := net.Listen("tcp", net.JoinHostPort("127.0.0.1", strconv.Itoa(port)))
		if err != nil {
			continue
		}
		ln.Close()
		b.ports[port] = true
		return port, nil
	}
	return 0, errors.New("no free port")
}

func loopbackURL(scheme string, port int) string {
	return scheme + "://127.0.0.1:" + strconv.Itoa(port)
}

// HTTPReady returns a readiness check that expects status 200 from url.
func HTTPReady(client *http.Client, url string) func(context.Context) error {
	return func(ctx context.Context) error {
		req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
		if err != nil {
			return err
		}
		resp, err := client.Do(req)
		if err != nil {
			return err
		}
		defer resp.Body.Close()
		body, _ := io.ReadAll(io.LimitReader(resp.Body, 4<<10))
		if resp.StatusCode != http.StatusOK {
			return fmt.Errorf("%s: %s: %s", url, resp.Status, strings.TrimSpace(string(body)))
		}
		return nil
	}
}
