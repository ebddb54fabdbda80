package cluster

import (
	"context"
	"strings"
	"time"

	authorizationv1 "k8s.io/api/authorization/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/fault"
)

const (
	// Negative results expire sooner, so that a fix is noticed quickly.
	availableTTL   = 15 * time.Second
	unavailableTTL = 3 * time.Second
)

// Reasons why chart addons are unavailable.
const (
	NoteNoCluster = "portal-api is not running in a cluster"
	noteNoCRD     = "the ZaentrumAddon CRD (zaentrum.io/v1alpha1) is not installed"
	NoteForbidden = "portal-api's Role does not allow it to "
)

func requiredPermissions() []authorizationv1.ResourceAttributes {
	var all []authorizationv1.ResourceAttributes
	for _, verb := range []string{"get", "list", "watch", "create", "update", "delete"} {
		all = append(all, authorizationv1.ResourceAttributes{Verb: verb, Group: v1alpha1.GroupVersion.Group, Resource: "zaentrumaddons"})
	}
	return append(all, authorizationv1.ResourceAttributes{Verb: "create", Resource: "secrets"})
}

// RequireAvailable returns fault.Unavailable unless chart addons can be managed.
func (c *Client) RequireAvailable(ctx context.Context) error {
	note, err := c.Availability(ctx)
	if err != nil {
		return err
	}
	if note != "" {
		return fault.New(fault.Unavailable, "%s", note)
	}
	return nil
}

// Availability returns why chart addons cannot be managed, or "" if they can. The result is cached briefly.
func (c *Client) Availability(ctx context.Context) (string, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.cached {
		age, limit := c.Now().Sub(c.checked), availableTTL
		if c.note != "" {
			limit = unavailableTTL
		}
		if age >= 0 && age < limit {
			return c.note, nil
		}
	}
	note, err := c.probe(ctx)
	c.cached = err == nil
	c.note, c.checked = note, c.Now()
	return note, err
}

func (c *Client) resetAvailability() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.cached = false
}

func (c *Client) probe(ctx context.Context) (string, error) {
	if c.API == nil {
		return NoteNoCluster, nil
	}
	ctx, cancel := context.WithTimeout(ctx, c.Timing.Timeouts.Availability)
	defer cancel()
	err := c.API.List(ctx, &v1alpha1.ZaentrumAddonList{}, client.InNamespace(c.Namespace), client.Limit(1))
	switch {
	case err == nil, apierrors.IsForbidden(err):
	case kindMissing(err):
		return noteNoCRD, nil
	default:
		return "", Fault(err, "list chart addons")
	}
	missing, reviewErr := c.missingPermissions(ctx)
	if err != nil && len(missing) == 0 {
		missing = []string{"list zaentrumaddons"} // the list was forbidden, although the access reviews allow it
	}
	if len(missing) > 0 {
		return NoteForbidden + strings.Join(missing, ", ") + " in namespace " + c.Namespace, nil
	}
	return "", reviewErr
}

// missingPermissions lists the permissions that the Role lacks. If access reviews are unavailable it assumes none are
// missing, and the real request fails instead.
func (c *Client) missingPermissions(ctx context.Context) (missing []string, _ error) {
	for _, permission := range requiredPermissions() {
		permission.Namespace = c.Namespace
		review := &authorizationv1.SelfSubjectAccessReview{
			Spec: authorizationv1.SelfSubjectAccessReviewSpec{ResourceAttributes: &permission},
		}
		if err := c.API.Create(ctx, review); err != nil {
			if apierrors.IsForbidden(err) || apierrors.IsNotFound(err) || meta.IsNoMatchError(err) {
				return missing, nil
			}
			return missing, Fault(err, "check portal-api's permissions")
		}
		if !review.Status.Allowed {
			missing = append(missing, permission.Verb+" "+permission.Resource)
		}
	}
	return missing, nil
}
