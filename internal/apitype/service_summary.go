package apitype

import (
	"cmp"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// ServiceSummary describes a service for people. Its wording may change.
type ServiceSummary struct {
	// The phase, or Degraded or Unavailable instead of Progressing if the service has stopped working.
	State string `json:"state"`
	// The product and, if known, its version, such as PostgreSQL 18.1.
	Engine string `json:"engine"`
	// The version with the security fixes that the engine lacks. Set only while the service is Ready.
	PatchedVersion string `json:"patchedVersion,omitempty"`
	// The size of each instance's volume.
	Size string `json:"size,omitempty"`
	// The datastore, and who manages it.
	Server string `json:"server,omitempty"`
	// What deleting the service does to its data.
	Deletion string `json:"deletion,omitempty"`
	// The objects that an unfinished migration will delete.
	ToBeDeleted []string `json:"toBeDeleted,omitempty"`
	// The latest backup of a bound addon that includes the service's data.
	AddonBackup *ServiceAddonBackup `json:"addonBackup,omitempty"`
	// Set if no controller acts on the service, so that its status may be out of date.
	ControllerProblem string `json:"controllerProblem,omitempty"`
}

// ServiceAddonBackup is a backup of an addon that includes a service's data.
type ServiceAddonBackup struct {
	Addon string      `json:"addon"`
	Time  metav1.Time `json:"time"`
}

var engines = map[servicesv1.Kind]string{
	servicesv1.KindPostgres:    "PostgreSQL",
	servicesv1.KindClickHouse:  "ClickHouse",
	servicesv1.KindRedis:       "Redis",
	servicesv1.KindMeilisearch: "Meilisearch",
	servicesv1.KindGateway:     "LiteLLM",
	servicesv1.KindChatUI:      "LibreChat",
}

// Summarize returns the server's summary or, without one, the part that follows from the spec and the status.
func (s Service) Summarize() *ServiceSummary {
	if s.Summary != nil {
		return s.Summary
	}
	summary := &ServiceSummary{State: serviceState(s.Status), Engine: s.Kind}
	kind, err := servicesv1.ParseKind(s.Kind)
	if err != nil {
		return summary
	}
	service := &servicesv1.Service{Kind: kind, Spec: s.Spec, Status: s.Status}
	service.Name = s.Name
	service.Generation = s.Generation
	datastore := cmp.Or(s.Status.Datastore, &servicesv1.Datastore{})
	summary.Engine = strings.TrimSpace(engines[kind] + " " + datastore.Version)
	summary.Size = serviceplan.RequestedSize(service)
	if datastore.Storage != nil {
		summary.Size = serviceplan.SizeText(datastore.Storage.Size)
	}
	summary.Server = serviceplan.DescribeServer(service)
	summary.Deletion = serviceplan.DescribeDeletion(service)
	for _, o := range serviceplan.Orphans(service) {
		if !serviceplan.HandsOver(service, o) {
			summary.ToBeDeleted = append(summary.ToBeDeleted, o.String())
		}
	}
	return summary
}

func serviceState(status servicesv1.ServiceStatus) string {
	phase := cmp.Or(status.Phase, servicesv1.PhaseProgressing)
	for _, failure := range []string{servicesv1.ConditionUnavailable, servicesv1.ConditionDegraded} {
		if phase == servicesv1.PhaseProgressing && meta.IsStatusConditionTrue(status.Conditions, failure) {
			return failure
		}
	}
	return string(phase)
}
