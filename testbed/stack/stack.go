// Package stack runs zae's operator and API on a testbed, each under its shipped ServiceAccount and Role. It uses only
// public interfaces: the zae binary, its HTTP API and the Kubernetes API.
package stack

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/registry"
)

// Options configure a Stack.
type Options struct {
	Bed *testbed.Bed
	// Zae is the path of the zae binary.
	Zae string
	// Manifests is the directory with the RBAC manifests. It defaults to deploy.
	Manifests string
	// Namespace is the platform namespace to create.
	Namespace string
	// Primary is the path of the example's primary server, built from examples/example/primary.
	Primary string
	// SetUpPrimary gives that server what its chart would give an isolated addon, but keeps its notes in memory.
	SetUpPrimary bool
	// OperatorArgs and APIArgs are added to the programs' arguments.
	OperatorArgs, APIArgs []string
	// Apps serves isolated addons on the API's port, at the URLs that [Stack.AppURL] returns.
	Apps bool
	// OperatorProxy and APIProxy, if set, intercept the servers' requests to the cluster.
	OperatorProxy func(http.Handler) http.Handler
	APIProxy      func(http.Handler) http.Handler
	// Progress gets one line per step. May be nil.
	Progress io.Writer
}

// Stack is a running zae installation.
type Stack struct {
	Bed       *testbed.Bed
	Namespace string
	URL       string           // of the API
	Home      string           // the CLI's home directory
	Operator  *testbed.Process // the first operator; see AddOperator for more
	API       *testbed.Process
	Primary   *testbed.Process
	// MetricsURL and Credential belong to the first operator; see [Operator].
	MetricsURL string
	Credential string

	options  Options
	applier  *applier // set by Start; other stacks run kubectl
	apiArgs  []string
	replicas []*testbed.Process // further operators and API servers
}

// Start runs zae on a testbed that has the CRDs; see [InstallCRDs]. On error it stops the processes but leaves the
// namespace.
func Start(ctx context.Context, o Options) (_ *Stack, err error) {
	s := &Stack{Bed: o.Bed, Namespace: o.Namespace, options: o}
	defer func() {
		if err != nil {
			err = errors.Join(err, s.Stop())
		}
	}()
	if s.Home, err = os.MkdirTemp(o.Bed.Dir, "home-"+o.Namespace+"-"); err != nil {
		return nil, err
	}
	config, err := o.Bed.RestConfig()
	if err != nil {
		return nil, err
	}
	s.applier = &applier{NewReader(config)}
	s.logf("creating namespace %s with a Zaentrum resource and RBAC", o.Namespace)
	if err = s.prepare(ctx); err != nil {
		return nil, err
	}
	addr, err := o.Bed.FreeAddr()
	if err != nil {
		return nil, err
	}
	s.URL = "http://" + addr
	if err = s.startOperator(ctx); err != nil {
		return nil, err
	}
	if err = s.startAPI(ctx, addr); err != nil {
		return nil, err
	}
	return s, nil
}

// Page returns the URL of the settings page.
func (s *Stack) Page() string { return s.URL + "/portal/settings/addons" }

// AppURL returns the origin of an isolated addon. Browsers resolve its host to loopback; other clients must connect to
// [Stack.URL] and set the Host header.
func (s *Stack) AppURL(addon string) string { return "http://" + addon + "." + s.appsDomain() }

func (s *Stack) appsDomain() string { return "apps.localhost" + s.URL[strings.LastIndex(s.URL, ":"):] }

func (s *Stack) appsArgs() []string {
	if !s.options.Apps {
		return nil
	}
	return []string{"--apps-url", "http://" + s.appsDomain(), "--apps-issuer", s.URL + "/api/portal/identity"}
}

// Binary returns the path of the zae binary.
func (s *Stack) Binary() string { return s.options.Zae }

func (s *Stack) logf(format string, args ...any) {
	if s.options.Progress != nil {
		fmt.Fprintf(s.options.Progress, format+"\n", args...)
	}
}

// Stop stops all of the stack's processes.
func (s *Stack) Stop() error {
	var errs []error
	for _, p := range append([]*testbed.Process{s.API, s.Operator, s.Primary}, s.replicas...) {
		if p != nil {
			errs = append(errs, p.Stop())
		}
	}
	return errors.Join(errs...)
}

// Kubectl runs kubectl as cluster-admin in the stack's namespace.
func (s *Stack) Kubectl(ctx context.Context, stdin string, args ...string) (string, error) {
	cmd := exec.CommandContext(ctx, s.Bed.Binaries.Kubectl, append([]string{
		"--kubeconfig", s.Bed.Kubeconfig, "--cache-dir", filepath.Join(s.Bed.Dir, "kubectl-cache"), "-n", s.Namespace,
	}, args...)...)
	cmd.Env = append(os.Environ(), "GOGC=off") // kubectl is short-lived; collecting garbage only costs CPU time
	cmd.Stdin = strings.NewReader(stdin)
	var stdout, stderr bytes.Buffer
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	if err := cmd.Run(); err != nil {
		return stdout.String(), fmt.Errorf("kubectl %s: %w: %s", strings.Join(args, " "), err, stderr.String())
	}
	return stdout.String(), nil
}

// Apply applies YAML as cluster-admin.
func (s *Stack) Apply(ctx context.Context, yaml string) error {
	return s.applyIn(ctx, s.Namespace, yaml)
}

func (s *Stack) startOperator(ctx context.Context) error {
	s.logf("starting the operator as ServiceAccount zae-operator")
	o, err := s.runOperator(ctx, OperatorOptions{Name: "zae-operator-" + s.Namespace, Proxy: s.options.OperatorProxy})
	if err != nil {
		return err
	}
	s.Operator, s.MetricsURL, s.Credential = o.Process, o.MetricsURL, o.Credential
	return nil
}

// OperatorOptions configure an additional operator.
type OperatorOptions struct {
	// Name is a unique process name.
	Name string
	// Args are appended to Options.OperatorArgs.
	Args []string
	// Proxy, if set, intercepts the operator's requests to the cluster.
	Proxy func(http.Handler) http.Handler
	// Admin runs it as cluster-admin, so that its permissions survive the deletion of the namespace.
	Admin bool
}

// Operator is a running operator with its own token and chart cache.
type Operator struct {
	*testbed.Process
	MetricsURL string
	// Credential identifies its token in the audit log. It is set only for addon operators without Admin.
	Credential string
}

// AddOperator starts another operator, which stops with the stack.
func (s *Stack) AddOperator(ctx context.Context, o OperatorOptions) (*Operator, error) {
	operator, err := s.runOperator(ctx, o)
	if err == nil {
		s.replicas = append(s.replicas, operator.Process)
	}
	return operator, err
}

func (s *Stack) runOperator(ctx context.Context, o OperatorOptions) (*Operator, error) {
	kubeconfig, credential := s.Bed.Kubeconfig, ""
	if !o.Admin {
		var err error
		if kubeconfig, err = s.Bed.KubeconfigFor(ctx, s.Namespace, "zae-operator"); err != nil {
			return nil, err
		}
		if credential, err = testbed.CredentialID(kubeconfig); err != nil {
			return nil, err
		}
	}
	if err := s.intercept(o.Name, kubeconfig, o.Proxy); err != nil {
		return nil, err
	}
	args := slices.Concat([]string{"--watch-namespace", s.Namespace}, s.appsArgs(), s.options.OperatorArgs, o.Args)
	operator, err := s.serveOperator(ctx, o.Name, kubeconfig, args)
	if err != nil {
		return nil, err
	}
	operator.Credential = credential
	return operator, nil
}

// serveOperator runs zae serve-operator and waits until it is ready.
func (s *Stack) serveOperator(ctx context.Context, name, kubeconfig string, extraArgs []string) (*Operator, error) {
	metrics, err := s.Bed.FreeAddr()
	if err != nil {
		return nil, err
	}
	probes, err := s.Bed.FreeAddr()
	if err != nil {
		return nil, err
	}
	args := []string{
		"serve-operator", "--kubeconfig", kubeconfig, "--cache-dir", s.CacheDir(name),
		"--allow-loopback-registry", s.Bed.Registry,
		"--metrics-addr", metrics, "--probe-addr", probes,
	}
	args = append(args, extraArgs...)
	process, err := s.Bed.Run(ctx, testbed.Program{
		Name: name, Path: s.options.Zae, Args: args, Ready: testbed.HTTPReady(http.DefaultClient, "http://"+probes+"/readyz"),
	})
	return &Operator{Process: process, MetricsURL: "http://" + metrics + "/metrics"}, err
}

// CacheDir returns an operator's chart cache directory.
func (s *Stack) CacheDir(operator string) string {
	return filepath.Join(s.Bed.Dir, "charts-"+operator)
}

func (s *Stack) startAPI(ctx context.Context, addr string) error {
	kubeconfig, err := s.Bed.KubeconfigFor(ctx, s.Namespace, "zae-api")
	if err != nil {
		return err
	}
	if err := s.intercept("zae-api-"+s.Namespace, kubeconfig, s.options.APIProxy); err != nil {
		return err
	}
	issuer, err := url.Parse(s.Bed.Issuer)
	if err != nil {
		return err
	}
	args := []string{
		"serve-api", "--kubeconfig", kubeconfig, "--namespace", s.Namespace,
		"--issuer", s.Bed.Issuer, "--database", filepath.Join(s.Bed.Dir, "registry-"+s.Namespace+".db"),
		"--allow-loopback-registry", s.Bed.Registry,
		// Pods are simulated. Requests for their Services get a 404 from the issuer instead of causing DNS lookups.
		"--resolve", "*=" + issuer.Host,
	}
	if s.options.Apps {
		args = append(args, "--public-origin", s.URL)
	}
	if s.options.Primary != "" {
		primary, err := s.startPrimary(ctx)
		if err != nil {
			return err
		}
		args = append(args, "--resolve", "example="+primary)
	}
	s.logf("starting the API at %s as ServiceAccount zae-api", s.URL)
	s.apiArgs = slices.Concat(args, s.appsArgs(), s.options.APIArgs)
	s.API, err = s.serveAPI(ctx, "zae-api-"+s.Namespace, addr)
	return err
}

// AddAPI starts a second replica of the API on the same database, and returns its URL.
func (s *Stack) AddAPI(ctx context.Context, args ...string) (string, error) {
	addr, err := s.Bed.FreeAddr()
	if err != nil {
		return "", err
	}
	replica, err := s.serveAPI(ctx, "zae-api-2-"+s.Namespace, addr, args...)
	s.replicas = append(s.replicas, replica)
	return "http://" + addr, err
}

func (s *Stack) serveAPI(ctx context.Context, name, addr string, args ...string) (*testbed.Process, error) {
	return s.Bed.Run(ctx, testbed.Program{
		Name: name, Path: s.options.Zae, Args: slices.Concat(s.apiArgs, []string{"--listen", addr}, args),
		Ready: testbed.HTTPReady(http.DefaultClient, "http://"+addr+"/readyz"),
	})
}

// startPrimary runs the example addon's server and returns its address.
func (s *Stack) startPrimary(ctx context.Context) (string, error) {
	addr, err := s.Bed.FreeAddr()
	if err != nil {
		return "", err
	}
	program := testbed.Program{
		Name: "primary-" + s.Namespace, Path: s.options.Primary, Args: []string{"-addr", addr},
		Ready: testbed.HTTPReady(http.DefaultClient, "http://"+addr+"/.well-known/zaentrum-capability.json"),
	}
	if s.options.SetUpPrimary {
		program.Args = append(program.Args, "-memory")
		program.Env = []string{"EXAMPLE_CONFIG_KEY=" + rand.Text(), "OIDC_ISSUER=" + s.URL + "/api/portal/identity/example"}
	}
	s.Primary, err = s.Bed.Run(ctx, program)
	return addr, err
}

// intercept routes a kubeconfig's requests through proxy, unless proxy is nil.
func (s *Stack) intercept(name, kubeconfig string, proxy func(http.Handler) http.Handler) error {
	if proxy == nil {
		return nil
	}
	url, err := s.Bed.ProxyAPIServer("proxy-"+name, proxy)
	if err != nil {
		return err
	}
	return testbed.Redirect(kubeconfig, url)
}

// Env returns an environment for the CLI that is isolated from the caller's configuration.
func (s *Stack) Env() []string {
	env := []string{
		"HOME=" + s.Home, "XDG_CONFIG_HOME=" + filepath.Join(s.Home, ".config"), "ZAE_URL=" + s.URL, "PATH=" + os.Getenv("PATH"), "LANG=C.UTF-8",
		"ZAE_SESSIONS=file", // keep out of the developer's keyring
	}
	for _, name := range []string{"GOGC", "GOMAXPROCS"} {
		if value := os.Getenv(name); value != "" {
			env = append(env, name+"="+value)
		}
	}
	return env
}

// PushChart packages and pushes the chart in dir, which is relative to the checkout. It returns the untagged reference
// and the archive's digest.
func (s *Stack) PushChart(ctx context.Context, dir, name, version string) (ref, digest string, err error) {
	archive, err := registry.Package(filepath.Join(testbed.Root(), dir))
	if err != nil {
		return "", "", err
	}
	return s.PushArchive(ctx, archive, name, version)
}

// PushArchive pushes a chart archive.
func (s *Stack) PushArchive(ctx context.Context, archive []byte, name, version string) (ref, digest string, err error) {
	repository := s.Bed.Registry + "/charts/" + name
	if _, err := registry.Push(ctx, repository+":"+version, archive); err != nil {
		return "", "", err
	}
	return "oci://" + repository, registry.Digest(archive), nil
}
