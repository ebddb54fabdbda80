package service

import (
	"context"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/service/capability"
	"zaentrum.io/zae/internal/service/serviceplan"
	"zaentrum.io/zae/internal/telemetry"
)

func (r *reconciler) capabilityEvent(e capability.Event) {
	c := &servicesv1.Capability{Name: e.Capability}
	_ = r.shard.Cache.Get(context.Background(), client.ObjectKeyFromObject(c), c) // only adds the UID, for kubectl describe
	r.recordEvent(serviceplan.KindCapability, c, e.Type, e.Reason, "", e.Message)
}

func (r *reconciler) recordEvent(kind string, o metav1.Object, eventType, reason, subject, message string) {
	regarding := &corev1.ObjectReference{
		APIVersion:      servicesv1.GroupVersion.String(),
		Kind:            kind,
		Namespace:       o.GetNamespace(),
		Name:            o.GetName(),
		UID:             o.GetUID(),
		ResourceVersion: o.GetResourceVersion(),
	}
	r.shard.Events().Eventf(regarding, nil, eventType, reason, strings.TrimSpace("Reconcile "+subject), "%s", display.Truncate(message, scope.MaxMessage))
	r.metrics.CountEvent(reason)
	log := r.Log.Info
	if eventType == corev1.EventTypeWarning {
		log = r.Log.Warn
	}
	log(reason, "kind", kind, telemetry.KeyNamespace, o.GetNamespace(), "name", o.GetName(), "detail", message)
}
