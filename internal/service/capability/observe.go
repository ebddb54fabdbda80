package capability

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apiextensions-apiserver/pkg/apihelpers"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	appsv1client "k8s.io/client-go/kubernetes/typed/apps/v1"
	"k8s.io/client-go/metadata"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/tools/pager"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/helmrelease"
)

// Scan detects every capability in the catalog. It only reads, and does not need zae in the cluster. A failed read
// returns an error with the code Forbidden or Cluster; it is never reported as Absent.
func Scan(ctx context.Context, config *rest.Config, catalog *Catalog, marks helmrelease.Marks) ([]Status, error) {
	predictions, err := Predict(ctx, config, catalog, marks, UpgradeNone)
	var statuses []Status
	for _, p := range predictions {
		statuses = append(statuses, p.Status)
	}
	return statuses, err
}

func detectionFailed(what string, err error) error {
	code := fault.Cluster
	if apierrors.IsForbidden(err) {
		code = fault.Forbidden
	}
	return fault.New(code, "cannot detect %s: %v", what, err).WithCause(err)
}

// cluster holds uncached clients.
type cluster struct {
	kube     client.Client
	apps     rest.Interface
	metadata metadata.Interface
	helm     *helmrelease.Client
}

func newCluster(config *rest.Config, marks helmrelease.Marks) (*cluster, error) {
	config = rest.CopyConfig(config)
	config.QPS = cmp.Or(config.QPS, -1) // rely on the server's priority and fairness
	scheme := runtime.NewScheme()
	if err := errors.Join(clientgoscheme.AddToScheme(scheme), apiextensionsv1.AddToScheme(scheme)); err != nil {
		return nil, err
	}
	kube, err := client.New(config, client.Options{Scheme: scheme})
	if err != nil {
		return nil, err
	}
	metadataClient, err := metadata.NewForConfig(config)
	if err != nil {
		return nil, err
	}
	protobuf := rest.CopyConfig(config)
	protobuf.ContentType = runtime.ContentTypeProtobuf
	apps, err := appsv1client.NewForConfig(protobuf)
	if err != nil {
		return nil, err
	}
	return &cluster{kube, apps.RESTClient(), metadataClient, helmrelease.New(config, kube, marks)}, nil
}

func resourceOf(workloadKind string) string { return strings.ToLower(workloadKind) + "s" }

func (c *cluster) listWatch(workloadKind string) *cache.ListWatch {
	return cache.NewListWatchFromClient(c.apps, resourceOf(workloadKind), metav1.NamespaceAll, fields.Everything())
}

// eachItem pages through a list without holding all of it in memory.
func eachItem(ctx context.Context, list pager.ListPageFunc, visit func(metav1.Object)) error {
	pages := pager.New(list)
	pages.PageBufferSize = 0
	return pages.EachListItem(ctx, metav1.ListOptions{}, func(item runtime.Object) error {
		object, err := meta.Accessor(item)
		if err == nil {
			visit(object)
		}
		return err
	})
}

// findControllers searches all workloads in the cluster and returns the controllers by capability ID.
func (c *cluster) findControllers(ctx context.Context, descriptors ...Descriptor) (map[string][]helmrelease.ObjectRef, error) {
	found := map[string][]helmrelease.ObjectRef{}
	for _, kind := range workloadKinds {
		err := eachItem(ctx, c.listWatch(kind).ListWithContext, func(object metav1.Object) {
			w := newLiveWorkload(object)
			for _, id := range identifyAll(descriptors, w) {
				found[id] = append(found[id], w.ObjectRef)
			}
		})
		if err != nil {
			return nil, err
		}
	}
	return found, nil
}

// identifyAll returns the IDs of the capabilities that w is a controller of.
func identifyAll(descriptors []Descriptor, w *liveWorkload) (ids []string) {
	for i := range descriptors {
		if descriptors[i].identify(w) != "" {
			ids = append(ids, descriptors[i].ID)
		}
	}
	return ids
}

// observe reads the release, the CRDs and the workloads that may be controllers. previous and known are optional.
func (c *cluster) observe(ctx context.Context, d *Descriptor, candidates []helmrelease.ObjectRef, previous *helmrelease.Record, known knownCRDs) (*observation, error) {
	record, err := c.helm.Get(ctx, d.Release, previous)
	if err != nil {
		return nil, err
	}
	if record != nil {
		candidates = slices.Concat(candidates, record.Workloads)
	}
	o := &observation{record: record}
	if o.workloads, err = c.readWorkloads(ctx, candidates); err != nil {
		return nil, err
	}
	if o.crds, err = c.readCRDs(ctx, d, known); err != nil {
		return nil, err
	}
	if len(o.workloads) > 0 {
		o.webhookProblem, err = c.probeWebhooks(ctx, d.Readiness.Webhooks)
	}
	return o, err
}

func (c *cluster) readWorkloads(ctx context.Context, refs []helmrelease.ObjectRef) ([]*liveWorkload, error) {
	slices.SortFunc(refs, func(a, b helmrelease.ObjectRef) int { return cmp.Compare(a.String(), b.String()) })
	var workloads []*liveWorkload
	for _, ref := range slices.Compact(refs) {
		item, err := c.apps.Get().Namespace(ref.Namespace).Resource(resourceOf(ref.Kind)).Name(ref.Name).Do(ctx).Get()
		if apierrors.IsNotFound(err) {
			continue
		}
		if err != nil {
			return nil, fmt.Errorf("read %s: %w", ref, err)
		}
		object, err := meta.Accessor(item)
		if err != nil {
			return nil, err
		}
		w := newLiveWorkload(object)
		if w.waitsForPods() {
			if cause := c.diagnosePods(ctx, w); cause != "" {
				w.problem += " (" + cause + ")"
			}
		}
		workloads = append(workloads, w)
	}
	return workloads, nil
}

// knownCRDs holds, by name, the CRDs that need not be read. An entry is nil if the CRD does not exist.
type knownCRDs map[string]*liveCRD

func (c *cluster) readCRDs(ctx context.Context, d *Descriptor, known knownCRDs) ([]liveCRD, error) {
	var crds []liveCRD
	claimed := map[types.NamespacedName]bool{d.Release: false}
	for _, name := range d.CRDs {
		var err error
		crd, ok := known[name]
		if !ok {
			if crd, err = c.readCRD(ctx, d, name); err != nil {
				return nil, fmt.Errorf("read CRD %s: %w", name, err)
			}
		}
		if crd == nil {
			continue
		}
		if _, checked := claimed[crd.release]; !checked && crd.release.Name != "" {
			if claimed[crd.release], err = c.helm.Exists(ctx, crd.release); err != nil {
				return nil, err
			}
		}
		crd.claimed = claimed[crd.release]
		crds = append(crds, *crd)
	}
	return crds, nil
}

// readCRD returns nil if the CRD does not exist. It reads only the metadata of one that is not required, because schemas
// are large.
func (c *cluster) readCRD(ctx context.Context, d *Descriptor, name string) (*liveCRD, error) {
	var object client.Object = crdMetadata(name)
	full := &apiextensionsv1.CustomResourceDefinition{}
	if slices.Contains(d.CRDsRequired, name) {
		object = full
	}
	if err := c.kube.Get(ctx, client.ObjectKey{Name: name}, object); err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	return &liveCRD{
		name:            name,
		resourceVersion: object.GetResourceVersion(),
		terminating:     object.GetDeletionTimestamp() != nil,
		release:         helmrelease.ReleaseOf(object),
		established: apihelpers.IsCRDConditionTrue(full, apiextensionsv1.Established) &&
			apihelpers.IsCRDConditionTrue(full, apiextensionsv1.NamesAccepted),
		lacks: d.Readiness.missingFrom(full),
	}, nil
}

func crdMetadata(name string) *metav1.PartialObjectMetadata {
	crd := &metav1.PartialObjectMetadata{Name: name}
	crd.SetGroupVersionKind(apiextensionsv1.SchemeGroupVersion.WithKind(kindCRD))
	return crd
}
