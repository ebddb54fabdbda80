package hosts

import (
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"zaentrum.io/zae/internal/kube/informer"
)

// Watch calls enqueue when the settings or an object that follows from them changes. It does not use the manager's cache,
// because cert-manager's kinds may not exist yet.
func (c *Controller) Watch(mgr manager.Manager, b *builder.Builder, enqueue handler.EventHandler) error {
	cluster, err := dynamic.NewForConfigAndClient(mgr.GetConfig(), mgr.GetHTTPClient())
	if err != nil {
		return err
	}
	for name, fields := range map[string]string{
		"configmaps":                   "metadata.name=" + c.Settings.Name,
		"ingresses.networking.k8s.io":  "",
		"issuers.cert-manager.io":      "",
		"certificates.cert-manager.io": "",
	} {
		objects := cluster.Resource(schema.ParseGroupResource(name).WithVersion("v1")).Namespace(c.Settings.Namespace)
		cache := informer.New(informer.Select(objects, "", fields), informer.Options[client.Object]{Name: name})
		b.WatchesRawSource(&source.Informer{Informer: cache, Handler: enqueue})
		if err := mgr.Add(cache); err != nil {
			return err
		}
	}
	return nil
}
