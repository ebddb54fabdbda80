package service

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"
)

func TestServesHost(t *testing.T) {
	var all []corev1.Service
	if err := yaml.UnmarshalStrict([]byte(`
- {metadata: {name: main-rw}, spec: {clusterIPs: [192.0.2.1]}}
- {metadata: {name: other-rw}, spec: {clusterIPs: [192.0.2.2]}}
- {metadata: {name: pooler, labels: {cnpg.io/cluster: main}}}
- {metadata: {name: alias}, spec: {externalName: main-rw.team.svc.cluster.local}}
- {metadata: {name: lb}, spec: {selector: {cnpg.io/cluster: main}}, status: {loadBalancer: {ingress: [{hostname: lb.example.org}]}}}
`), &all); err != nil {
		t.Fatal(err)
	}
	for want, hosts := range map[bool][]string{
		true:  {"main-rw", "Main-RW.team.svc.cluster.local.", "main-0.main-headless.team", "192.0.2.1", "pooler.team", "alias", "lb.example.org"},
		false: {"other-rw", "main-rw.prod.svc", "main.example.org", "db.main.example.org", "192.0.2.2"},
	} {
		for _, host := range hosts {
			if got := servesHost("main", "team", host, all); got != want {
				t.Errorf("%s: got %t", host, got)
			}
		}
	}
}
