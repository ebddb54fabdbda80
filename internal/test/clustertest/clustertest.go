// Package clustertest runs one API server and etcd for the tests of a package. No controllers run, so there are no
// rollouts and no garbage collection.
package clustertest

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"

	"zaentrum.io/zae/internal/test/tier"
)

var server struct {
	sync.Once
	configure []func(*envtest.Environment)
	env       *envtest.Environment
	config    *rest.Config
	err       error
}

// Start starts a dedicated API server, which the caller must stop. It retries, because envtest waits only 5s for the
// default namespace, which is too short on a busy machine. Nil configure functions are ignored.
func Start(configure ...func(*envtest.Environment)) (*envtest.Environment, *rest.Config, error) {
	for tries := 3; ; tries-- {
		env := &envtest.Environment{
			ControlPlaneStartTimeout: 2 * time.Minute, ControlPlaneStopTimeout: time.Minute,
			CRDInstallOptions: envtest.CRDInstallOptions{MaxTime: 2 * time.Minute},
		}
		env.ControlPlane.GetAPIServer().Configure().Set("enable-priority-and-fairness", "false") // saves CPU
		for _, f := range configure {
			if f != nil {
				f(env)
			}
		}
		config, err := env.Start()
		if err == nil {
			return env, config, nil
		}
		if err = errors.Join(err, env.Stop()); tries == 1 {
			return nil, nil, err
		}
	}
}

// Permissions expands RBAC rules into the attributes of cluster-wide access reviews.
func Permissions(rules []rbacv1.PolicyRule) []authorizationv1.ResourceAttributes {
	var out []authorizationv1.ResourceAttributes
	for _, rule := range rules {
		names := rule.ResourceNames
		if len(names) == 0 {
			names = []string{""}
		}
		for _, group := range rule.APIGroups {
			for _, resource := range rule.Resources {
				resource, sub, _ := strings.Cut(resource, "/")
				for _, verb := range rule.Verbs {
					for _, name := range names {
						out = append(out, authorizationv1.ResourceAttributes{
							Verb: verb, Group: group, Resource: resource, Subresource: sub, Name: name,
						})
					}
				}
			}
		}
	}
	return out
}

// Need skips the test with -short, or unless KUBEBUILDER_ASSETS names a directory with etcd and kube-apiserver.
func Need(tb testing.TB) {
	tb.Helper()
	tier.Integration(tb, "an API server")
	if os.Getenv("KUBEBUILDER_ASSETS") == "" {
		tier.Missing(tb, "an API server")
	}
}

// Config returns an unthrottled client config for the shared API server, which it starts on first use.
func Config(tb testing.TB) *rest.Config {
	tb.Helper()
	Need(tb)
	server.Do(func() {
		server.env, server.config, server.err = Start(server.configure...)
	})
	if server.err != nil {
		tb.Fatal(server.err)
	}
	config := rest.CopyConfig(server.config)
	config.QPS, config.Burst = -1, -1
	config.WarningHandler = rest.NoWarnings{}
	return config
}

// Namespace creates a namespace for a test.
func Namespace(tb testing.TB, c client.Client) string {
	tb.Helper()
	ns := &corev1.Namespace{GenerateName: "test-"}
	if err := c.Create(tb.Context(), ns); err != nil {
		tb.Fatal(err)
	}
	return ns.Name
}

// Run runs the tests from TestMain, stops the shared API server and returns the exit code.
func Run(m *testing.M, configure ...func(*envtest.Environment)) int {
	server.configure = configure
	code := m.Run()
	if server.config != nil {
		if err := server.env.Stop(); err != nil {
			fmt.Fprintln(os.Stderr, "stop the API server:", err)
			code = max(code, 1)
		}
	}
	return code
}
