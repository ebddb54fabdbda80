// Package hosts gives each isolated addon an Ingress, whose annotation makes cert-manager issue a certificate. It also
// creates the Issuer, which zae's chart cannot contain, because cert-manager may be installed after it.
package hosts

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/kube/certmanager"
)

// Orders and Challenges are polled, and only while a request is open.
const (
	busyInterval    = 3 * time.Second
	renewalInterval = time.Minute
	idleInterval    = 24 * time.Hour // notices an expiry even if cert-manager is not running
)

// Controller reconciles all hosts of one namespace at once.
type Controller struct {
	Client client.Client // reads addons from the cache
	Live   client.Reader
	// Settings is a ConfigMap of zae's chart. It owns the Ingresses and the Issuer, so they are deleted with it.
	Settings types.NamespacedName
	// Apps is the zero value if addons share a wildcard certificate.
	Apps route.Apps
	Now  func() time.Time
	Log  *slog.Logger
	// Changed receives each addon whose Status may have changed.
	Changed chan event.GenericEvent

	mu        sync.Mutex
	results   map[types.UID]result
	lastError string
}

type result struct {
	generation int64
	status     apitype.CertificateStatus
}

// Needed reports whether an addon gets a host. That starts when its plan is confirmed, and before its pods do, because
// they may call their own address. A later suspension does not withdraw the request.
func Needed(a *v1alpha1.ZaentrumAddon) bool {
	confirmed := !a.Spec.Suspend || meta.FindStatusCondition(a.Status.Conditions, v1alpha1.ConditionCertificateReady) != nil
	return a.DeployedRoute().Isolated() || (confirmed && a.DesiredRoute().Isolated())
}

// Host returns the name in an addon's certificate.
func (c *Controller) Host(addon string) string {
	return addon + "." + route.Hostname(c.Apps.Domain)
}

// Status returns the state of an addon's certificate, and false if it has not been read yet.
func (c *Controller) Status(a *v1alpha1.ZaentrumAddon) (apitype.CertificateStatus, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	r, found := c.results[a.UID]
	if !r.status.Ready && r.generation != a.Generation { // a failed request is about to be retried
		return certmanager.Requested, found
	}
	return r.status, found
}

// Reconcile writes the Issuer and the Ingresses, and reads the certificates. A change of an addon retries its failed one.
func (c *Controller) Reconcile(ctx context.Context, _ reconcile.Request) (reconcile.Result, error) {
	var all v1alpha1.ZaentrumAddonList
	if err := c.Client.List(ctx, &all, client.InNamespace(c.Settings.Namespace), client.UnsafeDisableDeepCopy); err != nil {
		return reconcile.Result{}, err
	}

	addons := map[string]*v1alpha1.ZaentrumAddon{}
	for i := range all.Items {
		if a := &all.Items[i]; c.Apps.Enabled() && Needed(a) {
			addons[c.Host(a.Name)] = a
		}
	}

	writeErr := c.writeObjects(ctx, addons)
	snapshot, readErr := certmanager.Read(ctx, c.Live, c.Settings.Namespace)
	problem := errors.Join(writeErr, readErr)
	next := reconcile.Result{RequeueAfter: idleInterval}
	c.logOnce(problem)
	if problem != nil {
		next.RequeueAfter = busyInterval
	}

	results := map[types.UID]result{}
	for host, a := range addons {
		last, known := c.results[a.UID]
		if known && last.generation != a.Generation && !a.Spec.Suspend {
			if err := snapshot.Retry(ctx, c.Client, host); err != nil {
				return reconcile.Result{}, err
			}
		}
		status := snapshot.Status(host, c.Now())
		if readErr != nil && last.status.Ready {
			status = last.status
		} else if problem != nil && !status.Ready {
			status = apitype.CertificateStatus{Reason: v1alpha1.ReasonCertificateBlocked, Message: problem.Error()}
		}

		next.RequeueAfter = min(next.RequeueAfter, pollInterval(status))
		results[a.UID] = result{a.Generation, status}
	}

	c.publish(ctx, addons, results)
	return next, nil
}

func pollInterval(status apitype.CertificateStatus) time.Duration {
	switch {
	case status.Reason == v1alpha1.ReasonCertificateIssued, status.Reason == v1alpha1.ReasonCertificateFailed:
		return idleInterval
	case status.Ready:
		return renewalInterval
	}
	return busyInterval
}

func (c *Controller) logOnce(err error) {
	if err == nil {
		c.lastError = ""
	} else if err.Error() != c.lastError {
		c.lastError = err.Error()
		c.Log.Warn("cannot request certificates", "error", err)
	}
}

func (c *Controller) publish(ctx context.Context, addons map[string]*v1alpha1.ZaentrumAddon, results map[types.UID]result) {
	c.mu.Lock()
	previous := c.results
	c.results = results
	c.mu.Unlock()
	for _, a := range addons {
		if previous[a.UID] != results[a.UID] {
			select {
			case c.Changed <- event.GenericEvent{Object: a}:
			case <-ctx.Done():
			}
		}
	}
}
