package serviceplan

import (
	"k8s.io/apimachinery/pkg/api/meta"

	services "zaentrum.io/zae/api/services/v1alpha1"
)

// ReplaceReplicaCommand returns the command that makes CloudNativePG create a replica again. It selects the role too, so
// it deletes nothing if that instance has become the primary.
func ReplaceReplicaCommand(namespace, instance string) string {
	return "kubectl delete pvc,pod -n " + namespace + " -l cnpg.io/instanceName=" + instance + ",cnpg.io/instanceRole=replica"
}

// StalledReplica returns the name of the replica that keeps a service from being ready, or "".
func StalledReplica(status *services.ServiceStatus) string {
	ready := meta.FindStatusCondition(status.Conditions, services.ConditionDatastoreReady)
	if ready == nil || ready.Reason != services.ReasonReplicaNotStreaming {
		return ""
	}
	if status.Datastore == nil || status.Datastore.DisconnectedReplica == nil {
		return ""
	}
	return status.Datastore.DisconnectedReplica.Name
}
