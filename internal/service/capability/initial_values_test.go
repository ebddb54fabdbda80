package capability

import (
	"fmt"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"

	"zaentrum.io/zae/internal/kube/helmrelease"
)

func TestInitialValues_ApplyOnlyToNewReleases(t *testing.T) {
	catalog, err := parseCatalog([]byte("capabilities: [{id: cloudnative-pg, values: {tolerations: null, config: null}}]"))
	if err != nil {
		t.Fatal(err)
	}
	for id, want := range map[string]string{
		CertManager:   "map[crds:map[enabled:true] global:map[leaderElection:map[namespace:cert-manager]]]",
		CloudNativePG: "map[containerSecurityContext:map[runAsGroup:<nil> runAsUser:<nil>]]",
	} {
		d, _ := catalog.Get(id)
		installed := d.valuesFor(nil)
		if fmt.Sprint(installed) != want {
			t.Errorf("a new %s gets %v, want %s", id, installed, want)
		}
		for _, deployed := range []map[string]any{installed, d.Values} {
			var record helmrelease.Record
			record.Values = deployed
			if got := d.valuesFor(&record); helmrelease.Checksum(got) != helmrelease.Checksum(deployed) {
				t.Errorf("%s is reconfigured from %v to %v", id, deployed, got)
			}
		}
	}
}

func TestTolerations_YieldToTheUser(t *testing.T) {
	for override, wantDefault := range map[string]bool{
		"timeout: 1m":                                 true,
		"values: {tolerations: [{key: mine}]}":        false,
		"initialValues: {tolerations: [{key: mine}]}": false,
	} {
		catalog, err := parseCatalog([]byte("capabilities: [{id: cloudnative-pg, " + override + "}]"))
		if err != nil {
			t.Fatal(err)
		}
		d, _ := catalog.Get(CloudNativePG)
		for _, record := range []*helmrelease.Record{nil, {}} {
			got := fmt.Sprint(d.valuesFor(record)["tolerations"])
			if strings.Contains(got, "node.kubernetes.io/unreachable") != wantDefault {
				t.Errorf("with %s, the tolerations are %s", override, got)
			}
		}
	}
}

func TestWorkload_QuotesRefusedPod(t *testing.T) {
	var d appsv1.Deployment
	d.Status.Conditions = []appsv1.DeploymentCondition{{Type: appsv1.DeploymentReplicaFailure, Status: "True", Message: "user 10001 is forbidden"}}
	if got, want := newLiveWorkload(&d).problem, "0 of 1 pods available: user 10001 is forbidden"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
