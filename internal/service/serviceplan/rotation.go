package serviceplan

import (
	"errors"
	"fmt"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
)

// rotationRefusals explains, by the kind of the primary object, why its password cannot be rotated safely.
var rotationRefusals = map[string]string{
	KindRedisReplication: "its servers authenticate to each other with the password and read it only at startup, so a rolling restart could fail over to an outdated replica",
	KindClickHouse:       "its replicas read the password only at startup, and zae cannot tell when all of them have the new one",
	KindLiteLLM:          "the master key can also be the key that encrypts the gateway's data, which only LiteLLM can re-encrypt",
}

// PasswordSecret returns the name of the Secret whose password a rotation replaces, or the reason why s has none.
func PasswordSecret(s *servicesv1.Service) (string, error) {
	primary := Primary(s)
	refusal := rotationRefusals[primary.Kind]
	switch {
	case s.Mode() != servicesv1.ModeManaged:
		refusal = fmt.Sprintf("zae never modifies %s; change the password there, and zae publishes it", primary)
	case primary.Kind == KindCluster:
		return primary.Name + "-app", nil
	case primary.Kind == KindRedis:
		return AuthSecretName(primary), nil
	case s.Kind == servicesv1.KindMeilisearch:
		refusal = "Meilisearch derives every API key from the master key, so all of them would stop working"
	case s.Kind == servicesv1.KindChatUI:
		refusal = "it publishes none, and its keys encrypt stored data"
	}
	return "", fmt.Errorf("cannot rotate the password of %s: %s", s.Ref(), refusal)
}

// Rotating reports whether the datastore of s has a new password that is not published yet.
func Rotating(s *servicesv1.Service) bool {
	c := meta.FindStatusCondition(s.Status.Conditions, servicesv1.ConditionPasswordRotated)
	return c != nil && c.Reason == servicesv1.ReasonRotating
}

// Rotates reports whether a change requests a new password.
func Rotates(current, desired *servicesv1.Service) bool {
	return current != nil && desired != nil && desired.Spec.PasswordRevision > max(current.Spec.PasswordRevision, current.Status.PasswordRevision)
}

// onlyRotates reports whether a change is a rotation and nothing else.
func onlyRotates(current, desired *servicesv1.Service) bool {
	if !Rotates(current, desired) {
		return false
	}
	rest := desired.Spec
	rest.PasswordRevision = current.Spec.PasswordRevision
	return equality.Semantic.DeepEqual(current.Spec, rest)
}

// CheckRotation refuses a rotation that is unsafe, or that overlaps with a migration.
func CheckRotation(current, desired *servicesv1.Service) error {
	if current == nil || desired == nil {
		return nil
	}
	if Rotating(current) && Target(current) != Target(desired) {
		return errors.New("a password rotation is in progress; migrate once the service is Ready")
	}
	if !Rotates(current, desired) {
		return nil
	}
	if Applied(current).Target != Target(desired) {
		return errors.New("cannot rotate the password while the service is being created or migrated; retry once it is Ready")
	}
	_, err := PasswordSecret(desired)
	return err
}

func (p *planner) rotatePassword(current, desired *servicesv1.Service) {
	name, err := PasswordSecret(desired)
	if err != nil || !Rotates(current, desired) {
		return
	}
	p.add(Rotate, servicesv1.ObjectReference{Kind: KindSecret, Name: name}, "published once the server accepts the new password")
	warning := "open connections keep working; new ones with the old password fail until their consumer has restarted"
	if primary := Primary(desired); primary.Kind == KindRedis {
		p.add(Restart, primary, "it reads the password only at startup")
		warning = "Redis is unavailable until it and its consumers have restarted"
	}
	p.addConsumers(Restart, current, "with the new password")
	p.interrupt("%s", warning)
}
