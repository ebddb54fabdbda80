package extension

import (
	"cmp"
	"context"
	"errors"

	"github.com/spf13/pflag"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templates "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/helmrelease"
)

// clusterFlags select a cluster and namespace as kubectl does, and the output format.
type clusterFlags struct {
	kube      cmdutil.KubeFlags
	namespace string
	output    cmdutil.Format
}

func (f *clusterFlags) register(flags *pflag.FlagSet) {
	f.kube.Register(flags)
	f.output.Register(flags)
	flags.StringVarP(&f.namespace, "namespace", "n", "", "template `NAMESPACE` (default: that of the context)")
}

// cluster is a connection with the caller's credentials.
type cluster struct {
	namespace string
	kube      client.Client
	helm      *helmrelease.Client
}

func (f *clusterFlags) connect(a *cmdutil.App) (*cluster, error) {
	config, namespace, err := f.kube.Load(a)
	if err != nil {
		return nil, err
	}
	scheme := runtime.NewScheme()
	if err := errors.Join(corev1.AddToScheme(scheme), apiextensionsv1.AddToScheme(scheme), templates.AddToScheme(scheme)); err != nil {
		return nil, err
	}
	kube, err := client.New(config, client.Options{Scheme: scheme})
	if err != nil {
		return nil, fault.New(fault.Usage, "cannot load the kubeconfig: %s", err).WithCause(err)
	}
	marks := helmrelease.DefaultMarks()
	marks.Manager = "zae" // the operator must not treat these releases as its own
	return &cluster{cmp.Or(f.namespace, namespace), kube, helmrelease.New(config, kube, marks)}, nil
}

func (c *cluster) releaseKey(e extension) client.ObjectKey {
	return client.ObjectKey{Namespace: c.namespace, Name: "zae-" + e.name}
}

// release is an extension's Helm release. If it is not installed, record is nil and stored is empty.
type release struct {
	*cluster
	extension
	key    client.ObjectKey
	record *helmrelease.Record
	stored *helmrelease.Rendered
}

// open reads a release in order to change it.
func (f *clusterFlags) open(ctx context.Context, a *cmdutil.App, name string) (*release, error) {
	e, err := find(name)
	if err != nil {
		return nil, err
	}
	c, err := f.connect(a)
	if err != nil {
		return nil, err
	}
	r := &release{cluster: c, extension: e, key: c.releaseKey(e), stored: &helmrelease.Rendered{}}
	if r.record, err = c.helm.Get(ctx, r.key, nil); err != nil || r.record == nil {
		return r, cmdutil.KubeError(err)
	}
	if !r.record.Owned() {
		return nil, fault.New(fault.NameTaken, "release %s is managed with Helm", r.key).WithHint("use helm upgrade or helm uninstall")
	}
	r.stored, err = c.helm.Stored(ctx, r.key)
	return r, cmdutil.KubeError(err)
}
