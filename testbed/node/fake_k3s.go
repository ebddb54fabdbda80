package node

import (
	"context"
	"encoding/json"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/yaml"
)

const (
	k3sHelmAPI = "/apis/helm.cattle.io/v1/namespaces/kube-system/"
	k3sCRD     = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
spec:
  group: helm.cattle.io
  scope: Namespaced
  names: {kind: %s, plural: %s}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]`
	// traefikDeployment has no pods. It shows the arguments of the node's Traefik to zae install.
	traefikDeployment = `apiVersion: apps/v1
kind: Deployment
metadata: {labels: {app.kubernetes.io/name: traefik}}
spec:
  replicas: 0
  selector: {matchLabels: {app: traefik}}
  template:
    metadata: {labels: {app: traefik}}
    spec: {containers: [{name: traefik, image: traefik, args: %s}]}`
)

// startFakeHelmController fakes how k3s manages Traefik: it restarts the real Traefik with the additionalArguments of its
// HelmChartConfig. It ignores all other values.
func (n *Node) startFakeHelmController(ctx context.Context, b *boot) error {
	for _, kind := range []string{"HelmChart", "HelmChartConfig"} {
		plural := strings.ToLower(kind) + "s"
		at := "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/" + plural + ".helm.cattle.io"
		if err := n.applyAt(ctx, at, fmt.Sprintf(k3sCRD, kind, plural)); err != nil {
			return err
		}
	}
	running := n.traefikArgs()
	reconcile := func(ctx context.Context) error {
		args, err := n.configuredTraefikArgs(ctx)
		if err != nil || slices.Equal(args, running) {
			return err
		}
		if err := n.runTraefik(b, args); err != nil {
			return err
		}
		running = args
		return n.applyTraefikDeployment(ctx, args)
	}
	if err := n.applyTraefikDeployment(ctx, running); err != nil {
		return err
	}
	b.background(func(ctx context.Context) {
		wait.UntilWithContext(ctx, func(ctx context.Context) { _ = reconcile(ctx) }, 2*time.Second) // invalid values leave Traefik as it is
	})
	return b.await(ctx, "the kind HelmChart", func() error {
		return n.applyAt(ctx, k3sHelmAPI+"helmcharts/traefik", "apiVersion: helm.cattle.io/v1\nkind: HelmChart")
	})
}

func (n *Node) configuredTraefikArgs(ctx context.Context) ([]string, error) {
	data, err := n.client.Discovery().RESTClient().Get().AbsPath(k3sHelmAPI + "helmchartconfigs/traefik").DoRaw(ctx)
	if apierrors.IsNotFound(err) {
		return n.traefikArgs(), nil
	}
	if err != nil {
		return nil, err
	}
	var config struct {
		Spec struct{ ValuesContent string }
	}
	if err := json.Unmarshal(data, &config); err != nil {
		return nil, err
	}
	var values struct{ AdditionalArguments []string }
	err = yaml.Unmarshal([]byte(config.Spec.ValuesContent), &values)
	return append(n.traefikArgs(), values.AdditionalArguments...), err
}

func (n *Node) applyTraefikDeployment(ctx context.Context, args []string) error {
	list, err := json.Marshal(args)
	if err != nil {
		return err
	}
	return n.applyAt(ctx, "/apis/apps/v1/namespaces/kube-system/deployments/traefik", fmt.Sprintf(traefikDeployment, list))
}

// applyAt applies an object, which takes its name from the path.
func (n *Node) applyAt(ctx context.Context, at, manifest string) error {
	var object unstructured.Unstructured
	if err := yaml.Unmarshal([]byte(manifest), &object); err != nil {
		return err
	}
	object.SetName(path.Base(at))
	body, err := object.MarshalJSON()
	if err != nil {
		return err
	}
	return n.client.Discovery().RESTClient().Patch(types.ApplyPatchType).AbsPath(at).Param("fieldManager", "testbed").Body(body).Do(ctx).Error()
}
