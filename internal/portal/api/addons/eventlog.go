package addons

import (
	"cmp"
	"context"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/telemetry"
)

const (
	// Only the events of these reporting controllers are returned.
	operatorName = "zae-operator"
	apiName      = "zae-api"
	maxEvents    = 500
)

// EventLog serves GET /api/portal/addon-charts/{name}/event-log.
func (s *Service) EventLog(c *httpx.Call, _ httpx.Empty) (apitype.EventLog, error) {
	out := apitype.EventLog{Name: c.Name, Events: []apitype.LoggedEvent{}}
	r, err := s.Cluster.Get(c.Ctx, c.Name)
	if err != nil {
		return out, err
	}

	var list eventsv1.EventList
	err = s.Cluster.API.List(c.Ctx, &list, client.InNamespace(s.Cluster.Namespace), client.Limit(maxEvents), client.MatchingFields{
		"regarding.kind": v1alpha1.KindZaentrumAddon,
		"regarding.name": c.Name,
	})
	if apierrors.IsForbidden(err) {
		return out, fault.New(fault.Unavailable, "%slist events in namespace %s", cluster.NoteForbidden, s.Cluster.Namespace)
	}
	if err != nil {
		return out, s.Cluster.Diagnose(c.Ctx, err, "list events of addon "+c.Name)
	}

	for i := range list.Items {
		e := &list.Items[i]
		ours := e.ReportingController == operatorName || e.ReportingController == apiName
		aboutAddon := e.Regarding.UID == r.Addon.UID && strings.HasPrefix(e.Regarding.APIVersion, v1alpha1.GroupVersion.Group+"/")
		if ours && aboutAddon {
			out.Events = append(out.Events, loggedEvent(e))
		}
	}

	slices.SortStableFunc(out.Events, func(a, b apitype.LoggedEvent) int {
		return cmp.Or(a.At.Compare(b.At.Time), cmp.Compare(a.Reason, b.Reason), cmp.Compare(a.Note, b.Note))
	})
	return out, nil
}

// RecordEvent records a Kubernetes event for an addon. A failure is only logged.
func (s *Service) RecordEvent(ctx context.Context, a *v1alpha1.ZaentrumAddon, eventType, action, reason, note string) {
	event := &eventsv1.Event{
		Namespace: a.Namespace, GenerateName: a.Name + "-",
		EventTime:           metav1.NewMicroTime(s.Now()),
		ReportingController: apiName,
		ReportingInstance:   apiName,
		Type:                eventType,
		Action:              action,
		Reason:              reason,
		Note:                note,
		Regarding: corev1.ObjectReference{
			APIVersion: v1alpha1.GroupVersion.String(),
			Kind:       v1alpha1.KindZaentrumAddon,
			Namespace:  a.Namespace,
			Name:       a.Name,
			UID:        a.UID,
		},
	}
	if err := s.Cluster.API.Create(ctx, event, cluster.FieldManager); err != nil {
		s.Cluster.Log.WarnContext(ctx, "cannot record an event", telemetry.KeyAddon, a.Name, "reason", cluster.Fault(err, "create events").Error())
	}
}

func loggedEvent(e *eventsv1.Event) apitype.LoggedEvent {
	first := e.EventTime.Time
	if first.IsZero() {
		first = e.CreationTimestamp.Time
	}
	out := apitype.LoggedEvent{At: metav1.NewTime(first), Count: 1, Type: e.Type, Reason: e.Reason, Note: e.Note}
	if e.Series != nil && e.Series.Count > 1 {
		out.Count = e.Series.Count
		if last := e.Series.LastObservedTime.Time; last.After(first) {
			since := metav1.NewTime(first)
			out.At = metav1.NewTime(last)
			out.Since = &since
		}
	}
	return out
}
