package template

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templates "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/fault"
)

// clusterFlags select a cluster and namespace as kubectl does.
type clusterFlags struct {
	cmdutil.KubeFlags
	namespace string
}

func (f *clusterFlags) register(flags *pflag.FlagSet) {
	f.Register(flags)
	flags.StringVarP(&f.namespace, "namespace", "n", "", "template `NAMESPACE` (default: from the kubeconfig context)")
}

// command returns a zae template command line that reaches the same cluster.
func (f *clusterFlags) command(args ...string) string {
	if f.Kubeconfig != "" {
		args = append(args, "--kubeconfig", f.Kubeconfig)
	}
	if f.Context != "" {
		args = append(args, "--context", f.Context)
	}
	return "zae template " + strings.Join(cmdutil.Names(args, ui.ShellQuote), " ")
}

// cluster is a connection with the caller's credentials.
type cluster struct {
	clusterFlags // with the namespace resolved
	config       *rest.Config
	client       client.Client
	namespaceSet bool // by --namespace
}

func (f *clusterFlags) connect(a *cmdutil.App) (*cluster, error) {
	config, namespace, err := f.Load(a)
	if err != nil {
		return nil, err
	}
	c := &cluster{clusterFlags: clusterFlags{f.KubeFlags, cmp.Or(f.namespace, namespace)}, config: config, namespaceSet: f.namespace != ""}
	if c.client, err = newClient(config); err != nil {
		return nil, fault.New(fault.Usage, "cannot load the kubeconfig: %s", err).WithCause(err)
	}
	return c, nil
}

func newClient(config *rest.Config) (client.Client, error) {
	scheme := runtime.NewScheme()
	if err := templates.AddToScheme(scheme); err != nil {
		return nil, err
	}
	return client.New(config, client.Options{Scheme: scheme})
}

// instance returns the instance that a NAME or NAMESPACE/NAME argument refers to.
func (c *cluster) instance(ctx context.Context, name string) (*templates.TemplateInstance, error) {
	if namespace, bare, ok := strings.Cut(name, "/"); ok {
		if c.namespaceSet && namespace != c.namespace {
			return nil, fault.New(fault.Usage, "%q is not in namespace %q", name, c.namespace).WithHint("omit --namespace")
		}
		c.namespace, name = namespace, bare
	}
	if len(validation.IsDNS1123Subdomain(name))+len(validation.IsDNS1123Label(c.namespace)) > 0 {
		return nil, fault.New(fault.Usage, "invalid instance name or namespace").WithHint("see: %s", c.command("list", "-A"))
	}
	instance := new(templates.TemplateInstance)
	err := c.client.Get(ctx, client.ObjectKey{Namespace: c.namespace, Name: name}, instance)
	if apierrors.IsNotFound(err) {
		return nil, fault.New(fault.NotFound, "instance %q not found in namespace %q", name, c.namespace).WithHint("%s", c.hintElsewhere(ctx, name))
	}
	return instance, clusterError(err)
}

// hintElsewhere names the other namespaces that have an instance of that name, or else any instances.
func (c *cluster) hintElsewhere(ctx context.Context, name string) string {
	var list metav1.PartialObjectMetadataList
	list.SetGroupVersionKind(templates.GroupVersion.WithKind(templates.KindTemplateInstance + "List"))
	err := c.client.List(ctx, &list)
	all, named := sets.New[string](), sets.New[string]()
	for _, item := range list.Items {
		if all.Insert(item.Namespace); item.Name == name {
			named.Insert(item.Namespace)
		}
	}
	switch namespaces := sets.List(all); {
	case len(named) == 1:
		return fmt.Sprintf("it is in namespace %s; pass -n %[1]s", sets.List(named)[0])
	case err != nil, all.Has(c.namespace):
		return "see: " + c.command("list", "-A")
	case len(namespaces) == 0:
		return "no other namespace has template instances"
	case len(namespaces) == 1:
		return fmt.Sprintf("namespace %s has template instances; see: %s", namespaces[0], c.command("list", "-n", namespaces[0]))
	default:
		return fmt.Sprintf("namespaces %s have template instances; see: %s", fault.JoinFirst(namespaces), c.command("list", "-A"))
	}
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

// InstanceNames returns the instances in the namespace that a command's flags select, or nothing on an error.
func InstanceNames(ctx context.Context, a *cmdutil.App, cmd *cobra.Command) []string {
	kube := cmdutil.KubeFlags{Kubeconfig: cmdutil.FlagValue(cmd, "kubeconfig"), Context: cmdutil.FlagValue(cmd, "context")}
	c, err := (&clusterFlags{kube, cmdutil.FlagValue(cmd, "namespace")}).connect(a)
	if err != nil {
		return nil
	}
	all, _ := c.instances(ctx, c.namespace)
	return cmdutil.Names(all, (*templates.TemplateInstance).GetName)
}

// visibleInstances lists instances cluster-wide, since children can be in other namespaces. If that is forbidden, it
// lists only those in c.namespace.
func (c *cluster) visibleInstances(ctx context.Context, a *cmdutil.App) ([]*templates.TemplateInstance, error) {
	all, err := c.instances(ctx, "")
	if apierrors.IsForbidden(err) {
		if all, err = c.instances(ctx, c.namespace); err == nil {
			a.Err.Warnf("no permission to list instances cluster-wide; only namespace %s is included", c.namespace)
		}
	}
	return all, err
}

// clusterError assigns an exit code to an error from the Kubernetes client.
func clusterError(err error) error {
	if meta.IsNoMatchError(err) {
		return fault.New(fault.Unavailable, "the cluster does not serve %s", templates.GroupVersion).WithHint("run zae install --set templates.enabled=true")
	}
	return cmdutil.KubeError(err)
}
