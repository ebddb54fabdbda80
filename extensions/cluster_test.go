package extensions_test

import (
	"cmp"
	"fmt"
	"io"
	"net"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/chart/registry"
	"zaentrum.io/zae/internal/operator"
	controller "zaentrum.io/zae/internal/operator/template"
	"zaentrum.io/zae/internal/telemetry"
	"zaentrum.io/zae/internal/template"
	"zaentrum.io/zae/internal/test/clustertest"
	"zaentrum.io/zae/internal/test/tier"
	"zaentrum.io/zae/internal/test/wait"
)

// cluster is the package's API server with the template controller, which runs under its shipped RBAC. Tests that use
// it share the namespace home, so they must not be parallel.
type cluster struct {
	testing.TB
	admin      client.Client
	config     *rest.Config
	kubeconfig string
}

func newCluster(tb testing.TB) *cluster {
	tb.Helper()
	tier.Slow(tb)
	c := &cluster{TB: tb, config: clustertest.Config(tb), kubeconfig: filepath.Join(tb.TempDir(), "kubeconfig")}
	scheme := operator.Scheme()
	check(tb, templatesv1.AddToScheme(scheme))
	check(tb, apiextensionsv1.AddToScheme(scheme))
	var err error
	c.admin, err = client.New(c.config, client.Options{Scheme: scheme})
	check(tb, err)
	check(tb, clientcmd.WriteToFile(clientcmdapi.Config{
		Clusters:       map[string]*clientcmdapi.Cluster{"test": {Server: c.config.Host, CertificateAuthorityData: c.config.CAData}},
		AuthInfos:      map[string]*clientcmdapi.AuthInfo{"test": {ClientCertificateData: c.config.CertData, ClientKeyData: c.config.KeyData}},
		Contexts:       map[string]*clientcmdapi.Context{"test": {Cluster: "test", AuthInfo: "test", Namespace: home}},
		CurrentContext: "test",
	}, c.kubeconfig))
	c.apply("{apiVersion: v1, kind: Namespace, metadata: {name: " + home + "}}")
	c.apply(readFile(tb, "../deploy/templates.yaml"))
	c.startController()
	return c
}

func (c *cluster) startController() {
	config, renderer := rest.CopyConfig(c.config), newRenderer(c)
	config.Impersonate.UserName = "system:serviceaccount:" + home + ":" + controller.Name
	listener, err := new(net.ListenConfig).Listen(c.Context(), "tcp", "127.0.0.1:0")
	check(c, err)
	done := make(chan error, 1)
	go func() {
		done <- controller.Run(c.Context(), controller.Options{
			Config: config, MetricsAddr: "0", ProbeAddr: "0", SkipNameValidation: true, Log: telemetry.NewLog(io.Discard, false),
			Namespace: home, Renderer: renderer, MaxRetryDelay: time.Second,
			Telemetry: telemetry.NewTemplates(func() registry.Stats { return registry.Stats{} }, renderer.Workers.Stats),
			Webhook:   listener, WebhookURL: &url.URL{Scheme: "https", Host: listener.Addr().String()},
		})
	}()
	c.Cleanup(func() { check(c, <-done) })
}

// apply applies YAML documents as an admin with kubectl. Unknown fields are errors.
func (c *cluster) apply(text string) {
	c.Helper()
	objects, err := template.DecodeFile("test", []byte(text))
	check(c, err)
	for _, o := range objects {
		u := o.Unstructured()
		u.SetNamespace(cmp.Or(u.GetNamespace(), home))
		check(c, c.admin.Apply(c.Context(), client.ApplyConfigurationFromUnstructured(u), client.FieldOwner("kubectl"), client.ForceOwnership))
	}
}

// contains returns an error unless got, when printed, contains want.
func contains(got any, want string) error {
	if !strings.Contains(fmt.Sprint(got), want) {
		return fmt.Errorf("got %v, want %s", got, want)
	}
	return nil
}

// await waits until an instance's "phase: message" contains want. Pass "not found" to wait for its deletion.
func (c *cluster) await(name, want string) {
	c.Helper()
	wait.For(c, func() error {
		var instance templatesv1.TemplateInstance
		if err := c.admin.Get(c.Context(), client.ObjectKey{Namespace: home, Name: name}, &instance); err != nil {
			return contains(err, want)
		}
		return contains(fmt.Sprintf("%s: %s", instance.Status.Phase, instance.Status.Message), want)
	})
}

// helm runs the helm command against the cluster.
func (c *cluster) helm(args ...string) {
	c.Helper()
	tier.Uncached()
	helm := program(c, cmp.Or(os.Getenv("ZAE_HELM"), "helm"))
	if out, err := exec.CommandContext(c.Context(), helm, append(args, "--kubeconfig", c.kubeconfig)...).CombinedOutput(); err != nil {
		c.Fatalf("helm %v: %v\n%s", args, err, out)
	}
}
