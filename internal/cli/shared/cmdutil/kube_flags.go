package cmdutil

import (
	"cmp"
	"errors"
	"net/url"
	"path/filepath"
	"sync"
	"time"

	"github.com/go-logr/logr"
	"github.com/spf13/pflag"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	ctrllog "sigs.k8s.io/controller-runtime/pkg/log"

	"zaentrum.io/zae/internal/fault"
)

// KubeFlags select a cluster as kubectl does, for commands that access it directly with the caller's credentials
// instead of through zae's API.
type KubeFlags struct {
	Kubeconfig, Context string
	// UsesURL is set by a command for which --url has a meaning of its own. Load refuses that flag otherwise.
	UsesURL bool

	cluster, loadedContext string
}

// RefuseURL fails if --url is set, for a command that would ignore it and act on the kubeconfig's cluster.
func RefuseURL(a *App) error {
	if a.Flags.URL == "" {
		return nil
	}
	return fault.New(fault.Usage, "--url does not apply: this command uses the kubeconfig, not a zae server").
		WithHint("omit it, and select the cluster as for kubectl")
}

// Cluster names the server and the context, for plans and prompts. Call it after Load.
func (f *KubeFlags) Cluster() string { return f.cluster }

// LoadedContext returns the name of the context that Load used, if any.
func (f *KubeFlags) LoadedContext() string { return f.loadedContext }

// Register adds --kubeconfig and --context.
func (f *KubeFlags) Register(flags *pflag.FlagSet) {
	flags.StringVar(&f.Kubeconfig, "kubeconfig", "", "kubeconfig `FILE` (default: KUBECONFIG or ~/.kube/config)")
	flags.StringVar(&f.Context, "context", "", "`NAME` of the kubeconfig context (default: the current one)")
}

// discardClientLogs keeps controller-runtime from printing a stack trace, as it does if it has no logger after 30 seconds.
// The servers set their own logger, and do not use KubeFlags.
var discardClientLogs = sync.OnceFunc(func() { ctrllog.SetLogger(logr.Discard()) })

// Load returns the client configuration and the context's namespace.
func (f *KubeFlags) Load(a *App) (config *rest.Config, namespace string, err error) {
	if err := RefuseURL(a); err != nil && !f.UsesURL {
		return nil, "", err
	}

	discardClientLogs()
	rules := &clientcmd.ClientConfigLoadingRules{
		ExplicitPath: f.Kubeconfig,
		Precedence:   filepath.SplitList(cmp.Or(a.Env("KUBECONFIG"), clientcmd.RecommendedHomeFile)),
	}
	loader := clientcmd.NewNonInteractiveDeferredLoadingClientConfig(rules, &clientcmd.ConfigOverrides{CurrentContext: f.Context})
	if config, err = loader.ClientConfig(); err == nil {
		namespace, _, err = loader.Namespace()
	}
	switch {
	case clientcmd.IsEmptyConfig(err):
		return nil, "", fault.New(fault.Usage, "no cluster is configured").
			WithHint("pass --kubeconfig or set KUBECONFIG")
	case err != nil:
		return nil, "", fault.New(fault.Usage, "cannot load the kubeconfig: %s", err).WithCause(err)
	}

	f.cluster = config.Host
	if u, err := url.Parse(config.Host); err == nil && u.User != nil {
		u.User = nil
		f.cluster = u.String()
	}
	if raw, err := loader.RawConfig(); err == nil && cmp.Or(f.Context, raw.CurrentContext) != "" {
		f.loadedContext = cmp.Or(f.Context, raw.CurrentContext)
		f.cluster += " (context " + f.loadedContext + ")"
	}

	config.QPS, config.Timeout, config.WarningHandler = -1, time.Minute, rest.NoWarnings{}
	return config, namespace, nil
}

// KubeError assigns an exit code to an error from a Kubernetes client.
func KubeError(err error) error {
	var unreachable *url.Error
	switch {
	case err == nil:
		return nil
	case apierrors.IsUnauthorized(err):
		return fault.New(fault.Forbidden, "the cluster rejected your credentials").
			WithHint("check your kubeconfig: kubectl auth whoami")
	case apierrors.IsForbidden(err):
		return fault.New(fault.Forbidden, "%s", err).WithCause(err).
			WithHint("check your permissions: kubectl auth can-i --list")
	case errors.As(err, &unreachable):
		return fault.New(fault.Unreachable, "cannot reach the cluster: %s", unreachable.Err).WithCause(err)
	default:
		return fault.New(fault.Cluster, "%s", err).WithCause(err)
	}
}
