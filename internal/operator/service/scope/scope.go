// Package scope holds the state of one reconcile of one service, and its access to the service's namespace. The
// reconciler and the processes that it runs, such as a backup, share it.
package scope

import (
	"cmp"
	"context"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/kube/helmrelease"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/service/connection"
)

const (
	// FieldManager is the controller's field manager.
	FieldManager = "zae-services"
	// MaxMessage keeps messages within the limit of an event's note.
	MaxMessage = 1000
	// RolloutPoll is how often Deployments and pods are checked, which are not watched.
	RolloutPoll = 5 * time.Second
	// BatchDelay combines a burst of changes into one reconcile.
	BatchDelay = 200 * time.Millisecond
	// KindStatefulSet is the kind under which StatefulSets are tracked.
	KindStatefulSet = "StatefulSet"
)

// Recorder records an event. Events with different subjects are never merged into a series.
type Recorder func(kind string, o metav1.Object, eventType, reason, subject, message string)

// Scope is one reconcile of one service.
type Scope struct {
	Config  *rest.Config
	Live    client.Client
	Dynamic dynamic.Interface
	Dial    connection.Dialer // nil if connections are not checked
	Tracker *Tracker
	Marks   helmrelease.Marks
	Now     func() time.Time
	Record  Recorder

	Key     Key
	Service *servicesv1.Service
	Saved   servicesv1.ServiceStatus // as stored in the API server
	// Objects holds the upstream resources that were read or written, with nil for a missing one. It is nil during the
	// steps that delete data, which must not rely on an earlier read.
	Objects      map[Key]*unstructured.Unstructured
	RequeueAfter time.Duration
}

// Event records an event on the service.
func (p *Scope) Event(eventType, reason, subject, message string) {
	p.Record(string(p.Service.Kind), p.Service, eventType, reason, subject, message)
}

// KeyOf returns the key of an object in the service's namespace.
func (p *Scope) KeyOf(kind, name string) Key { return Key{kind, p.Service.Namespace, name} }

// Track reconciles the service again when an object in its namespace changes.
func (p *Scope) Track(kind, name string) client.ObjectKey {
	p.Tracker.Track(p.Key, p.KeyOf(kind, name))
	return client.ObjectKey{Namespace: p.Service.Namespace, Name: name}
}

// RequeueWithin schedules the next reconcile after at most d.
func (p *Scope) RequeueWithin(d time.Duration) { p.RequeueAfter = min(cmp.Or(p.RequeueAfter, d), d) }

// Save writes the status if it changed. It fails if the service was modified since it was read.
func (p *Scope) Save(ctx context.Context) error {
	if equality.Semantic.DeepEqual(p.Saved, p.Service.Status) {
		return nil
	}
	u, err := p.Service.Unstructured()
	if err != nil {
		return err
	}
	if err := p.Live.Status().Update(ctx, u); err != nil {
		return err
	}
	p.Service.ResourceVersion = u.GetResourceVersion()
	p.Saved = *p.Service.Status.DeepCopy()
	return nil
}

// SetCondition sets a condition and reports whether its reason changed.
func SetCondition(conditions *[]metav1.Condition, generation int64, name string, value bool, reason, message string) bool {
	c := metav1.Condition{Type: name, Status: metav1.ConditionFalse, Reason: reason, Message: display.Truncate(message, MaxMessage), ObservedGeneration: generation}
	if value {
		c.Status = metav1.ConditionTrue
	}
	changed := ReasonOf(*conditions, name) != reason
	meta.SetStatusCondition(conditions, c)
	return changed
}

// SetCondition sets a condition of the service and reports whether its reason changed.
func (p *Scope) SetCondition(name string, value bool, reason, message string) bool {
	return SetCondition(&p.Service.Status.Conditions, p.Service.Generation, name, value, reason, message)
}

// ReasonOf returns the reason of a condition, or "".
func ReasonOf(conditions []metav1.Condition, name string) string {
	if c := meta.FindStatusCondition(conditions, name); c != nil {
		return c.Reason
	}
	return ""
}

// UnlessAccepted returns nil if spec.acceptDataLoss is id. Otherwise it returns e, with the command that sets it.
func (p *Scope) UnlessAccepted(id string, e *pending.Error) error {
	if p.Service.Spec.AcceptDataLoss == id {
		return nil
	}
	e.DataLossID = id
	e.Message += ": zae service update " + p.Service.Ref().String() + " --accept-data-loss " + id
	return e
}
