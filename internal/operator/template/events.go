package template

import (
	"log/slog"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/events"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/telemetry"
	"zaentrum.io/zae/internal/template"
)

// eventLog records the events of one instance, without the secrets in its parameters.
type eventLog struct {
	recorder   events.EventRecorder
	log        *slog.Logger
	telemetry  *telemetry.Templates
	instance   *templatesv1.TemplateInstance
	parameters *template.Parameters // nil until they are resolved
}

// record records and logs an event.
func (e *eventLog) record(kind, reason, message string) {
	message = e.redact(message)
	e.instance.SetGroupVersionKind(instanceKind)
	e.recorder.Eventf(e.instance, nil, kind, reason, "Reconcile", "%s", message)
	e.log.Info(message, "instance", e.instance.Key(), "reason", reason)
}

// announce counts changed objects and records an event, if there are any.
func (e *eventLog) announce(reason, prefix string, ids []manifest.ID) {
	if len(ids) > 0 {
		e.telemetry.Changed(strings.ToLower(reason), ids)
		e.record(corev1.EventTypeNormal, reason, prefix+summarize(ids))
	}
}

// redact removes secrets from a string that leaves the controller, and limits its length.
func (e *eventLog) redact(s string) string {
	return display.Truncate(e.parameters.Redact(s), maxMessage)
}
