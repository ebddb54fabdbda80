package addon_test

import (
	"errors"
	"net/url"
	"regexp"
	"strings"
	"testing"

	authorizationv1 "k8s.io/api/authorization/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/test/clustertest"
	"zaentrum.io/zae/internal/test/tier"
	"zaentrum.io/zae/internal/test/wait"
)

// bind binds the fixture's Role to the service account in namespace, and waits until that takes effect.
func (h *fixture) bind(namespace string) {
	h.Helper()
	binding := inFile[rbacv1.RoleBinding](h.T, "operator.yaml", "RoleBinding")[0]
	binding.Namespace, binding.Subjects[0].Namespace = h.namespace, namespace
	h.must(h.Create(h.Context(), &binding))
	h.account = namespace
	h.waitRBAC(nil)
}

func (h *fixture) installExample() {
	h.Helper()
	h.create(h.example(), v1alpha1.PhaseInstalling)
}

func TestRBAC_RecoversWhenGranted(t *testing.T) {
	t.Parallel()
	c := newRBACSuite(t, clustertest.Config(t))
	role := inFile[rbacv1.Role](t, "operator.yaml", "Role")[0]
	for _, permission := range []granted{{"watch", "jobs.batch"}, {"patch", "secrets"}} {
		t.Run(permission.String(), func(t *testing.T) {
			t.Parallel()
			h := c.newFixture(t)
			config := c.serviceAccount(h)
			h.bind(h.namespace)
			h.grant(withoutOwner(role.Rules, permission))
			l := c.operate(h, config, false, operator.Options{Namespaces: []string{h.namespace}})
			h.must(h.Create(t.Context(), h.example()))
			wait.For(h, func() error {
				if !strings.Contains(h.rbacCondition("example"), permission.String()) {
					return errors.New("the addon does not report the missing permission")
				}
				return nil
			})
			h.grant(role.Rules)
			h.must(wait.Within(beforeDenialExpires, func() error {
				if output, ready := l.ready(); !ready {
					return errors.New(output)
				}
				return nil
			}))
			h.change("example", func(a *v1alpha1.ZaentrumAddon) { metav1.SetMetaDataAnnotation(&a.ObjectMeta, "example.org/again", "1") })
			h.waitPhase("example", v1alpha1.PhaseInstalling)
			if !strings.Contains(h.log.String(), "RBAC permission granted") {
				t.Error("the granted permission was not logged")
			}
		})
	}
}

// With streaming lists the cache needs no list permission, but its absence is still reported.
func TestRBAC_StreamingNeedsNoList(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := newRBACSuite(t, clustertest.Config(t))
	h := c.newFixture(t)
	config := c.serviceAccount(h)
	h.bind(h.namespace)
	permission := granted{"list", "configmaps"}
	h.grant(withoutOwner(inFile[rbacv1.Role](t, "operator.yaml", "Role")[0].Rules, permission))
	l := c.operate(h, config, false, operator.Options{Namespaces: []string{h.namespace}})
	h.installExample()
	wait.For(h, func() error { // access reviews run in the background
		if !h.logged(permission.String() + " in namespace " + h.namespace) {
			return errors.New("the log does not report the missing permission")
		}
		return nil
	})
	l.assertReported(permission)
}

func TestRBAC_ListsSecretsOnlyByLabel(t *testing.T) {
	t.Parallel()
	for name, lists := range map[string]bool{"streams": false, "lists": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := newRBACSuite(t, clustertest.Config(t))
			h := c.newFixture(t)
			config := c.serviceAccount(h)
			h.bind(h.namespace)
			h.grant(inFile[rbacv1.Role](t, "operator.yaml", "Role")[0].Rules)
			foreign := h.secret("foreign", "", map[string]string{"x": "unrelated"})
			l := c.operate(h, config, lists, operator.Options{Namespaces: []string{h.namespace}})
			l.runLifecycle(granted{})
			if output, ready := l.ready(); !ready {
				t.Error(output)
			}
			seen := 0
			requests, denied := l.requests.all()
			if denied {
				t.Error("something was denied")
			}
			for _, requested := range requests {
				method, target, _ := strings.Cut(requested, " ")
				u, err := url.Parse(target)
				h.must(err)
				if strings.HasSuffix(u.Path, "/"+foreign.Name) {
					t.Errorf("%s %s: the Secret is not referenced", method, u.Path)
				}
				if method != "GET" || !strings.HasSuffix(u.Path, "/secrets") {
					continue
				}
				seen++
				if selector := u.Query().Get("labelSelector"); selector != v1alpha1.LabelAddon && !strings.HasPrefix(selector, v1alpha1.LabelAddon+"=") {
					t.Errorf("%s: has the selector %q", u, selector)
				}
			}
			if seen < 2 { // the cache's watch and the finalizer's list
				t.Errorf("%d lists and watches of Secrets were seen", seen)
			}
		})
	}
}

// Each namespace has its own Lease, and a missing permission in one does not affect the others.
func TestShards_AreIndependent(t *testing.T) {
	t.Parallel()
	c := newRBACSuite(t, clustertest.Config(t))
	rules := inFile[rbacv1.Role](t, "operator.yaml", "Role")[0].Rules
	first, second, third := c.newFixture(t), c.newFixture(t), c.newFixture(t)
	config := c.serviceAccount(first)
	for _, h := range []*fixture{first, second, third} {
		h.bind(first.namespace)
		h.grant(rules)
	}
	permission := granted{"watch", "secrets"}
	third.grant(withoutOwner(rules, permission))
	l := c.operate(first, config, false, operator.Options{
		Namespaces: []string{first.namespace, second.namespace, third.namespace}, LeaderElection: true,
	})
	first.installExample()
	second.installExample()
	third.must(third.Create(t.Context(), third.example()))
	wait.For(third, func() error {
		if !strings.Contains(third.rbacCondition("example"), permission.String()+" in namespace "+third.namespace) {
			return errors.New("the addon does not report the missing permission")
		}
		return nil
	})
	output, ready := l.ready()
	if ready || strings.Contains(output, first.namespace) || strings.Contains(output, second.namespace) || !strings.Contains(output, permission.String()) {
		t.Errorf("readyz is %t: %s", ready, output)
	}
	for _, h := range []*fixture{first, second, third} {
		if !h.leads() {
			t.Errorf("no leader in %s", h.namespace)
		}
	}
	requests, _ := l.requests.all()
	for _, requested := range requests {
		if !strings.Contains(requested, "/namespaces/") && !discoveryRequest.MatchString(requested) {
			t.Errorf("%s: outside of the namespaces", requested)
		}
	}
}

// discoveryRequest matches API discovery, which needs no permission.
var discoveryRequest = regexp.MustCompile(`^GET /apis?(/[a-z0-9.]+){0,2}$`)

// This needs its own API server, because a cluster-wide operator would reconcile the other tests' addons.
func TestShards_ClusterWide(t *testing.T) {
	t.Parallel()
	tier.Slow(t)
	clustertest.Need(t)
	env, config, err := clustertest.Start(configure)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := env.Stop(); err != nil {
			t.Error(err)
		}
	})
	const file = "operator-all-namespaces.yaml"
	c := newRBACSuite(t, config)
	own, first, second := c.newFixture(t), c.newFixture(t), c.newFixture(t)
	role, clusterRole := inFile[rbacv1.Role](t, file, "Role")[0], inFile[rbacv1.ClusterRole](t, file, "ClusterRole")[0]
	binding, clusterBinding := inFile[rbacv1.RoleBinding](t, file, "RoleBinding")[0], inFile[rbacv1.ClusterRoleBinding](t, file, "ClusterRoleBinding")[0]
	role.Namespace, binding.Namespace = own.namespace, own.namespace
	clusterBinding.Subjects[0].Namespace = own.namespace
	for _, o := range []client.Object{&role, &clusterRole, &binding, &clusterBinding} {
		own.must(own.Create(t.Context(), o))
	}
	own.account = own.namespace
	own.waitAllowed(true, attributesOf(role.Rules, own.namespace))
	own.waitAllowed(true, attributesOf(clusterRole.Rules, ""))
	l := c.operate(own, c.serviceAccount(own), false, operator.Options{LeaderElection: true, LeaderElectionNamespace: own.namespace})
	second.installExample()
	l.fixture, first.clock = first, own.clock
	l.runLifecycle(granted{})
	if _, denied := l.requests.all(); denied {
		t.Error("something was denied")
	}
	if output, ready := l.ready(); !ready {
		t.Error(output)
	}
	if !own.leads() || first.leads() || second.leads() {
		t.Errorf("Lease held in its own namespace: %t, in the watched ones: %t %t", own.leads(), first.leads(), second.leads())
	}

	// A denial is reported as cluster-wide.
	permission := granted{"patch", "deployments.apps"}
	clusterRole.Rules = withoutOwner(clusterRole.Rules, permission)
	own.must(own.Update(t.Context(), &clusterRole))
	own.waitAllowed(false, []authorizationv1.ResourceAttributes{{Verb: "patch", Group: "apps", Resource: "deployments"}})
	second.change("example", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Values = nil })
	wait.For(second, func() error {
		if !strings.Contains(second.rbacCondition("example"), permission.String()+" in all namespaces") {
			return errors.New("the addon does not report the missing permission")
		}
		return nil
	})
	if output, ready := l.ready(); ready || !strings.Contains(output, permission.String()+" in all namespaces") {
		t.Errorf("readyz is %t: %s", ready, output)
	}
}
