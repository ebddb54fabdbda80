package service

import (
	"slices"
	"strings"
	"testing"
	"time"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/service/serviceplan"
)

func TestNextReplication(t *testing.T) {
	down := func(primary string) instanceState {
		return instanceState{primary: primary, volumes: map[string]string{"a": "1", "b": "2", "c": "3"}}
	}
	alone := func(primary string) instanceState {
		s := down(primary)
		s.serving = true
		return s
	}
	unreachable := func(primary string, ready ...string) instanceState {
		s := alone(primary)
		s.running = slices.DeleteFunc([]string{"a", "b", "c"}, func(name string) bool { return name == primary })
		s.ready = ready
		return s
	}
	lists := func(primary string, streaming ...string) instanceState {
		s := unreachable(primary)
		s.ready = s.running
		s.answered = true
		s.streaming = streaming
		return s
	}
	deleted := lists("b")
	delete(deleted.volumes, "a")
	recreated := lists("b")
	recreated.volumes["a"] = "4"

	type minutes = []instanceState
	for _, tc := range []struct {
		name     string
		observed minutes
		keep     string
	}{
		{"an ordinary failover", minutes{lists("a", "b"), down("a"), down("b"), lists("b")}, ""},
		{"a failed query before it", minutes{lists("a", "b"), unreachable("a"), lists("b"), lists("b")}, ""},
		{"another replica is stale", minutes{lists("a", "b", "c"), lists("a", "b"), lists("b"), lists("b")}, ""},
		{"a replica caught up", minutes{lists("a"), lists("a", "b"), lists("b"), lists("b")}, ""},

		{"a stale replica", minutes{lists("a", "b"), lists("a"), down("a"), down("b"), lists("b")}, "a"},
		{"the second of two stale replicas", minutes{lists("a"), lists("c"), lists("c")}, "a"},
		{"an absent replica", minutes{lists("a", "b"), alone("a"), lists("b"), lists("b")}, "a"},
		{"a replica that is only ready", minutes{lists("a"), unreachable("a", "b"), lists("b"), lists("b")}, "a"},
		{"the first minute", minutes{lists("a"), lists("b")}, ""},
		{"the former primary is absent", minutes{lists("a"), alone("b"), alone("b")}, "a"},
		{"its readiness is outdated", minutes{lists("a"), unreachable("b", "a"), unreachable("b")}, "a"},
		{"the new primary is down", minutes{lists("a"), lists("b"), down("b")}, "a"},
		{"an ordinary failover follows", minutes{lists("a"), lists("b", "c"), lists("c"), lists("c")}, "a"},
		{"a stale one follows", minutes{lists("a"), lists("b"), lists("c"), lists("c")}, "a b"},
		{"it is promoted again", minutes{lists("a"), lists("b"), lists("a"), lists("a")}, "b"},

		{"it streams, and later stops", minutes{lists("a"), lists("b"), lists("b", "a"), lists("b")}, ""},
		{"it rejoins without queries", minutes{unreachable("a"), unreachable("b"), unreachable("b", "a")}, ""},
		{"its PVC is deleted", minutes{lists("a"), lists("b"), deleted}, ""},
		{"its name is reused", minutes{lists("a"), lists("b"), recreated}, ""},
	} {
		t.Run(tc.name, func(t *testing.T) {
			datastore := &servicesv1.Datastore{}
			now := time.Unix(0, 0)
			for _, state := range tc.observed {
				now = now.Add(time.Minute)
				datastore.Replication = nextReplication(datastore.Replication, state, now)
			}

			got := serviceplan.VolumesToKeep(&servicesv1.ServiceStatus{Datastore: datastore})
			if strings.Join(got, " ") != tc.keep {
				t.Errorf("volumes to keep = %q, want %q; recorded %+v", got, tc.keep, datastore.Replication)
			}
		})
	}
}
