package e2e

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"zaentrum.io/zae/testbed/internal/wait"
)

func (s *soak) changeAddons() (changes []string) {
	for i, m := range s.addons {
		if !m.exists && len(m.kept) == 0 {
			m = &modelAddon{name: s.newName("soak"), kept: map[string]bool{}, unreferenced: map[string]time.Time{}}
			s.publishVersions(m.name)
			s.addons[i] = m
		}
		changes = append(changes, s.step(m))
	}
	return changes
}

// preview must not change anything, which the next round checks.
func (s *soak) preview() {
	if m := s.addons[0]; m.exists && !m.suspended {
		s.zae(0, "addon", "upgrade", m.name, "--dry-run", "--set", "level=preview", "--set-secret", "token=env:DATABASE_URL")
		s.steps["preview"]++
	}
}

// changeService keeps up to three services, so that their operator is installed and uninstalled repeatedly.
func (s *soak) changeService() string {
	name := s.newName("db")
	if s.random.IntN(3) < len(s.services) {
		name = pickKey(s, s.services)
	}
	managed, exists := s.services[name]
	if exists && s.random.IntN(2) == 0 {
		s.kubectl("delete", "postgrescluster", name, "--wait=false")
		delete(s.services, name)
		return name + ": delete"
	}
	spec := "mode: managed, managed: {storage: 1Gi}"
	if managed {
		spec = "mode: external, external: {secretName: company-db}, skipVerify: true" // that server does not exist
	}
	s.apply(fmt.Sprintf("---\n{apiVersion: services.zaentrum.io/v1alpha1, kind: PostgresCluster, metadata: {name: %s}, spec: {%s}}", name, spec))
	s.services[name] = !managed
	return fmt.Sprintf("%s: managed=%t", name, !managed)
}

func (s *soak) waitServices() {
	s.Helper()
	names := slices.Sorted(maps.Keys(s.services))
	s.waitField("postgresclusters", ".items[*].metadata.name", strings.Join(names, " "))
	var secrets []string
	for _, name := range names {
		host, connection := "db.example.org", name+"-postgres-connection"
		if s.services[name] {
			host, secrets = name+"-rw", append(secrets, "secret/"+name+"-app")
		}
		secrets = append(secrets, "secret/"+connection)
		wait.For(s, name+" connects to "+host, func() error { return wait.Contains(s.secretValue(connection, "uri"), host) })
		s.waitField("postgrescluster/"+name, ".status.phase", "Ready")
	}
	wait.For(s, fmt.Sprint("the services' Secrets are ", secrets), func() error {
		got := slices.DeleteFunc(s.list("secret", ""), func(name string) bool { return !strings.HasPrefix(name, "secret/db-") })
		return wait.That(slices.Equal(got, secrets), "got %v", got)
	})
}

// tenant is the label and annotation of a namespace.
type tenant struct{ name, size string }

var podQuotas = map[string]string{"small": "10", "large": "50"}

// changeTenant keeps up to six namespaces. No single change triggers the mass-deletion brake.
func (s *soak) changeTenant() string {
	namespace := s.newName("team")
	if s.random.IntN(6) < len(s.tenants) {
		namespace = pickKey(s, s.tenants)
	}
	t, exists := s.tenants[namespace]
	switch choice := s.random.IntN(4); {
	case !exists || choice == 0:
		t.name = s.newName("org")
	case choice == 1:
		s.kubectl("delete", "resourcequota", "tenant", "-n", namespace, "--wait=false")
		return namespace + ": delete the quota"
	case choice == 2:
		s.kubectl("delete", "namespace", namespace, "--wait=false")
		delete(s.tenants, namespace)
		return namespace + ": delete"
	}
	t.size = pickKey(s, podQuotas)
	s.tenants[namespace] = t
	s.apply(fmt.Sprintf("---\n{apiVersion: v1, kind: Namespace, metadata: {name: %s, labels: {%s: %s}, annotations: {%s: %s}}}",
		namespace, tenantLabel, t.name, sizeAnnotation, t.size))
	return fmt.Sprint(namespace, ": ", t)
}

func (s *soak) waitTenants() {
	s.Helper()
	var quotas []string
	instances := map[string]string{"tenants": "Ready"}
	for _, t := range s.tenants {
		quotas, instances["tenant-"+t.name] = append(quotas, podQuotas[t.size]), "Ready"
	}
	slices.Sort(quotas)
	s.waitField("templateinstances", ".items[*].metadata.name", strings.Join(slices.Sorted(maps.Keys(instances)), " "))
	s.waitField("templateinstances", ".items[*].status.phase", strings.Join(slices.Collect(maps.Values(instances)), " "))
	s.waitQuotas(strings.Join(quotas, " "))
}
