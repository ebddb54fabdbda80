package problem

import (
	"slices"
	"strings"
	"testing"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

func TestChecks_FailWhileTheDatabaseIsReadOnly(t *testing.T) {
	i := healthy()
	i.Unread[Database] = "the API server cannot read its database"
	i.DatabaseReadOnly = true
	checks := Checks(&i.Input, Find(&i.Input))
	failed := func(c apitype.PartCheck) bool {
		return c.State == apitype.CheckFailed && strings.Contains(c.Note, "read-only")
	}
	if !slices.ContainsFunc(checks, failed) {
		t.Errorf("no check fails: %+v", checks)
	}
}

func TestServiceNotReady_NamesTheCommandThatReplacesAReplica(t *testing.T) {
	i := healthy()
	i.Namespace = "apps"
	i.service.Datastore = &servicesv1.Datastore{DisconnectedReplica: &servicesv1.DisconnectedReplica{Name: "main-2"}}
	i.wantGroups(t) // it may still connect
	setFalse(&i.service.Conditions, servicesv1.ConditionDatastoreReady, servicesv1.ReasonReplicaNotStreaming, 0)
	const want = "kubectl delete pvc,pod -n apps -l cnpg.io/instanceName=main-2,cnpg.io/instanceRole=replica"
	if got := i.wantGroups(t, "service-not-ready/postgres/main")[0]; got.Next.Command != want || got.Outage {
		t.Errorf("got %+v, want no outage, and the command %s", got, want)
	}
}
