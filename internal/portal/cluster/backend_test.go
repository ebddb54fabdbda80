package cluster

import (
	"maps"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"
)

func TestBackend_Pick(t *testing.T) {
	const (
		named = "ports: [{port: 80, protocol: TCP, targetPort: web}]"
		older = `
metadata: {name: b, labels: {app: notes}}
spec: {containers: [{ports: [{name: web, protocol: TCP, containerPort: 3000}]}]}
status: {podIPs: [{ip: 192.0.2.1}, {ip: "2001:db8::1"}], conditions: [{type: Ready, status: "True", lastTransitionTime: "2026-01-01T00:00:00Z"}]}`
		newer = `
metadata: {name: a, labels: {app: notes}}
spec: {initContainers: [{ports: [{name: web, protocol: TCP, containerPort: 4000}]}]}
status: {podIPs: [{ip: 192.0.2.2}], conditions: [{type: Ready, status: "True", lastTransitionTime: "2026-01-02T00:00:00Z"}]}`
	)
	edit := func(from, to string) []string { return []string{strings.Replace(older, from, to, 1)} }
	for name, tc := range map[string]struct {
		service string
		pods    []string
		want    string // all picked addresses; without any, the Service is used
	}{
		"a named port resolves per pod": {named, []string{older, newer}, "192.0.2.1:3000 192.0.2.2:4000"},
		"a numeric port":                {"ports: [{port: 80, protocol: TCP, targetPort: 8080}]", []string{older}, "192.0.2.1:8080"},
		"the Service lacks the port":    {"ports: [{port: 81, protocol: TCP, targetPort: web}]", []string{older}, ""},
		"the port is UDP":               {"ports: [{port: 80, protocol: UDP, targetPort: 8080}]", []string{older}, ""},
		"the pod lacks the named port":  {named, edit("name: web", "name: other"), ""},
		"a headless Service":            {named + "\nclusterIP: None", []string{older}, "192.0.2.1:80"},
		"IPv6":                          {named + "\nipFamilies: [IPv6, IPv4]", []string{older, newer}, "[2001:db8::1]:3000"},
		"ClientIP affinity":             {named + "\nsessionAffinity: ClientIP", []string{newer, older}, "192.0.2.1:3000"},
		"another label":                 {named, edit("app: notes", "app: worker"), ""},
		"an unready pod":                {named, edit(`"True"`, `"False"`), ""},
		"a terminating pod":             {named, edit("name: b", `name: b, deletionTimestamp: "2026-01-03T00:00:00Z"`), ""},
		"a mesh's sidecar":              {named, edit("name: b", "name: b, annotations: {sidecar.istio.io/status: x}"), ""},
		"Istio's ambient mesh":          {named, edit("name: b", "name: b, annotations: {ambient.istio.io/redirection: enabled}"), ""},
		"outside the ambient mesh":      {named, edit("name: b", "name: b, annotations: {ambient.istio.io/redirection: disabled}"), "192.0.2.1:3000"},
		"a reserved address":            {named, edit("192.0.2.1", "240.0.0.1"), ""},
		"the node's network":            {named, edit("spec: {", "spec: {hostNetwork: true, "), ""},
	} {
		t.Run(name, func(t *testing.T) {
			service := &corev1.Service{}
			if err := yaml.UnmarshalStrict([]byte("selector: {app: notes}\n"+tc.service), &service.Spec); err != nil {
				t.Fatal(err)
			}
			var pods []*corev1.Pod
			for _, text := range tc.pods {
				pod := &corev1.Pod{}
				if err := yaml.UnmarshalStrict([]byte(text), pod); err != nil {
					t.Fatal(err)
				}
				pods = append(pods, reducePod(reducePod(pod))) // an informer may transform an object twice
			}

			b := newBackend(service, pods)
			picked := map[string]bool{}
			for range 100 {
				if address, ok := b.pick(b.filter(serves), 80); ok {
					picked[address.String()] = true
				}
			}
			if got := strings.Join(slices.Sorted(maps.Keys(picked)), " "); got != tc.want {
				t.Errorf("picked %q, want %q", got, tc.want)
			}
		})
	}
}
