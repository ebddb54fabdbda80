package helmrelease

import (
	"context"
	"errors"
	"io"
	"net/http"
	"slices"
	"strings"

	"helm.sh/helm/v3/pkg/action"
	"helm.sh/helm/v3/pkg/kube"
	"helm.sh/helm/v3/pkg/storage"
	"helm.sh/helm/v3/pkg/storage/driver"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/discovery/cached/memory"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/restmapper"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/fault"
)

// run runs a Helm action until it finishes or ctx is canceled. Helm cannot be canceled, so an abandoned action
// continues in the background, with all its requests failing.
func (c *Client) run(ctx context.Context, spec Spec, do func(*action.Configuration) error) error {
	config := c.restConfig(ctx, spec.Release.Namespace)
	secrets, err := c.secrets(config, spec.Release.Namespace)
	if err != nil {
		return err
	}

	getter, err := newClientGetter(config)
	if err != nil {
		return err
	}

	objects := &guardedClient{Client: kube.New(getter), release: spec.Release, spared: c.spared}
	objects.hooks = &hookMonitor{ctx: ctx, kube: c.kube, onChange: spec.OnHookProblem}
	objects.Namespace = spec.Release.Namespace
	cfg := &action.Configuration{
		RESTClientGetter: getter,
		KubeClient:       objects,
		Releases:         storage.Init(driver.NewSecrets(secrets)),
		Log:              func(string, ...any) {},
		HookOutputFunc:   func(_, _, _ string) io.Writer { return io.Discard },
	}

	cfg.Releases.MaxHistory = maxHistory
	done := make(chan error, 1)
	go func() {
		defer func() {
			if p := recover(); p != nil {
				done <- fault.Recovered(p, "Helm release %s: internal error", spec.Release)
			}
		}()
		err := do(cfg)
		done <- objects.hooks.explain(redactError(errors.Join(err, objects.deleteErr), spec))
	}()

	select {
	case err := <-done:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

type roundTripperFunc func(*http.Request) (*http.Response, error)

func (f roundTripperFunc) RoundTrip(req *http.Request) (*http.Response, error) { return f(req) }

// restConfig returns a config that binds Helm's requests to ctx and enforces Confined.
func (c *Client) restConfig(ctx context.Context, namespace string) *rest.Config {
	config := rest.CopyConfig(c.config)
	config.Wrap(func(next http.RoundTripper) http.RoundTripper {
		return roundTripperFunc(func(req *http.Request) (*http.Response, error) {
			switch {
			case ctx.Err() != nil:
				return nil, ctx.Err()
			case c.confined && !withinNamespace(req.URL.Path, namespace):
				return nil, errors.New("this release may not access other namespaces or non-workload resources such as RBAC")
			case req.Context().Done() == nil:
				req = req.WithContext(ctx)
			}
			return next.RoundTrip(req)
		})
	})
	return config
}

// resourcePath captures the API group and the rest of a resource URL. It does not match discovery URLs.
var resourcePath = lazy.Regexp(`/(?:api|apis/([^/]+))/[^/]+/(.+)`)

// confinedResources lists by API group what a confined release may access. It omits RBAC, quotas and most custom
// resources, because admission would check them against the controller's permissions instead of the user's.
var confinedResources = map[string][]string{
	"":                          {"configmaps", "persistentvolumeclaims", "secrets", "serviceaccounts", "services"},
	"apps":                      {"deployments", "statefulsets"},
	"autoscaling":               {"horizontalpodautoscalers"},
	"batch":                     {"cronjobs", "jobs"},
	"gateway.networking.k8s.io": {"httproutes"},
	"monitoring.coreos.com":     {"podmonitors", "prometheusrules", "servicemonitors"},
	"networking.k8s.io":         {"ingresses", "networkpolicies"},
	"policy":                    {"poddisruptionbudgets"},
}

func withinNamespace(path, namespace string) bool {
	match := resourcePath().FindStringSubmatch(path)
	if match == nil {
		return true
	}
	object, ok := strings.CutPrefix(match[2], "namespaces/"+namespace+"/")
	resource, _, _ := strings.Cut(object, "/")
	return ok && slices.Contains(confinedResources[match[1]], resource)
}

// clientGetter provides Helm's clients for a single action. It is not reused, so discovery data is never stale.
type clientGetter struct {
	config    *rest.Config
	discovery discovery.CachedDiscoveryInterface
	mapper    meta.RESTMapper
}

func newClientGetter(config *rest.Config) (*clientGetter, error) {
	live, err := discovery.NewDiscoveryClientForConfig(config)
	if err != nil {
		return nil, err
	}
	cached := memory.NewMemCacheClient(live)
	return &clientGetter{config, cached, restmapper.NewDeferredDiscoveryRESTMapper(cached)}, nil
}

func (g *clientGetter) ToRESTConfig() (*rest.Config, error)    { return rest.CopyConfig(g.config), nil }
func (g *clientGetter) ToRESTMapper() (meta.RESTMapper, error) { return g.mapper, nil }

func (g *clientGetter) ToDiscoveryClient() (discovery.CachedDiscoveryInterface, error) {
	return g.discovery, nil
}

func (*clientGetter) ToRawKubeConfigLoader() clientcmd.ClientConfig {
	return clientcmd.NewDefaultClientConfig(clientcmdapi.Config{}, &clientcmd.ConfigOverrides{})
}
