package serviceplan

import (
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
)

// ReplaceReplicaCommand returns the command that makes CloudNativePG create a replica again. It selects the role too, so
// it deletes nothing if that instance has become the primary.
func ReplaceReplicaCommand(namespace, instance string) string {
	return "kubectl delete pvc,pod -n " + namespace + " -l cnpg.io/instanceName=" + instance + ",cnpg.io/instanceRole=replica"
}

// StalledReplica returns the name of the replica that keeps a service from being ready, or "".
func StalledReplica(status *servicesv1.ServiceStatus) string {
	ready := meta.FindStatusCondition(status.Conditions, servicesv1.ConditionDatastoreReady)
	if ready == nil || ready.Reason != servicesv1.ReasonReplicaNotStreaming {
		return ""
	}
	if status.Datastore == nil || status.Datastore.DisconnectedReplica == nil {
		return ""
	}
	return status.Datastore.DisconnectedReplica.Name
}

// VolumesToKeep returns the PVCs of former primaries that may have writes which the current primary lacks.
func VolumesToKeep(status *servicesv1.ServiceStatus) (names []string) {
	if status.Datastore == nil || status.Datastore.Replication == nil {
		return nil
	}
	for _, former := range status.Datastore.Replication.FormerPrimaries {
		if former.Overdue {
			names = append(names, former.Name)
		}
	}
	return names
}

// DescribeStalePromotion explains the result of VolumesToKeep.
func DescribeStalePromotion(volumes []string) string {
	return "a replica that was not known to stream became the primary, so writes may be missing; " +
		"keep PVC " + strings.Join(volumes, " and ") + ", which may have their only copy"
}

// warnAboutScaleDown covers the instances that CloudNativePG removes, whose PVCs it deletes too.
func (p *planner) warnAboutScaleDown(current, desired *servicesv1.Service) {
	if managed(desired).Instances >= managed(current).Instances {
		return
	}
	for _, volume := range VolumesToKeep(&current.Status) {
		p.risk("scaling down can delete PVC %s, which may have the only copy of some writes", volume)
	}
}
