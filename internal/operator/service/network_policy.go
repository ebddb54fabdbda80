package service

import (
	"context"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/datacopy"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// A service's NetworkPolicy admits the bound addons, its own instances, zae's backup, restore and copy Jobs, and the
// namespaces of its operator and of the services controller. If a gateway uses it, the namespace's gateways are admitted
// too, and likewise zae's API server.
//
// The cluster must enforce NetworkPolicies, and may refuse a new pod's connections for about a second. zae deletes the
// policy when it hands the datastore over.

var restrictableKinds = []string{serviceplan.KindCluster, serviceplan.KindRedis, serviceplan.KindRedisReplication}

func (p *pass) policyOf(datastore servicesv1.ObjectReference) servicesv1.ObjectReference {
	return servicesv1.ObjectReference{Kind: serviceplan.KindNetworkPolicy, Name: "zaentrum-" + p.Service.Kind.Alias() + "-" + datastore.Name}
}

// syncPolicies carries out managed.consumersOnly, also for a datastore that a migration has yet to replace.
func (p *pass) syncPolicies(ctx context.Context) error {
	for _, o := range serviceplan.Owned(p.Service) {
		if !slices.Contains(restrictableKinds, o.Kind) {
			continue
		}
		if err := p.syncPolicy(ctx, o); err != nil {
			return err
		}
	}
	return nil
}

func (p *pass) syncPolicy(ctx context.Context, o servicesv1.ObjectReference) error {
	if m := p.Service.Spec.Managed; m == nil || !m.ConsumersOnly {
		return p.detach(ctx, p.policyOf(o))
	}
	live, err := p.activeObject(ctx, o)
	if err != nil {
		return err
	}
	if live == nil {
		return nil
	}
	namespaces, err := p.controllerNamespaces(ctx)
	if err != nil {
		return err
	}
	consumers := p.consumers.names()
	for _, adopter := range p.consumers.adopters {
		consumers = append(consumers, adopter.Status.UsedBy...)
	}
	spec, err := runtime.DefaultUnstructuredConverter.ToUnstructured(policySpec(p.driver.pods(o.Name), consumers, namespaces))
	if err != nil {
		return err
	}
	_, err = p.attach(ctx, live, p.policyOf(o), spec)
	return err
}

// controllerNamespaces returns the namespaces of this controller and of the datastore's operator. The labels of an
// adopted operator's pods are not known.
func (p *pass) controllerNamespaces(ctx context.Context) ([]string, error) {
	id := serviceplan.Capability(p.Service.Kind)
	operator, err := p.installer.Status(ctx, id)
	if err != nil {
		return nil, err
	}
	descriptor, _ := p.catalog.Get(id)
	namespace := descriptor.Release.Namespace
	if operator.Controller != nil {
		namespace = operator.Controller.Namespace
	}
	return sets.List(sets.New(namespace, p.LeaderElectionNamespace).Delete("")), nil
}

func policySpec(instances labels.Set, consumers, namespaces []string) *networkingv1.NetworkPolicySpec {
	type requirements = []metav1.LabelSelectorRequirement
	// A chart chooses the labels of its pods, except for LabelAddon. All other selectors therefore exclude addons.
	notAddon := metav1.LabelSelectorRequirement{Key: v1alpha1.LabelAddon, Operator: metav1.LabelSelectorOpDoesNotExist}
	labeled := func(key string) networkingv1.NetworkPolicyPeer {
		exists := metav1.LabelSelectorRequirement{Key: key, Operator: metav1.LabelSelectorOpExists}
		return networkingv1.NetworkPolicyPeer{PodSelector: &metav1.LabelSelector{MatchExpressions: requirements{exists, notAddon}}}
	}
	own := metav1.LabelSelector{MatchLabels: instances, MatchExpressions: requirements{notAddon}}
	peers := []networkingv1.NetworkPolicyPeer{{PodSelector: &own}, labeled(v1alpha1.LabelBackupTask), labeled(datacopy.LabelCopy)}

	for _, namespace := range namespaces {
		peers = append(peers, networkingv1.NetworkPolicyPeer{
			NamespaceSelector: &metav1.LabelSelector{MatchLabels: labels.Set{corev1.LabelMetadataName: namespace}},
			PodSelector:       &metav1.LabelSelector{MatchExpressions: requirements{notAddon}},
		})
	}

	for _, consumer := range sets.List(sets.New(consumers...)) {
		if name, ok := strings.CutPrefix(consumer, addonPrefix); ok {
			peers = append(peers, networkingv1.NetworkPolicyPeer{PodSelector: metav1.SetAsLabelSelector(labels.Set{v1alpha1.LabelAddon: name})})
		} else if consumer == serviceplan.APIServer {
			named := metav1.LabelSelectorRequirement{Key: labelName, Operator: metav1.LabelSelectorOpIn, Values: []string{apiServerName, apiBackupName}}
			peers = append(peers, networkingv1.NetworkPolicyPeer{PodSelector: &metav1.LabelSelector{MatchExpressions: requirements{named, notAddon}}})
		} else if ref, _ := servicesv1.ParseRef(consumer); ref.Kind == servicesv1.KindGateway {
			peers = append(peers, labeled(labelGateway))
		}
	}

	return &networkingv1.NetworkPolicySpec{
		PodSelector: own,
		PolicyTypes: []networkingv1.PolicyType{networkingv1.PolicyTypeIngress},
		Ingress:     []networkingv1.NetworkPolicyIngressRule{{From: peers}},
	}
}
