package operator

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	authorizationv1 "k8s.io/api/authorization/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"

	"zaentrum.io/zae/internal/base/async"
	"zaentrum.io/zae/internal/kube/apply"
)

// RBAC tracks the permissions that a shard is missing, so that they are reported instead of silently retried. It
// reviews them all at startup, inspects every 403 response, and rechecks the missing ones until they are granted.
type RBAC struct {
	watched, leaseNamespace string // watched is empty for all namespaces
	required                []Permission
	undeclaredOptional      bool
	log                     *slog.Logger
	now                     func() time.Time

	mu          sync.Mutex
	missing     map[apply.Permission]denial
	wake        chan struct{} // signals a new denial
	cacheDenied chan struct{} // closed once a permission that the cache needs was denied
}

type denial struct {
	permission Permission // has no verb if the controller did not declare it
	seen       time.Time
}

const (
	minRBACRetry = time.Second
	// RBACRetry is the longest interval between checks of a missing permission.
	RBACRetry = 20 * time.Second
	// denialTTL is how long a denial is remembered when it cannot be rechecked.
	denialTTL = 2 * time.Minute
)

func newRBAC(watched, leaseNamespace string, required []Permission, log *slog.Logger, now func() time.Time) *RBAC {
	required = slices.DeleteFunc(required, func(n Permission) bool { return n.NamespacedOnly && watched == "" })
	return &RBAC{
		watched:        watched,
		leaseNamespace: leaseNamespace,
		required:       required,
		log:            log,
		now:            now,
		missing:        map[apply.Permission]denial{},
		wake:           make(chan struct{}, 1),
		cacheDenied:    make(chan struct{}),
	}
}

// scoped binds a permission to the namespace in which this shard needs it.
func (x *RBAC) scoped(n Permission) apply.Permission {
	namespace := cmp.Or(n.Namespace, x.watched, apply.AllNamespaces)
	if n.LeaseNamespace {
		namespace = x.leaseNamespace
	}
	return apply.Permission{Verb: n.Verb, Resource: apply.ResourceName(n.Group, n.Resource), Namespace: namespace}
}

// accessReviewer creates SelfSubjectAccessReviews. They change nothing, so standby replicas may send them too.
type accessReviewer interface {
	Create(ctx context.Context, review *authorizationv1.SelfSubjectAccessReview, o metav1.CreateOptions) (*authorizationv1.SelfSubjectAccessReview, error)
}

// run reviews all permissions, then rechecks the missing ones until ctx is canceled.
func (x *RBAC) run(ctx context.Context, c accessReviewer) {
	x.review(ctx, c, x.required)
	for pause := minRBACRetry; ctx.Err() == nil; pause = min(2*pause, RBACRetry) {
		missing := x.missingPermissions()
		if len(missing) == 0 {
			select {
			case <-ctx.Done():
			case <-x.wake:
				pause = minRBACRetry
			}
			continue
		}
		if async.Sleep(ctx, pause) {
			x.review(ctx, c, missing)
		}
	}
}

// review rechecks permissions with the API server and expires old denials.
func (x *RBAC) review(ctx context.Context, c accessReviewer, which []Permission) {
	for _, n := range which {
		if n.Verb == "" {
			continue
		}
		resource, sub, _ := strings.Cut(n.Resource, "/")
		review := &authorizationv1.SelfSubjectAccessReview{}
		review.Spec.ResourceAttributes = &authorizationv1.ResourceAttributes{
			Namespace:   strings.TrimSuffix(x.scoped(n).Namespace, apply.AllNamespaces),
			Verb:        n.Verb,
			Group:       n.Group,
			Resource:    resource,
			Subresource: sub,
			Name:        n.Name,
		}
		decoded, err := c.Create(ctx, review, metav1.CreateOptions{})
		if err != nil {
			break
		}
		x.record(x.scoped(n), n, !decoded.Status.Allowed)
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	for right, l := range x.missing {
		if x.now().Sub(l.seen) > denialTTL {
			delete(x.missing, right)
		}
	}
}

func (x *RBAC) missingPermissions() []Permission {
	x.mu.Lock()
	defer x.mu.Unlock()
	var out []Permission
	for _, l := range x.missing {
		out = append(out, l.permission)
	}
	slices.SortFunc(out, func(a, b Permission) int { return strings.Compare(a.String(), b.String()) })
	return out
}

func (x *RBAC) recordDenial(right apply.Permission) {
	right, n := x.lookup(right)
	x.record(right, n, true)
	async.Signal(x.wake)
}

// Explain returns a user-facing message for a denied permission.
func (x *RBAC) Explain(right apply.Permission) string {
	right, _ = x.lookup(right)
	return fmt.Sprintf("the operator is missing permission to %s; add it to the operator's Role", right)
}

// lookup matches a denial to a declared permission, and returns it with that permission's name and scope.
func (x *RBAC) lookup(right apply.Permission) (apply.Permission, Permission) {
	for _, n := range x.required {
		r := x.scoped(n)
		same := r.Verb == right.Verb && (r.Resource == right.Resource ||
			(right.Resource == apply.OwnerFinalizers && strings.HasSuffix(n.Resource, "/finalizers")))
		if same && (right.Namespace == "" || r.Namespace == apply.AllNamespaces || r.Namespace == right.Namespace) {
			return r, n
		}
	}
	group := strings.TrimPrefix(right.Resource, "events")
	return right, Permission{Optional: x.undeclaredOptional || group == "" || group == ".events.k8s.io"}
}

// record stores whether a permission is missing and logs any change.
func (x *RBAC) record(right apply.Permission, n Permission, missing bool) {
	x.mu.Lock()
	defer x.mu.Unlock()
	_, was := x.missing[right]
	switch {
	case missing:
		x.missing[right] = denial{n, x.now()}
	case was:
		delete(x.missing, right)
	}
	if missing && n.Cache && !async.IsClosed(x.cacheDenied) {
		close(x.cacheDenied)
	}
	switch {
	case missing && !was && n.Optional:
		x.log.Warn("missing RBAC permission", "right", right.String(), "for", n.Purpose, "without", n.Impact)
	case missing && !was:
		x.log.Error("missing RBAC permission", "right", right.String(), "for", n.Purpose, "without", n.Impact)
	case was && !missing:
		x.log.Info("RBAC permission granted", "right", right.String())
	}
}

// missingForCache returns a missing permission that makes the cache unreliable. A synced cache needs only the watch
// verb, because the API server can stream the initial list.
func (x *RBAC) missingForCache(filled bool) (apply.Permission, bool) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if len(x.missing) == 0 {
		return apply.Permission{}, false
	}
	for _, n := range x.required {
		right := x.scoped(n)
		if _, ok := x.missing[right]; ok && n.Cache && (n.Verb == "watch" || !filled) {
			return right, true
		}
	}
	return apply.Permission{}, false
}

// Denies reports whether any permission on the given resource of the core API group is missing.
func (x *RBAC) Denies(resource string) bool {
	x.mu.Lock()
	defer x.mu.Unlock()
	for _, l := range x.missing {
		if l.permission.Group == "" && l.permission.Resource == resource {
			return true
		}
	}
	return false
}

// Problems lists the missing permissions that are not optional, sorted.
func (x *RBAC) Problems() []string {
	x.mu.Lock()
	defer x.mu.Unlock()
	var out []string
	for right, l := range x.missing {
		if !l.permission.Optional {
			out = append(out, "missing permission to "+right.String())
		}
	}
	slices.Sort(out)
	return out
}

// maxDenialBytes limits how much of a 403 response is inspected.
const maxDenialBytes = 64 << 10

// wrap returns a transport that records denied requests.
func (x *RBAC) wrap(next http.RoundTripper) http.RoundTripper { return &denialTransport{next, x} }

type denialTransport struct {
	next http.RoundTripper
	rbac *RBAC
}

// WrappedRoundTripper lets idle connections be closed.
func (d *denialTransport) WrappedRoundTripper() http.RoundTripper { return d.next }

func (d *denialTransport) RoundTrip(req *http.Request) (*http.Response, error) {
	resp, err := d.next.RoundTrip(req)
	if err != nil || resp.StatusCode != http.StatusForbidden || resp.Body == nil {
		return resp, err
	}
	body, err := io.ReadAll(io.LimitReader(resp.Body, maxDenialBytes))
	rest := io.Reader(resp.Body)
	if err != nil {
		rest = errReader{err}
	}
	resp.Body = &readCloser{io.MultiReader(bytes.NewReader(body), rest), resp.Body}
	decoded, _, err := clientgoscheme.Codecs.UniversalDeserializer().Decode(body, nil, nil)
	if err != nil {
		return resp, nil //nolint:nilerr // not from the API server; the caller handles it
	}
	if status, ok := decoded.(*metav1.Status); ok {
		if right, ok := apply.MissingPermission(apierrors.FromObject(status)); ok {
			d.rbac.recordDenial(right)
		}
	}
	return resp, nil
}

type readCloser struct {
	io.Reader
	io.Closer
}

type errReader struct{ err error }

func (b errReader) Read([]byte) (int, error) { return 0, b.err }
