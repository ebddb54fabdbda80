package template

import (
	"cmp"
	"context"
	"errors"
	"net/url"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/pflag"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templates "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/fault"
)

// clusterFlags select a cluster and namespace as kubectl does.
type clusterFlags struct{ kubeconfig, context, namespace string }

func (f *clusterFlags) register(flags *pflag.FlagSet) {
	flags.StringVar(&f.kubeconfig, "kubeconfig", "", "kubeconfig `FILE` (default: KUBECONFIG or ~/.kube/config)")
	flags.StringVar(&f.context, "context", "", "`NAME` of the kubeconfig context (default: the current one)")
	flags.StringVarP(&f.namespace, "namespace", "n", "", "template `NAMESPACE` (default: that of the context)")
}

// command returns a zae template command line that reaches the same cluster.
func (f *clusterFlags) command(args ...string) string {
	if f.kubeconfig != "" {
		args = append(args, "--kubeconfig", f.kubeconfig)
	}
	if f.context != "" {
		args = append(args, "--context", f.context)
	}
	return "zae template " + strings.Join(cmdutil.Names(args, ui.ShellQuote), " ")
}

// cluster is a connection with the caller's credentials.
type cluster struct {
	clusterFlags // with the namespace resolved
	client       client.Client
}

func (f *clusterFlags) connect(a *cmdutil.App) (*cluster, error) {
	rules := &clientcmd.ClientConfigLoadingRules{
		ExplicitPath: f.kubeconfig,
		Precedence:   filepath.SplitList(cmp.Or(a.Env("KUBECONFIG"), clientcmd.RecommendedHomeFile)),
	}
	loader := clientcmd.NewNonInteractiveDeferredLoadingClientConfig(rules, &clientcmd.ConfigOverrides{CurrentContext: f.context})
	config, err := loader.ClientConfig()
	c := &cluster{clusterFlags: *f}
	if err == nil && c.namespace == "" {
		c.namespace, _, err = loader.Namespace()
	}
	if err == nil {
		c.client, err = newClient(config)
	}
	switch {
	case clientcmd.IsEmptyConfig(err):
		return nil, fault.New(fault.Usage, "no cluster is configured").WithHint("pass --kubeconfig or set KUBECONFIG")
	case err != nil:
		return nil, fault.New(fault.Usage, "cannot load the kubeconfig: %s", err).WithCause(err)
	}
	return c, nil
}

func newClient(config *rest.Config) (client.Client, error) {
	config.QPS, config.Timeout, config.WarningHandler = -1, time.Minute, rest.NoWarnings{}
	scheme := runtime.NewScheme()
	if err := templates.AddToScheme(scheme); err != nil {
		return nil, err
	}
	return client.New(config, client.Options{Scheme: scheme})
}

// instance returns the instance that a NAME or NAMESPACE/NAME argument refers to.
func (c *cluster) instance(ctx context.Context, name string) (*templates.TemplateInstance, error) {
	if namespace, bare, ok := strings.Cut(name, "/"); ok {
		c.namespace, name = namespace, bare
	}
	if len(validation.IsDNS1123Subdomain(name))+len(validation.IsDNS1123Label(c.namespace)) > 0 {
		return nil, fault.New(fault.Usage, "invalid instance name or namespace").WithHint("see: %s", c.command("list", "-A"))
	}
	instance := new(templates.TemplateInstance)
	err := c.client.Get(ctx, client.ObjectKey{Namespace: c.namespace, Name: name}, instance)
	if apierrors.IsNotFound(err) {
		return nil, fault.New(fault.NotFound, "instance %q not found in namespace %q", name, c.namespace).WithHint("see: %s", c.command("list", "-A"))
	}
	return instance, clusterError(err)
}

// instances lists the instances in a namespace, or in all namespaces for "".
func (c *cluster) instances(ctx context.Context, namespace string) ([]*templates.TemplateInstance, error) {
	var list templates.TemplateInstanceList
	err := c.client.List(ctx, &list, client.InNamespace(namespace))
	out := make([]*templates.TemplateInstance, len(list.Items))
	for i := range out {
		out[i] = &list.Items[i]
	}
	return out, clusterError(err)
}

// visibleInstances lists all instances, since children can be in other namespaces, or else those in c.namespace.
func (c *cluster) visibleInstances(ctx context.Context, a *cmdutil.App) ([]*templates.TemplateInstance, error) {
	all, err := c.instances(ctx, "")
	if apierrors.IsForbidden(err) {
		if all, err = c.instances(ctx, c.namespace); err == nil {
			a.Err.Printf("warning: no permission to list instances cluster-wide; only namespace %s is included\n", c.namespace)
		}
	}
	return all, err
}

// clusterError assigns an exit code to an error of the Kubernetes client.
func clusterError(err error) error {
	var unreachable *url.Error
	switch {
	case err == nil:
		return nil
	case meta.IsNoMatchError(err):
		return fault.New(fault.Unavailable, "the cluster does not serve %s", templates.GroupVersion).WithHint("install the CRDs in deploy/crds")
	case apierrors.IsUnauthorized(err):
		return fault.New(fault.Forbidden, "the cluster rejected your credentials").WithHint("check your kubeconfig: kubectl auth whoami")
	case apierrors.IsForbidden(err):
		return fault.New(fault.Forbidden, "%s", err).WithCause(err).WithHint("check your permissions: kubectl auth can-i --list")
	case errors.As(err, &unreachable):
		return fault.New(fault.Unreachable, "cannot reach the cluster: %s", unreachable.Err).WithCause(err)
	default:
		return fault.New(fault.Cluster, "%s", err).WithCause(err)
	}
}
