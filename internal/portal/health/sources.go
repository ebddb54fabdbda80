package health

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/certmanager"
	"zaentrum.io/zae/internal/kube/lenient"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/health/problem"
	"zaentrum.io/zae/internal/service/pruned"
)

// sources watches the Kubernetes objects that problems are computed from, other than addons.
type sources struct {
	cluster      *cluster.Client
	pods         *source[*corev1.Pod]
	services     []*source[*servicesv1.Service]
	capabilities *source[*servicesv1.Capability]
	templates    *source[*templatesv1.TemplateInstance]
	certificates *source[*unstructured.Unstructured] // nil unless zae requests certificates
	leases       map[client.ObjectKey]*source[*coordinationv1.Lease]
	all          []watcher
}

func newSources(c *cluster.Client, config Config) *sources {
	s := &sources{cluster: c, leases: map[client.ObjectKey]*source[*coordinationv1.Lease]{}}
	ofKind := func(kind schema.GroupVersionKind) *cache.ListWatch {
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
		return lenient.ListWatch(c.API, c.Namespace, list)
	}

	noServices := config.ServicesNamespace == ""
	s.pods = newSource("pods", lenient.ListWatch(c.API, c.Namespace, &corev1.PodList{}, client.HasLabels{v1alpha1.LabelAddon}), true, reducePod)
	s.capabilities = newSource("capabilities", lenient.ListWatch(c.API, "", &servicesv1.CapabilityList{}), noServices, whole[*servicesv1.Capability])
	s.templates = newSource("template instances", lenient.ListWatch(c.API, c.Namespace, &templatesv1.TemplateInstanceList{}), !config.Templates, reduceTemplate)
	s.all = []watcher{s.pods, s.capabilities, s.templates}
	for _, kind := range servicesv1.Kinds() {
		services := newSource(kind.GVR().Resource, ofKind(kind.GVK()), noServices, reduceService)
		s.services, s.all = append(s.services, services), append(s.all, services)
	}

	if config.Certificates {
		kind := schema.GroupVersionKind{Group: "cert-manager.io", Version: "v1", Kind: "Certificate"}
		s.certificates = newSource("certificates", ofKind(kind), false, whole[*unstructured.Unstructured])
		s.all = append(s.all, s.certificates)
	}

	s.addLease(c.Namespace, problem.Operator)
	if !noServices {
		s.addLease(config.ServicesNamespace, problem.ServicesController)
	}
	if config.Templates {
		s.addLease(c.Namespace, problem.TemplatesController)
	}
	return s
}

func named(name string) client.ListOption { return client.MatchingFields{"metadata.name": name} }

func (s *sources) addLease(namespace, name string) {
	lease := newSource(name, lenient.ListWatch(s.cluster.API, namespace, &coordinationv1.LeaseList{}, named(name)), false, whole[*coordinationv1.Lease])
	s.leases[client.ObjectKey{Namespace: namespace, Name: name}] = lease
	s.all = append(s.all, lease)
}

// fill adds the objects to in.
func (s *sources) fill(ctx context.Context, in *problem.Input) {
	in.Pods, in.PodsHidden = readInto(ctx, in, problem.Pods, s.pods), s.pods.notInstalled.Load()
	in.Capabilities = readInto(ctx, in, problem.Capabilities, s.capabilities)
	in.Templates = readInto(ctx, in, problem.Templates, s.templates)
	s.fillServices(ctx, in)
	if s.certificates != nil {
		in.Renewals = renewals(readInto(ctx, in, problem.Certificates, s.certificates))
	}
	for key := range s.leases {
		lease, err := s.lease(ctx, key)
		// The addon operator may be the platform's, or run in another namespace.
		if err == nil && lease == nil && key.Name != problem.Operator {
			err = fmt.Errorf("its Lease does not exist in namespace %s: it has never run, or has leader election disabled", key.Namespace)
		}
		if err != nil {
			in.Unread[problem.Source(key.Name)] = err.Error()
		}
		in.Controllers = append(in.Controllers, problem.Controller{Name: key.Name, Lease: lease})
	}
}

// fillComponentPods reads the pods that can explain a component's fault. They only add a detail, so errors are ignored.
func (s *sources) fillComponentPods(ctx context.Context, in *problem.Input) {
	if in.PodsHidden {
		return
	}
	for _, name := range in.ComponentsToRead() {
		var pods corev1.PodList
		err := s.cluster.API.List(ctx, &pods, client.InNamespace(in.Namespace), client.MatchingLabels{problem.LabelComponent: name})
		if err == nil {
			in.ComponentPods = append(in.ComponentPods, pods.Items...)
		}
	}
}

func (s *sources) fillServices(ctx context.Context, in *problem.Input) {
	for _, kind := range s.services {
		in.Services = append(in.Services, readInto(ctx, in, problem.Services, kind)...)
	}
	for _, ref := range in.MissingServices() {
		record, err := pruned.Get(ctx, s.cluster.API, in.Namespace, ref)
		if err != nil {
			in.Unread[problem.Services] = explain(err, "get ConfigMap "+pruned.Name(ref)).Error()
		} else if record != nil {
			in.PrunedServices = append(in.PrunedServices, record)
		}
	}
}

func readInto[T any](ctx context.Context, in *problem.Input, name problem.Source, from *source[T]) []T {
	objects, err := from.read(ctx)
	if err != nil {
		in.Unread[name] = err.Error()
	}
	return objects
}

// lease returns nil if the Lease does not exist. Without the watch it uses get, which the Roles of earlier releases allow.
func (s *sources) lease(ctx context.Context, key client.ObjectKey) (*coordinationv1.Lease, error) {
	if watch := s.leases[key]; watch.Current() {
		return watch.Get(key.Namespace, key.Name), nil
	}
	lease := &coordinationv1.Lease{}
	switch err := s.cluster.API.Get(ctx, key, lease); {
	case apierrors.IsNotFound(err):
		return nil, nil
	case err != nil:
		return nil, explain(err, "get Lease "+key.Name)
	}
	return lease, nil
}

// renewals returns when each of zae's certificates is due. One that was never issued has been due since its creation.
func renewals(certificates []*unstructured.Unstructured) map[string]time.Time {
	due := map[string]time.Time{}
	for _, certificate := range certificates {
		if host, ours := strings.CutPrefix(certificate.GetName(), certmanager.SecretPrefix); ours {
			text, _, _ := unstructured.NestedString(certificate.Object, "status", "renewalTime")
			renewal, _ := time.Parse(time.RFC3339, text)
			due[host] = cmp.Or(renewal, certificate.GetCreationTimestamp().Time)
		}
	}
	return due
}

func whole[T any](object any) T { return object.(T) }

func reduceMeta(m metav1.ObjectMeta) metav1.ObjectMeta {
	return metav1.ObjectMeta{
		Namespace:         m.Namespace,
		Name:              m.Name,
		ResourceVersion:   m.ResourceVersion,
		CreationTimestamp: m.CreationTimestamp,
		DeletionTimestamp: m.DeletionTimestamp,
	}
}

// reducePod keeps the addon's label and the containers that have restarted, including init containers.
func reducePod(object any) *corev1.Pod {
	pod := object.(*corev1.Pod)
	reduced := &corev1.Pod{ObjectMeta: reduceMeta(pod.ObjectMeta)}
	reduced.Labels = map[string]string{v1alpha1.LabelAddon: pod.Labels[v1alpha1.LabelAddon]}
	for _, c := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		if c.RestartCount > 0 {
			reduced.Status.ContainerStatuses = append(reduced.Status.ContainerStatuses, c)
		}
	}
	return reduced
}

func reduceService(object any) *servicesv1.Service {
	u, raw := object.(*unstructured.Unstructured)
	if !raw {
		return whole[*servicesv1.Service](object)
	}
	service, err := servicesv1.FromUnstructured(u)
	if err != nil { // an error would keep the other services out of the cache
		service = &servicesv1.Service{Kind: servicesv1.Kind(u.GetKind())}
		service.Namespace, service.Name, service.ResourceVersion = u.GetNamespace(), u.GetName(), u.GetResourceVersion()
		service.Status = servicesv1.ServiceStatus{Phase: servicesv1.PhaseBlocked, Message: "cannot decode the resource"}
	}
	service.ObjectMeta = reduceMeta(service.ObjectMeta)
	return service
}

// reduceTemplate drops the parameters, outputs and plan, which can be large.
func reduceTemplate(object any) *templatesv1.TemplateInstance {
	instance := object.(*templatesv1.TemplateInstance)
	status := instance.Status
	status.Outputs, status.Plan, status.Kinds, status.Failures = nil, nil, nil, nil
	return &templatesv1.TemplateInstance{ObjectMeta: reduceMeta(instance.ObjectMeta), Status: status}
}
