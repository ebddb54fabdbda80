package e2e

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// searchSubject models a MeilisearchInstance, whose datastore is a Helm release. The release and its key are deleted
// together, and only if the service is deleted while zae still owns the release and the policy is Delete.
type searchSubject struct {
	*actor
	service                     string
	retain, takenOver, deleting bool
}

func newSearchSubject(a *actor) subject { return &searchSubject{actor: a} }

func (s *searchSubject) object() string {
	return "meilisearchinstances.services.zaentrum.io/" + s.service
}
func (s *searchSubject) record() string {
	return "secrets/sh.helm.release.v1." + s.service + "-meilisearch.v1"
}

func (s *searchSubject) data() []string {
	return []string{s.record(), "statefulsets.apps/" + s.service + "-meilisearch", "secrets/" + s.service + "-meilisearch-auth"}
}

func (s *searchSubject) operations(bool) []operation {
	if s.service == "" {
		return []operation{{"create by GitOps", 3, func() {
			*s = searchSubject{actor: s.actor, service: s.newName()}
			s.reapply()
		}}}
	}
	return slices.Concat(
		[]operation{
			{"re-apply", 1, s.reapply},
			{"toggle Retain", 1, func() { s.retain = !s.retain; s.reapply() }},
			{"kubectl delete", 4, func() { s.remove(); s.delete(s.object(), s.cascade()) }},
			{"delete", 1, func() { s.remove(); s.zae("service delete meilisearch/%s --yes", s.service) }},
		},
		// The revision that helm upgrade writes lacks this annotation. After an interrupted install, the first is not the newest.
		when(!s.takenOver, operation{"take over the release", 4, func() {
			s.takenOver = true
			s.kubectl("annotate", "secrets", "--selector=status=deployed,name="+s.service+"-meilisearch", "zaentrum.io/provenance-")
		}}),
	)
}

func (s *searchSubject) reapply() {
	s.apply(fmt.Sprintf("apiVersion: services.zaentrum.io/v1alpha1\nkind: MeilisearchInstance\nmetadata: {name: %s}\nspec: {deletionPolicy: %s}",
		s.service, deletionPolicy(s.retain)))
}

func (s *searchSubject) keepsData() bool { return s.retain || s.takenOver }

func (s *searchSubject) remove() {
	if s.deleting = true; !s.keepsData() {
		s.allow(s.data()...)
	}
}

func (s *searchSubject) settle() {
	switch {
	case s.deleting:
		s.awaitGone(s.object())
		if s.keepsData() {
			s.leave(s.data()...)
		} else {
			s.awaitDeleted(s.data()...)
		}
		s.service, s.deleting = "", false
	case s.takenOver && s.service != "":
		s.await(s.object(), "is reconciled", observed)
	case s.service != "":
		s.awaitReady(s.object())
		s.protect(s.data()...)
	}
}

// gatewaySubject creates, replaces and deletes gateways on one database. The database and the encryption key outlive
// them all. No gateway becomes Ready, because its operator has no fake.
type gatewaySubject struct {
	*actor
	gateway, managedName string
	exists               bool
}

func newGatewaySubject(a *actor) subject { return &gatewaySubject{actor: a} }

func (s *gatewaySubject) object() string { return "gateways.services.zaentrum.io/" + s.gateway }

func (s *gatewaySubject) operations(bool) []operation {
	if !s.exists {
		return []operation{{"create by GitOps", 1, func() {
			s.gateway, s.exists = s.newName(), true
			s.apply(database{managed: s.name}.manifest(s.name))
			s.rename()
		}}}
	}
	return []operation{
		{"change managed.name", 2, s.rename},
		{"kubectl delete", 2, func() { s.exists = false; s.delete(s.object(), s.cascade()) }},
		{"delete", 1, func() { s.exists = false; s.zae("service delete gateway/%s --yes", s.gateway) }},
		{"delete its database", 1, func() { s.zaeFails("service delete postgres/%s --yes", s.name) }},
	}
}

func (s *gatewaySubject) rename() {
	s.managedName = s.newName()
	s.apply(fmt.Sprintf("apiVersion: services.zaentrum.io/v1alpha1\nkind: Gateway\nmetadata: {name: %s}\nspec: {postgresRef: {name: %s}, managed: {name: %s}}",
		s.gateway, s.name, s.managedName))
}

func (s *gatewaySubject) settle() {
	key := s.name + "-postgres-gateway-key"
	if s.exists {
		instance := "litellminstances.litellm.palena.ai/" + s.managedName + "-gateway"
		s.await(instance, "exists", intact)
		s.await(postgresObject(s.name), "lists its consumer", func(o *unstructured.Unstructured) bool {
			return strings.Contains(fieldOf(o, "status.usedBy"), s.gateway)
		})
		if used := fieldOf(s.get(instance), "spec.saltKey.secretRef.name"); used != key {
			s.fail("data loss: %s encrypts with the Secret %q, want %s, which outlives it", instance, used, key)
		}
	} else {
		s.awaitGone(s.object())
	}
	s.protect(clusterResource+"/"+s.name, "secrets/"+key)
}
