package service

import (
	"fmt"
	"testing"

	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/values"
)

func TestMeilisearchValues_KeepOrUpgradeTheEngine(t *testing.T) {
	var deployed tree
	for _, step := range []struct{ version, running, want string }{
		{"", "", "<nil> <nil>"},
		{"1.48.3", "1.48.3", "v1.48.3 <nil>"},
		{"1.49.0", "1.48.3", "v1.49.0 map[MEILI_EXPERIMENTAL_DUMPLESS_UPGRADE:true]"},
		{"1.49.0", "1.49.0", "v1.49.0 map[MEILI_EXPERIMENTAL_DUMPLESS_UPGRADE:true]"},
		{"1.51.0", "1.49.0", "v1.51.0 map[MEILI_UPGRADE_DB:true]"},
		{"", "1.51.0", "v1.51.0 map[MEILI_UPGRADE_DB:true]"},
	} {
		deployed = meilisearchValues(input{Version: step.version, running: step.running, deployed: deployed}, "")
		if got := fmt.Sprintf("%v %v", values.Lookup(deployed, "image.tag"), deployed["environment"]); got != step.want {
			t.Errorf("version %q while %q runs: got %s, want %s", step.version, step.running, got, step.want)
		}
	}
}

func TestChatUIValues_EnableAuthenticationOnlyForANewMongoDB(t *testing.T) {
	fresh := input{authSecret: "chat-auth"}
	for name, test := range map[string]struct {
		deployed, overrides tree
		want                any
	}{
		"new release":           {want: true},
		"release with password": {deployed: chatUIValues(fresh, ""), want: true},
		"earlier release":       {deployed: tree{"replicaCount": 1}},
		"the user's MongoDB":    {overrides: tree{"mongodb": tree{"enabled": false}}},
	} {
		in := fresh
		in.deployed, in.overrides = test.deployed, test.overrides
		got := chatUIValues(in, "")
		if values.Lookup(got, "mongodb.auth.enabled") != test.want || values.Lookup(got, "mongodb.networkPolicy.allowExternal") != false {
			t.Errorf("%s: got %v, want auth.enabled %v and no external access", name, got["mongodb"], test.want)
		}
	}
}

func TestChatUIValues_RecreatePodsOfANewRelease(t *testing.T) {
	for want, deployed := range map[string]tree{"Recreate Recreate 120": nil, "<nil> <nil> <nil>": {"replicaCount": 1}} {
		v := chatUIValues(input{deployed: deployed}, "")
		got := fmt.Sprintf("%v %v %v", values.Lookup(v, "updateStrategy.type"), values.Lookup(v, "mongodb.updateStrategy.type"), values.Lookup(v, "livenessProbe.initialDelaySeconds"))
		if got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestReleaseValues_RestrictOnlyNewPods(t *testing.T) {
	for _, d := range []driver{meilisearchDriver, chatUIDriver} {
		fresh := d.spec(input{}, "")
		for name, deployed := range map[string]tree{"new": nil, "upgraded": fresh, "earlier": {"replicaCount": 1}} {
			got := d.spec(input{deployed: deployed}, "")
			if restricted := values.Lookup(got, "podSecurityContext.seccompProfile") != nil && got["securityContext"] != nil; restricted == (name == "earlier") {
				t.Errorf("%s release of %s: got %v", name, d.chart, got)
			}
		}
	}
}

func TestClickHouseSpec_SetsMemoryOnlyWhereNeeded(t *testing.T) {
	for want, in := range map[string]input{
		"2Gi true":    {operator: "0.0.7"},
		"2Gi false":   {operator: "0.0.2"}, // its CRD has no versionProbeTemplate
		"<nil> true":  {operator: "0.0.7", deployed: tree{}, live: upstream.New("ClickHouseCluster", "earlier", nil)},
		"<nil> false": {overrides: tree{"containerTemplate": tree{"resources": tree{"requests": tree{"memory": "8Gi"}}}}},
	} {
		spec := clickHouseSpec(in, "ClickHouseCluster")
		if got := fmt.Sprint(values.Lookup(spec, "containerTemplate.resources.limits.memory"), " ", spec["versionProbeTemplate"] != nil); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestClickHouseSpec_SelectsVersion(t *testing.T) {
	live := upstream.New("ClickHouseCluster", "events", nil)
	deployed := tree{"containerTemplate": tree{"image": tree{"tag": "26.3"}}}
	for name, tc := range map[string]struct {
		in   input
		want string
	}{
		"new":                          {input{operator: "0.0.10"}, "26.8"},
		"new, unknown operator":        {input{}, "26.8"},
		"new, held operator":           {input{operator: "0.0.7"}, "26.3"},
		"existing, upgraded operator":  {input{operator: "0.0.10", live: live, deployed: deployed}, "26.3"},
		"recreated":                    {input{operator: "0.0.10", running: "26.3"}, "26.3"},
		"recreated, previously latest": {input{operator: "0.0.10", running: "latest"}, "26.8"},
	} {
		for _, kind := range []string{"ClickHouseCluster", "KeeperCluster"} {
			if got := upstream.StringAt(clickHouseSpec(tc.in, kind), "containerTemplate.image.tag"); got != tc.want {
				t.Errorf("%s: %s has the tag %q, want %q", name, kind, got, tc.want)
			}
		}
	}
}

func TestImageVersion(t *testing.T) {
	for image, want := range map[string]string{
		"mirror:5000/postgresql:18.7-system-trixie@sha256:0a": "18.7", "redis:v7.0.15": "7.0.15", "mirror:5000/redis": "", "redis@sha256:0a": "", "redis:latest": "",
	} {
		if got := upstream.ImageVersion(image); got != want {
			t.Errorf("%s: got %q, want %q", image, got, want)
		}
	}
}
