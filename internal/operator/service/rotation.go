package service

import (
	"bytes"
	"context"
	"fmt"
	"slices"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/addon/operation"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/service/connection"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// These annotations are written to the datastore's Secret together with a new password.
const (
	// annotationPasswordRevision is the spec.passwordRevision that the password was generated for.
	annotationPasswordRevision = "zaentrum.io/password-revision"
	// annotationOutdatedPod is the UID of the pod that was started with the previous password.
	annotationOutdatedPod = "zaentrum.io/outdated-pod"
)

// rotatePassword carries out spec.passwordRevision. It changes the Secret that the datastore reads, and returns nil once
// the server accepts c, which by then has the new password. A refusal is a condition, and does not hold the service.
func (p *pass) rotatePassword(ctx context.Context, c connection.Connection, d *datastore) error {
	status := &p.Service.Status
	started := serviceplan.Rotating(p.Service)
	switch {
	case !started && p.Service.Spec.PasswordRevision <= status.PasswordRevision:
		return nil
	case status.Binding == nil: // no password has been published yet
		status.PasswordRevision = p.Service.Spec.PasswordRevision
		return nil
	case !started && d.notReady != nil:
		return nil //nolint:nilerr // the rotation starts once the datastore is ready
	}

	secret, refusal, err := p.passwordSecret(ctx, c, d)
	if err != nil {
		return err
	}
	if refusal == "" && !started {
		if refusal, err = p.checkRotatable(ctx, c); err != nil {
			return err
		}
	}

	if refusal != "" {
		status.PasswordRevision = max(status.PasswordRevision, p.Service.Spec.PasswordRevision)
		p.setRotated(false, "RotationRefused", refusal)
		p.Event(corev1.EventTypeWarning, "RotationRefused", "", refusal)
		return nil
	}

	if !started {
		status.PasswordRevision = p.Service.Spec.PasswordRevision
		p.setRotated(false, servicesv1.ReasonRotating, "waiting for the server to accept the new password")
		if err := p.Save(ctx); err != nil {
			return err
		}
	}

	if err := p.changePassword(ctx, c, d, secret); err != nil {
		return err
	}

	p.setRotated(true, "PasswordRotated", "")
	p.Event(corev1.EventTypeNormal, "PasswordRotated", strconv.FormatInt(status.PasswordRevision, 10), "The server accepts the new password")
	if p.Service.Spec.PasswordRevision > status.PasswordRevision { // requested again meanwhile
		p.RequeueWithin(time.Second)
	}
	return nil
}

// checkRotatable returns the reason why a new password would not reach every consumer, or "".
func (p *pass) checkRotatable(ctx context.Context, c connection.Connection) (refusal string, _ error) {
	if p.consumers.apiServer.scaledUp {
		own := serviceplan.RefuseOwnRotation(p.Service)
		return own.Error() + "; " + own.Hint, nil
	}
	bound, err := p.LiveAddons(ctx, p.consumers.addons)
	if err != nil {
		return "", err
	}
	for _, a := range bound {
		if blocker := operation.Check(a, operation.Rotation); blocker != nil {
			return "the password cannot change while " + blocker.Error(), nil
		}
	}
	if err := p.Dial.Ping(ctx, c); err != nil {
		return "the controller could not test a new password, because it cannot connect: " + err.Error(), nil //nolint:nilerr // it is the refusal
	}
	return "", nil
}

// setRotated replaces the condition, so that its time is that of this rotation.
func (p *pass) setRotated(done bool, reason, message string) {
	meta.RemoveStatusCondition(&p.Service.Status.Conditions, servicesv1.ConditionPasswordRotated)
	p.SetCondition(servicesv1.ConditionPasswordRotated, done, reason, message)
}

// passwordSecret returns the Secret with the datastore's generated password, or the reason not to change it.
func (p *pass) passwordSecret(ctx context.Context, c connection.Connection, d *datastore) (_ *corev1.Secret, refusal string, _ error) {
	name, err := serviceplan.PasswordSecret(p.Service)
	if err != nil {
		return nil, err.Error(), nil //nolint:nilerr // it is the refusal
	}
	secret, err := p.GetSecret(ctx, name)
	if err != nil {
		return nil, "", err
	}
	byOperator := func(owner metav1.OwnerReference) bool { return string(owner.UID) == d.UID }
	generated := secret != nil && (p.Owns(secret) || slices.ContainsFunc(secret.OwnerReferences, byOperator))
	switch {
	case !generated || string(secret.Data[servicesv1.KeyPassword]) != c.Password:
		return nil, fmt.Sprintf("the password of %s comes from a Secret of your own; change it there", d), nil
	case d.Kind == serviceplan.KindRedis && d.field("spec.storage") == nil:
		return nil, fmt.Sprintf("%s has no volume, so the restart for a new password would lose its data", d), nil
	}
	return secret, "", nil
}

// changePassword writes a new password unless the Secret has it, and returns nil once the server accepts it.
func (p *pass) changePassword(ctx context.Context, c connection.Connection, d *datastore, secret *corev1.Secret) error {
	// CloudNativePG applies a changed Secret by itself. Redis reads it only at startup.
	pod := &corev1.Pod{}
	if d.Kind == serviceplan.KindRedis {
		if err := p.Get(ctx, d.Name+"-0", pod); err != nil {
			return err
		}
	}

	unaccepted := pending.Waiting("RotatingPassword", "waiting for %s to accept the new password", d)
	if revision := strconv.FormatInt(p.Service.Status.PasswordRevision, 10); secret.Annotations[annotationPasswordRevision] != revision {
		replacePassword(secret.Data)
		upstream.Annotate(secret, annotationPasswordRevision, revision)
		if pod.UID != "" {
			upstream.Annotate(secret, annotationOutdatedPod, string(pod.UID))
		}
		if err := p.Live.Update(ctx, secret); err != nil {
			return err
		}
		return unaccepted // the Secret is watched
	}

	if pod.UID != "" && string(pod.UID) == secret.Annotations[annotationOutdatedPod] && pod.DeletionTimestamp == nil {
		if err := p.Live.Delete(ctx, pod, client.Preconditions{UID: &pod.UID}); client.IgnoreNotFound(err) != nil {
			return err
		}
	}

	if err := p.Dial.Ping(ctx, c); err != nil {
		// From the moment that the server has the new password, consumers cannot connect until it is published.
		started := meta.FindStatusCondition(p.Service.Status.Conditions, servicesv1.ConditionPasswordRotated).LastTransitionTime
		p.RequeueWithin(min(max(p.Now().Sub(started.Time)/20, 200*time.Millisecond), scope.RolloutPoll))
		unaccepted.Message += ": " + err.Error()
		return unaccepted
	}
	return nil
}

// replacePassword generates a password, and also puts it in the URIs and the pgpass file that CloudNativePG derives from
// the first one and never updates.
func replacePassword(data scope.SecretData) {
	old := data[servicesv1.KeyPassword]
	delete(data, servicesv1.KeyPassword)
	generate(data, servicesv1.KeyPassword, 32)
	for _, name := range []string{"uri", "jdbc-uri", "fqdn-uri", "fqdn-jdbc-uri", "pgpass"} {
		if value, ok := data[name]; ok && len(old) >= 32 { // a short one was set by hand, and could match other text
			data[name] = bytes.ReplaceAll(value, old, data[servicesv1.KeyPassword])
		}
	}
}
