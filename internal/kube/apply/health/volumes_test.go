package health_test

import (
	"testing"
	"time"

	"zaentrum.io/zae/internal/kube/apply/applytest"
	"zaentrum.io/zae/internal/kube/apply/health"
)

const volumeSources = `{apiVersion: v1, kind: ConfigMap, metadata: {name: c}, data: {text: ""}, binaryData: {binary: ""}}
---
{apiVersion: v1, kind: Secret, metadata: {name: s}, data: {key: c4n4ry}}
`

// mounting is the part of a workload's spec in which an init container mounts the volume v.
func mounting(volume string) string {
	return "template: {spec: {initContainers: [{volumeMounts: [{name: v}]}], volumes: [{" + volume + "}]}}"
}

func TestAssess_Mounts(t *testing.T) {
	const waits = "0 of 1 pods available"
	creating := pods{podAged(t, "d-1", 5, waitingStatus("ContainerCreating", ""))}
	slow := pods{podAged(t, "d-1", 120, waitingStatus("ContainerCreating", ""))}
	live := func(volume string) string { return deployment("d", mounting(volume), rolling) + volumeSources }
	badKey := live("name: v, configMap: {name: c, items: [{key: text}, {key: txet}]}")
	for name, tc := range map[string]rolloutCase{
		"a ConfigMap's key":   {badKey, creating, health.Degraded, "FailedMount: volume v: ConfigMap c has no key txet"},
		"pods are not cached": {badKey, nil, health.Degraded, "FailedMount: volume v: ConfigMap c has no key txet"},
		"already mounted":     {badKey, pods{podAged(t, "d-1", 5, readiness("False", 5))}, health.Installing, waits},
		"a Secret's key":      {live("name: v, secret: {secretName: s, items: [{key: a}]}"), creating, health.Degraded, "FailedMount: volume v: Secret s has no key a"},
		"a projected key": {
			live("name: v, projected: {sources: [{configMap: {name: c}}, {secret: {name: s, items: [{key: a}]}}]}"), creating,
			health.Degraded, "FailedMount: volume v: Secret s has no key a",
		},
		"empty and binary keys": {live("name: v, configMap: {name: c, items: [{key: text}, {key: binary}]}"), creating, health.Installing, waits},
		"optional":              {live("name: v, configMap: {name: c, optional: true, items: [{key: a}]}"), creating, health.Installing, waits},
		"not mounted":           {live("name: unused, configMap: {name: c, items: [{key: a}]}"), creating, health.Installing, waits},
		"the platform's Secret": {live("name: v, secret: {secretName: tls, items: [{key: a}]}"), creating, health.Installing, waits},
		"after two minutes": {
			live("name: v, secret: {secretName: tls}"), slow, health.Installing,
			"ContainerCreating: the pod is still waiting for its volumes, network or image: check Secret tls and see the pod's events",
		},
	} {
		t.Run(name, func(t *testing.T) { tc.check(t, health.Recorded{}) })
	}
}

func TestAssess_JobWhosePodNeverStarts(t *testing.T) {
	const (
		slow         = "ContainerCreating: the pod is still waiting for its volumes, network or image: see the pod's events"
		initializing = "initContainerStatuses: [{name: i, state: {running: {}}}]\ncontainerStatuses: [{name: w, state: {waiting: {reason: PodInitializing}}}]"
	)
	creating := waitingStatus("ContainerCreating", "")
	for name, tc := range map[string]struct {
		spec, status string
		age          int
		state        health.State
		reason       string
		recheck      time.Duration
	}{
		"a missing key":         {mounting("name: v, secret: {secretName: s, items: [{key: a}]}"), creating, 1, health.Degraded, "FailedMount: volume v: Secret s has no key a", 0},
		"a new pod":             {"", creating, 60, health.Ready, "", time.Minute},
		"after two minutes":     {"", creating, 120, health.Ready, slow, 8 * time.Minute},
		"after ten minutes":     {"", creating, 600, health.Degraded, slow, 0},
		"a slow init container": {"", initializing, 600, health.Ready, "", 0},
	} {
		live := applytest.Parse(t, job("j", tc.spec, "active: 1, startTime: "+ago(tc.age))+volumeSources)
		h := health.Assess(live, pods{health.SlimPod(podOf(t, "Job", "j", "startTime: "+ago(tc.age)+"\n"+tc.status))}, health.Recorded{}, now)
		if h.State != tc.state || h.Jobs[0].Reason != tc.reason || max(h.RecheckAt.Sub(now), 0) != tc.recheck {
			t.Errorf("%s: got state %v, reason %q, recheck at %v", name, h.State, h.Jobs[0].Reason, h.RecheckAt)
		}
	}
}
