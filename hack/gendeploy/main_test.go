package main

import (
	"os"
	"strings"
	"testing"
)

func TestManifests_AreCurrent(t *testing.T) {
	for _, m := range manifests {
		want, err := m.render("latest")
		if err != nil || !strings.Contains(want, "\nkind: ") {
			t.Fatalf("%s renders no objects: %v", m.name, err)
		}
		if got, _ := os.ReadFile("../../deploy/" + m.name); string(got) != want {
			t.Errorf("deploy/%s is out of date: run make generate", m.name)
		}
		if strings.Contains(want, "name: portal-api") != (m.name == "portal-service.yaml") {
			t.Errorf("%s: only portal-service.yaml may have the Service portal-api, which can be the platform's", m.name)
		}
	}
}

// The operator may skip its wait for old pods only if the proxy is certain to be zae's, and connects to pods.
func TestChart_DirectProxy(t *testing.T) {
	for values, want := range map[string]struct{ api, operator bool }{
		"":                            {api: true, operator: true},
		"api: {directProxy: false}":   {},
		"api: {logs: false}":          {},
		"api: {enabled: false}":       {},
		"api: {portalService: false}": {api: true},
		"compat: platform":            {api: true},
	} {
		for name, expected := range map[string]map[string]bool{
			"api.yaml":      {"- --direct-proxy\n": want.api, "resources: [services]": want.api},
			"operator.yaml": {"- --direct-proxy=$(POD_NAMESPACE)\n": want.operator},
		} {
			rendered, err := plainManifest{name: name, values: values}.render("latest")
			if err != nil {
				t.Fatal(err)
			}
			for text, present := range expected {
				if strings.Contains(rendered, text) != present {
					t.Errorf("with the values %q, %s contains %q: %t, want %t", values, name, text, !present, present)
				}
			}
		}
	}
}
