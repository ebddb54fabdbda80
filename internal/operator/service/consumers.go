package service

import (
	"context"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// consumers are the users of a service.
type consumers struct {
	addons     []v1alpha1.ZaentrumAddon
	dependents []*servicesv1.Service // refer to the service
	adopters   []*servicesv1.Service // adopt one of its objects
	apiServer  apiServerUse
}

const addonPrefix = serviceplan.AddonPrefix

func (c consumers) names() []string {
	names := sets.New[string]()
	for _, a := range c.addons {
		names.Insert(addonPrefix + a.Name)
	}
	for _, s := range slices.Concat(c.dependents, c.adopters) {
		names.Insert(s.Ref().String())
	}
	if c.apiServer.isConsumer() {
		names.Insert(serviceplan.APIServer)
	}
	return sets.List(names)
}

// uses returns the services, objects and capabilities that an addon, a service or a request consumes.
func uses(o client.Object) (keys []key) {
	switch o := o.(type) {
	case *v1alpha1.ZaentrumAddon:
		for _, b := range servicesv1.Bindings(o) {
			keys = append(keys, scope.ServiceKey(o.Namespace, b.Service))
		}
		if o.Undecodable() {
			keys = append(keys, undecodableKey(o.Namespace))
		}
	case *servicesv1.CapabilityRequest:
		for _, id := range o.Spec.Capabilities {
			keys = append(keys, scope.CapabilityKey(id))
		}
	case *unstructured.Unstructured:
		s, err := servicesv1.FromUnstructured(o)
		if err != nil {
			return nil
		}
		return serviceUses(s)
	}
	return keys
}

func serviceUses(s *servicesv1.Service) (keys []key) {
	for _, ref := range s.References() {
		keys = append(keys, scope.ServiceKey(s.Namespace, ref))
	}
	for deployed := range serviceplan.Applied(s).References {
		ref, err := servicesv1.ParseRef(deployed)
		if err != nil {
			continue
		}
		keys = append(keys, scope.ServiceKey(s.Namespace, ref))
	}
	if s.Mode() == servicesv1.ModeAdopt {
		target := serviceplan.Primary(s)
		keys = append(keys, key{Kind: target.Kind, Namespace: s.Namespace, Name: target.Name})
	}
	for _, id := range serviceplan.UsedCapabilities(s) {
		keys = append(keys, scope.CapabilityKey(id))
	}
	return keys
}

// undecodableKey returns the index key for a namespace's undecodable addons, whose bindings are unknown.
func undecodableKey(namespace string) key {
	return key{Kind: "Undecodable", Namespace: namespace, Name: ""}
}

// findAddons finds the bound addons among those that match any filter.
func (p *pass) findAddons(ctx context.Context, from client.Reader, filters []client.ListOption) error {
	p.Tracker.Track(p.Key, undecodableKey(p.Service.Namespace).Consumers())
	p.consumers.addons = nil
	seen := sets.New[string]()
	for _, filter := range filters {
		var list v1alpha1.ZaentrumAddonList
		if err := from.List(ctx, &list, filter); err != nil {
			return err
		}
		for _, a := range list.Items {
			if serviceplan.IsBound(&a, p.Service) && !seen.Has(a.Name) {
				seen.Insert(a.Name)
				p.consumers.addons = append(p.consumers.addons, a)
			}
		}
	}
	return nil
}

// findDrainingAddons keeps an addon that is no longer bound as a consumer until its old pods have exited.
func (p *pass) findDrainingAddons(ctx context.Context, from client.Reader) error {
	bound := p.consumers.names()
	for _, consumer := range p.Service.Status.UsedBy {
		name, isAddon := strings.CutPrefix(consumer, addonPrefix)
		if !isAddon || slices.Contains(bound, consumer) {
			continue
		}
		var addon v1alpha1.ZaentrumAddon
		if err := from.Get(ctx, client.ObjectKey{Namespace: p.Service.Namespace, Name: name}, &addon); apierrors.IsNotFound(err) {
			continue
		} else if err != nil {
			return err
		}
		rollout, err := p.AddonRollout(ctx, &addon)
		if err != nil {
			return err
		}
		outdated := func(checksum string) bool { return !slices.Contains(rollout.Deployments, checksum) }
		if slices.ContainsFunc(rollout.Pods, outdated) {
			p.consumers.addons = append(p.consumers.addons, addon)
			p.RequeueWithin(scope.RolloutPoll)
		}
	}
	return nil
}

func (p *pass) findConsumers(ctx context.Context) error {
	p.Tracker.Track(p.Key, p.Key.Consumers())
	from := client.Reader(p.shard.Cache)
	filter := scope.Using(p.Key)
	addonFilters := []client.ListOption{filter, scope.Using(undecodableKey(p.Service.Namespace))}
	if p.Service.DeletionTimestamp != nil || len(serviceplan.Orphans(p.Service)) > 0 { // do not rely on the cache before deleting data
		from = p.Live
		filter = client.InNamespace(p.Service.Namespace)
		addonFilters = []client.ListOption{filter}
	}
	if err := p.findAddons(ctx, from, addonFilters); err != nil {
		return err
	}

	if err := p.findDrainingAddons(ctx, from); err != nil {
		return err
	}

	if kind := p.driver.referencedBy; kind != "" {
		all, err := scope.ListServices(ctx, from, kind, filter)
		if err != nil {
			return err
		}
		p.consumers.dependents = slices.DeleteFunc(all, func(s *servicesv1.Service) bool { return !slices.Contains(serviceUses(s), p.Key) })
	}

	for _, o := range slices.Concat(serviceplan.Desired(p.Service), serviceplan.Orphans(p.Service)) {
		k := p.KeyOf(o.Kind, o.Name)
		p.Tracker.Track(p.Key, k.Consumers())
		all, err := scope.ListServices(ctx, p.shard.Cache, p.Service.Kind, scope.Using(k))
		if err != nil {
			return err
		}
		others := slices.DeleteFunc(all, func(s *servicesv1.Service) bool { return s.Name == p.Service.Name })
		p.consumers.adopters = append(p.consumers.adopters, others...)
	}

	apiServer, err := p.findAPIServer(ctx)
	if err != nil {
		return err
	}
	p.consumers.apiServer = apiServer
	return nil
}
