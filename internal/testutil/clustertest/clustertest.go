// Package clustertest gives the tests of a package one API server with its etcd. No controller runs beside it:
// nothing rolls out, and nothing is collected. It is never part of the product.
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
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
)

var server struct {
	sync.Once
	env    *envtest.Environment
	config *rest.Config
	err    error
}

// Start starts an API server with its etcd, which the caller stops. It is for tests that need one of their own, on a machine
// that may be busy: envtest gives a server 5 s, and no more, to make its first namespace, so that it is started anew where that
// was not enough. Configure may be nil.
func Start(configure func(*envtest.Environment)) (*envtest.Environment, *rest.Config, error) {
	for tries := 3; ; tries-- {
		env := &envtest.Environment{
			ControlPlaneStartTimeout: 2 * time.Minute, ControlPlaneStopTimeout: time.Minute,
			CRDInstallOptions: envtest.CRDInstallOptions{MaxTime: 2 * time.Minute},
		}
		if configure != nil {
			configure(env)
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

// Rights are the single rights of rules, in their order, as the API server is asked about them in all namespaces.
func Rights(rules []rbacv1.PolicyRule) []authorizationv1.ResourceAttributes {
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

// Config is how to reach the API server, which is started for the first test that asks, without a bound on the rate of
// requests. A test that asks is skipped with -short.
func Config(tb testing.TB) *rest.Config {
	tb.Helper()
	if testing.Short() {
		tb.Skip("needs an API server: left out with -short")
	}
	if os.Getenv("KUBEBUILDER_ASSETS") == "" {
		tb.Fatal("needs an API server: run through make test, or set KUBEBUILDER_ASSETS to a directory with etcd and kube-apiserver")
	}
	server.Do(func() {
		server.env, server.config, server.err = Start(nil)
	})
	if server.err != nil {
		tb.Fatal(server.err)
	}
	config := rest.CopyConfig(server.config)
	config.QPS, config.Burst = -1, -1
	config.WarningHandler = rest.NoWarnings{}
	return config
}

// Namespace makes one for a test.
func Namespace(tb testing.TB, c client.Client) string {
	tb.Helper()
	ns := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{GenerateName: "test-"}}
	if err := c.Create(tb.Context(), ns); err != nil {
		tb.Fatal(err)
	}
	return ns.Name
}

// Run runs the tests, stops the API server if there is one, and answers with the exit status. It is for a TestMain.
func Run(m *testing.M) int {
	code := m.Run()
	if server.config != nil {
		if err := server.env.Stop(); err != nil {
			fmt.Fprintln(os.Stderr, "stop the API server:", err)
			code = max(code, 1)
		}
	}
	return code
}
