package service_test

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/dynamic/dynamicinformer"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/test/clustertest"
)

const upstreamKinds = "Cluster KeeperCluster ClickHouseCluster Redis RedisReplication LiteLLMInstance"

// fakeOperators stands in for the upstream operators. A resource whose name starts with "slow" gets its Secret but does
// not become ready until the test calls fakeReady.
func (f *fixture) fakeOperators() {
	factory := dynamicinformer.NewDynamicSharedInformerFactory(dynamic.NewForConfigOrDie(clustertest.Config(f)), 0)
	for kind := range strings.FieldsSeq(upstreamKinds) {
		mapping, err := server.admin.RESTMapper().RESTMapping(f.object(kind, "").GroupVersionKind().GroupKind())
		f.must(err)
		handle := func(item any, added bool) {
			o := item.(*unstructured.Unstructured)
			f := &fixture{f.TB, f.cluster, o.GetNamespace()}
			var err error
			switch kind {
			case "LiteLLMInstance":
				err = f.fakeGatewayDeployment(o)
			case "KeeperCluster", "ClickHouseCluster":
				err = f.fakeClickHouseReplicas(o)
			}
			if added && err == nil {
				err = f.fakeReconcile(o)
			}
			if client.IgnoreNotFound(err) != nil {
				f.Errorf("fake operator: %v", err)
			}
		}
		_, err = factory.ForResource(mapping.Resource).Informer().AddEventHandler(toolscache.ResourceEventHandlerFuncs{
			AddFunc: func(item any) { handle(item, true) }, UpdateFunc: func(_, item any) { handle(item, false) },
		})
		f.must(err)
	}
	factory.Start(f.Context().Done())
	f.Cleanup(factory.Shutdown)
}

// gatewayLabels are the only labels that litellm-operator sets on a Deployment and its pods.
func gatewayLabels(name string) string {
	return "{app.kubernetes.io/name: litellm, app.kubernetes.io/managed-by: litellm-operator, litellm.palena.ai/instance: " + name + "}"
}

func (f *fixture) fakeGatewayDeployment(instance *unstructured.Unstructured) error {
	env, err := json.Marshal(instance.Object["spec"].(map[string]any)["extraEnvVars"])
	if err != nil {
		return err
	}
	u := f.object("Deployment/"+instance.GetName(), fmt.Sprintf(`metadata: {labels: %s}, spec: {selector: {matchLabels: %[1]s},
		template: {metadata: {labels: %[1]s}, spec: {containers: [{name: litellm, image: a, env: %s}]}}}`, gatewayLabels(instance.GetName()), env))
	return server.admin.Apply(context.Background(), client.ApplyConfigurationFromUnstructured(u), client.FieldOwner("fake"))
}

func (f *fixture) fakeCreate(ref, fields string) error {
	return client.IgnoreAlreadyExists(server.admin.Create(context.Background(), f.object(ref, fields)))
}

// fakeClickHouseReplicas creates a StatefulSet and a PVC for each replica. As with the real operator, no PVC is ever deleted.
func (f *fixture) fakeClickHouseReplicas(cluster *unstructured.Unstructured) error {
	app, shard := cluster.GetName()+"-keeper", ""
	if cluster.GetKind() == "ClickHouseCluster" {
		app, shard = cluster.GetName()+"-clickhouse", "-0"
	}
	spec := cluster.Object["spec"].(map[string]any)
	claim, err := json.Marshal(spec["dataVolumeClaimSpec"])
	replicas, _ := spec["replicas"].(int64)
	for i := range max(replicas, 1) {
		set, labels := fmt.Sprintf("%s%s-%d", app, shard, i), "metadata: {labels: {app: "+app+"}}, "
		err = cmp.Or(err, f.fakeCreate("StatefulSet/"+set, labels+workloadSpec))
		if pvc := "PersistentVolumeClaim/clickhouse-storage-volume-" + set + "-0"; spec["dataVolumeClaimSpec"] != nil {
			err = cmp.Or(err, f.fakeCreate(pvc, labels+"spec: "+string(claim)), f.fakeStatus(pvc, "phase: Bound"))
		}
	}
	return err
}

func (f *fixture) fakeReconcile(o *unstructured.Unstructured) (err error) {
	kind, name := o.GetKind(), o.GetName()
	secret := func(suffix, data string) error {
		return cmp.Or(f.fakeCreate("Secret/"+name+suffix, "stringData: {"+data+"}"),
			server.admin.Patch(context.Background(), f.object("Secret/"+name+suffix, ""), f.mergePatch("metadata: {"+ownerReference(o)+"}")))
	}
	switch kind {
	case "Redis":
		return f.fakeCreate("StatefulSet/"+name, workloadSpec)
	case "RedisReplication":
		err = f.fakeCreate("StatefulSet/"+name, strings.Replace(workloadSpec, "{", "{replicas: 2, ", 1))
	case "Cluster":
		err = f.fakeCreate("Secret/"+name+"-app", "stringData: {username: app, password: "+canary+"}")
	case "ClickHouseCluster":
		err = secret("-clickhouse", "keeper-identity: "+canary+rand.Text())
	case "LiteLLMInstance":
		err = secret("-master-key", "master-key: sk-"+canary)
	}
	if err != nil || strings.HasPrefix(name, "slow") {
		return err
	}
	return f.fakeReady(kind + "/" + name)
}

func (f *fixture) fakeReady(ref string) error {
	if strings.HasPrefix(ref, "LiteLLMInstance/") {
		return f.fakeStatus(ref, "ready: true")
	}
	if name, ok := strings.CutPrefix(ref, "RedisReplication/"); ok {
		return f.fakeStatus(ref, "masterNode: "+name+"-0")
	}
	if strings.HasPrefix(ref, "ClickHouseCluster/") {
		return f.fakeStatus(ref, "conditions: ["+condition("Ready", "True")+", "+condition("SchemaInSync", "True")+"]")
	}
	return f.fakeStatus(ref, "conditions: ["+condition("Ready", "True")+"]")
}

func condition(name, status string) string {
	return fmt.Sprintf(`{type: %s, status: %q, reason: Fake, message: "", lastTransitionTime: "2026-01-01T00:00:00Z"}`, name, status)
}

func (f *fixture) fakeStatus(ref, fields string) error {
	return server.admin.Status().Patch(context.Background(), f.object(ref, ""), f.mergePatch("status: {"+fields+"}"))
}

type roundTripper func(*http.Request) (*http.Response, error)

func (f roundTripper) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

func (c *cluster) fakeDenials(next http.RoundTripper) http.RoundTripper {
	return roundTripper(func(r *http.Request) (*http.Response, error) {
		if _, ok := c.denied.Load(r.Method + " " + r.URL.Path); ok {
			return &http.Response{StatusCode: http.StatusForbidden, Header: http.Header{}, Body: http.NoBody, Request: r}, nil
		}
		return next.RoundTrip(r)
	})
}

// deny makes a request of the controller fail until allow is called.
func (f *fixture) deny(method, path string) (allow func()) {
	f.denied.Store(method+" "+path, true)
	return func() { f.denied.Delete(method + " " + path) }
}

func (f *fixture) clusterPath(name string) string {
	return "/apis/postgresql.cnpg.io/v1/namespaces/" + f.namespace + "/clusters/" + name
}
