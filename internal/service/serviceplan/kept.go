package serviceplan

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
)

// KeepsData reports whether s is being deleted, and leaves its data for a later service of the same name.
func KeepsData(s *servicesv1.Service) bool {
	if s.DeletionTimestamp == nil || DeletedWithAddon(s) {
		return false
	}
	deletes := v1alpha1.RemovalDeletesData(s) || s.Annotations[v1alpha1.AnnotationKeepData] == "false"
	return v1alpha1.DeletionKeepsData(s) || (ReturnsKeptData(s) && !deletes)
}

// IsKept reports whether an orphan outlives its service with zae's marks. Besides data, that is whatever the consumers
// still connect to.
func IsKept(s *servicesv1.Service, o servicesv1.ObjectReference) bool {
	needed := IsData(o) || len(s.Status.UsedBy) > 0
	return needed && KeepsData(s) && !HandsOver(s, o)
}

// RemovalChoice returns what a deletion with zae does with the data of s. It does not override keep-data "true".
func RemovalChoice(s *servicesv1.Service) v1alpha1.Choice {
	if v1alpha1.AsksToKeepData(s) {
		return v1alpha1.ChoiceKeep
	}
	return v1alpha1.ChoiceDelete
}

// confirmedDeletion returns a copy of s as the controller sees it once the user has deleted it with zae.
func confirmedDeletion(s *servicesv1.Service) servicesv1.Service {
	confirmed := *s
	confirmed.ObjectMeta = *s.ObjectMeta.DeepCopy()
	confirmed.DeletionTimestamp = &metav1.Time{}

	choice := v1alpha1.RemovalChoice{UID: s.UID, Data: RemovalChoice(s)}
	metav1.SetMetaDataAnnotation(&confirmed.ObjectMeta, v1alpha1.AnnotationRemoval, choice.String())
	return confirmed
}

// Restrictable reports whether consumersOnly can apply to a datastore.
func Restrictable(o servicesv1.ObjectReference) bool {
	return o.Kind == KindCluster || o.Kind == KindRedis || o.Kind == KindRedisReplication
}

// describeHandOver mentions the NetworkPolicy, because no list shows a datastore once it is handed over.
func describeHandOver(s *servicesv1.Service, o servicesv1.ObjectReference) string {
	const detail = "kept, and no longer managed by zae"
	if managed(s).ConsumersOnly && Restrictable(o) {
		return detail + "; its NetworkPolicy stays until you delete the datastore"
	}
	return detail
}

// RestrictsAdopted reports whether the spec of s asks for consumersOnly on a datastore that it adopts.
func RestrictsAdopted(s *servicesv1.Service) bool {
	return s.Mode() == servicesv1.ModeAdopt && managed(s).ConsumersOnly && Restrictable(Primary(s))
}
