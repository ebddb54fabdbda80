// Package pruned stores what a pruned service leaves behind, so that a service of the same name continues where it
// stopped. The record is a ConfigMap, because the addon operator and the API server may read neither the datastores nor
// their Helm releases. It is garbage collected with the datastore.
package pruned

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/service/serviceplan"
)

const (
	// labelRecord selects the records. Its value is the alias of the service's kind.
	labelRecord = "zaentrum.io/pruned-service"
	recordKey   = "record.json"
)

// Record describes a service at the time when it was pruned. It contains no credential.
type Record struct {
	// Service is KIND/NAME.
	Service string `json:"service"`
	// Namespace is that of the ConfigMap.
	Namespace string `json:"-"`
	// Spec omits managed.overrides.
	Spec servicesv1.ServiceSpec `json:"spec"`
	// HadOverrides is true if the service had managed.overrides.
	HadOverrides bool `json:"hadOverrides,omitempty"`
	// Status has the fields that describe the datastores and the consumers. Its applied objects are those that were kept.
	Status servicesv1.ServiceStatus `json:"status"`
	// Volumes names the PVCs of the kept Helm releases.
	Volumes []string `json:"volumes,omitempty"`
}

// Name returns the name of a service's record. No chart may use its prefix.
func Name(ref servicesv1.Ref) string {
	return v1alpha1.ReservedPrefix + "pruned." + ref.Kind.Alias() + "." + ref.Name
}

// Ref returns the kind and name of the service.
func (r Record) Ref() servicesv1.Ref {
	ref, _ := servicesv1.ParseRef(r.Service) // decode has checked it
	return ref
}

// Earlier returns the service as it was before the prune.
func (r Record) Earlier() *servicesv1.Service {
	s := &servicesv1.Service{Kind: r.Ref().Kind, Spec: *r.Spec.DeepCopy(), Status: *r.Status.DeepCopy()}
	s.Namespace = r.Namespace
	s.Name = r.Ref().Name
	return s
}

// Settings returns the spec that a request to create the service starts from. If the service was pruned while it migrated
// away from a managed datastore, they omit whatever describes the migration's target.
func (r Record) Settings() servicesv1.ServiceSpec {
	settings := serviceplan.Settings(r.Spec)
	published := serviceplan.Applied(r.Earlier()).Target
	if published.Mode != servicesv1.ModeManaged || published == serviceplan.Target(r.Earlier()) {
		return settings
	}

	settings.Mode = ""
	settings.Type = published.Type
	settings.Adopt = nil
	settings.External = nil
	settings.Managed = nil
	return settings
}

// HasDatastore reports whether zae keeps managed data, which a new service of the same name takes back.
func (r Record) HasDatastore() bool {
	return slices.ContainsFunc(serviceplan.Owned(r.Earlier()), serviceplan.IsData)
}

// Datastores returns what keeps running, as KIND/NAME.
func (r Record) Datastores() (names []string) {
	s := r.Earlier()
	for _, o := range serviceplan.Owned(s) {
		if serviceplan.PrimaryOf(s, o).Is(o) {
			names = append(names, o.String())
		}
	}
	return names
}

// Needs reports whether a kept object needs an operator.
func (r Record) Needs(capability string) bool {
	return slices.Contains(serviceplan.UsedCapabilities(r.Earlier()), capability) && len(r.Datastores()) > 0
}

// Advice states how to bring the service back.
func (r Record) Advice() string {
	if retained := r.retained(); retained != "" { // its earlier manifest would conflict with the datastore
		return "adopt its retained datastore in its manifest, or run zae service create " + r.Service + " --adopt " + retained
	}
	return "restore its manifest in Git, or run zae service create " + r.Service + ", which starts from its earlier settings"
}

// retained returns the name of the published datastore if the deletion policy has handed it over, or "".
func (r Record) retained() string {
	s := r.Earlier()
	published := serviceplan.Applied(s).Target
	if published.Mode != servicesv1.ModeManaged || s.Spec.DeletionPolicy != servicesv1.DeletionRetain || !s.Kind.IsDatastore() {
		return ""
	}
	_, name, _ := strings.Cut(published.Ref, "/")
	return name
}

// ConfigMap returns the object that stores the record.
func (r Record) ConfigMap(namespace string) *corev1.ConfigMap {
	encoded, _ := json.Marshal(r) // it has only API types
	return &corev1.ConfigMap{
		Namespace: namespace,
		Name:      Name(r.Ref()),
		Labels:    map[string]string{labelRecord: r.Ref().Kind.Alias()},
		Data:      map[string]string{recordKey: string(encoded)},
	}
}

// Get returns the record of a service, or nil if there is none.
func Get(ctx context.Context, from client.Reader, namespace string, ref servicesv1.Ref) (*Record, error) {
	var object corev1.ConfigMap
	if err := from.Get(ctx, client.ObjectKey{Namespace: namespace, Name: Name(ref)}, &object); err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	return decode(&object)
}

// List returns the records in a namespace, or in all of them if it is empty. It skips those that cannot be decoded.
func List(ctx context.Context, from client.Reader, namespace string) ([]*Record, error) {
	var objects corev1.ConfigMapList
	if err := from.List(ctx, &objects, client.InNamespace(namespace), client.HasLabels{labelRecord}); err != nil {
		return nil, err
	}
	var records []*Record
	for i := range objects.Items {
		if record, err := decode(&objects.Items[i]); err == nil {
			records = append(records, record)
		}
	}
	return records, nil
}

// Find returns the record of a service among those of one namespace, or nil.
func Find(records []*Record, ref servicesv1.Ref) *Record {
	for _, record := range records {
		if record.Ref() == ref {
			return record
		}
	}
	return nil
}

func decode(object *corev1.ConfigMap) (*Record, error) {
	record := &Record{Namespace: object.Namespace}
	if err := json.Unmarshal([]byte(object.Data[recordKey]), record); err != nil {
		return nil, fmt.Errorf("decode ConfigMap %s: %w", object.Name, err)
	}
	if ref, err := servicesv1.ParseRef(record.Service); err != nil || Name(ref) != object.Name {
		return nil, fmt.Errorf("the ConfigMap %s is not the record of the service in its name; correct or delete it", object.Name)
	}
	return record, nil
}
