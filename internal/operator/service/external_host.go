package service

import (
	"context"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/service/connection"
)

// checkExternalHosts blocks the deletion of a datastore that any host of the external URI names.
func (p *pass) checkExternalHosts(ctx context.Context, next connection.Connection, replaced []*datastore) error {
	if p.Service.Mode() != servicesv1.ModeExternal {
		return nil
	}
	var list corev1.ServiceList
	if err := p.Live.List(ctx, &list, client.InNamespace(p.Service.Namespace)); err != nil {
		return err
	}
	for _, d := range replaced {
		if slices.ContainsFunc(next.Hosts(), func(host string) bool { return servesHost(d.Name, p.Service.Namespace, host, list.Items) }) {
			return pending.Blocked(servicesv1.ReasonDatastoreInUse, "the external URI points to %s, which would be deleted; change the URI or set deletionPolicy to Retain", d)
		}
	}
	return nil
}

// serviceSuffixes are what the operators append to a datastore's name to name its Services.
var serviceSuffixes = []string{"", "-rw", "-ro", "-r", "-any", "-master", "-replica", "-headless", "-additional", "-clickhouse-headless"}

// servesHost reports whether host is a name or address of a Service that leads to a datastore.
func servesHost(datastore, namespace, host string, all []corev1.Service) bool {
	var names []string
	for _, suffix := range serviceSuffixes {
		names = append(names, datastore+suffix)
	}
	for _, s := range all {
		labeled := s.Labels[upstream.LabelCluster] == datastore || s.Spec.Selector[upstream.LabelCluster] == datastore
		if labeled || slices.Contains(names, s.Name) || resolvesTo(s.Spec.ExternalName, namespace, names) {
			if hasAddress(&s, host) {
				return true
			}
			names = append(names, s.Name)
		}
	}
	return resolvesTo(host, namespace, names)
}

func hasAddress(s *corev1.Service, host string) bool {
	return slices.Contains(s.Spec.ClusterIPs, host) || slices.Contains(s.Spec.ExternalIPs, host) ||
		slices.ContainsFunc(s.Status.LoadBalancer.Ingress, func(in corev1.LoadBalancerIngress) bool { return in.IP == host || in.Hostname == host })
}

// resolvesTo reports whether host has the form [POD.]SERVICE[.NAMESPACE[.svc[.DOMAIN]]] for one of the named Services.
func resolvesTo(host, namespace string, names []string) bool {
	host = strings.TrimSuffix(strings.ToLower(host), ".")
	_, withoutPod, _ := strings.Cut(host, ".")
	return slices.ContainsFunc([]string{host, withoutPod}, func(candidate string) bool {
		name, domain, _ := strings.Cut(candidate, ".")
		return slices.Contains(names, name) && (domain == "" || domain == namespace || strings.HasPrefix(domain, namespace+".svc"))
	})
}
