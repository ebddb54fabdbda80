package problem

import (
	"slices"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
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

func (i *installation) fillDisk() {
	i.DatabaseFull = fault.New(fault.Database, "full").WithHint("free space on the disk of PVC data")
}

func TestDatabaseFull_NamesThePVCAndSuspendsNoOtherFinding(t *testing.T) {
	i := healthy()
	i.fillDisk()
	got := i.wantGroups(t, "database-full/zae")[0]
	if !strings.HasPrefix(got.Next.Text, "Free space on the disk of PVC data") {
		t.Errorf("got the step %q, want the error's hint", got.Next.Text)
	}
	if i.Undecided(KindAddonUnregistered + "/notes") {
		t.Error("the problems that are read from the database cannot end")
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

func TestFind_ListsAStaleReplicaBeforeOtherWarnings(t *testing.T) {
	i := healthy()
	i.service.Datastore = &servicesv1.Datastore{DisconnectedReplica: &servicesv1.DisconnectedReplica{Name: "main-2"}}
	setFalse(&i.service.Conditions, servicesv1.ConditionDatastoreReady, servicesv1.ReasonReplicaNotStreaming, 0)
	setFalse(&i.service.Conditions, servicesv1.ConditionBackedUp, "ArchivingFailed", 0)
	i.wantGroups(t, "service-not-ready/postgres/main", "service-backup-failed/postgres/main")
}

func (i *installation) promoteStaleReplica() {
	former := servicesv1.FormerPrimary{Name: "main-1", Overdue: true}
	i.service.Datastore = &servicesv1.Datastore{
		DisconnectedReplica: &servicesv1.DisconnectedReplica{Name: former.Name},
		Replication:         &servicesv1.Replication{Primary: "main-2", FormerPrimaries: []servicesv1.FormerPrimary{former}},
	}
}

func TestWritesMissing_NamesTheVolumeToKeep(t *testing.T) {
	i := healthy()
	i.promoteStaleReplica()
	i.service.Conditions = append(i.service.Conditions, metav1.Condition{
		Type:   servicesv1.ConditionDegraded,
		Status: metav1.ConditionTrue,
		Reason: servicesv1.ReasonStaleReplicaPromoted,
	})

	got := i.wantGroups(t, "writes-missing/postgres/main service-not-ready/postgres/main")[0]
	if !strings.Contains(got.Detail, "keep PVC main-1") || got.Next.Command != "zae service status postgres/main" {
		t.Errorf("got %+v, want the PVC to keep, and no deletion", got)
	}
}
