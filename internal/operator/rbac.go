package operator

import (
	"bytes"
	"context"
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

	"zaentrum.io/zae/internal/apply"
)

// RBAC knows which rights the operator lacks: it asks the cluster at the start, it sees every answer that says
// so, and while one is missing it asks again. Without it, most requests would only be tried again and again,
// without a word.
type RBAC struct {
	watched, leaseNamespace string // namespaces
	required                []Permission
	log                     *slog.Logger
	now                     func() time.Time

	mu          sync.Mutex
	missing     map[apply.Right]denial
	wake        chan struct{} // something is lacking that was not
	cacheDenied chan struct{} // closed once a right that fills the caches was lacking
}

// denial is a right that is missing.
type denial struct {
	permission Permission // zero for a right that is not among the needs
	seen       time.Time  // when it was found out last
}

// How soon it asks again while something is lacking, at first and at most, and how long it believes an answer
// that it cannot ask about.
const (
	minRBACRetry = time.Second
	RBACRetry    = 20 * time.Second
	denialTTL    = 2 * time.Minute
)

// newRBAC is for an operator that watches one namespace or, when that is empty, all, and has its Lease, if any,
// in its home.
func newRBAC(watched, home string, leads bool, log *slog.Logger, now func() time.Time) *RBAC {
	all := slices.DeleteFunc(needs(leads), func(n Permission) bool { return n.NamespacedOnly && watched == "" })
	return &RBAC{
		watched: watched, leaseNamespace: home, required: all, log: log, now: now,
		missing: map[apply.Right]denial{}, wake: make(chan struct{}, 1), cacheDenied: make(chan struct{}),
	}
}

// accessReviewer is where to ask about rights. It changes nothing, so that one who does not lead may ask too.
type accessReviewer interface {
	Create(ctx context.Context, review *authorizationv1.SelfSubjectAccessReview, o metav1.CreateOptions) (*authorizationv1.SelfSubjectAccessReview, error)
}

// run asks the cluster about all rights, and then about those that are lacking, until the context ends.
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
		select {
		case <-ctx.Done():
		case <-time.After(pause):
			x.review(ctx, c, missing)
		}
	}
}

// review brings what is known about these rights up to date. An API server that does not tell is believed to have
// meant what it answered before, for a while.
func (x *RBAC) review(ctx context.Context, c accessReviewer, which []Permission) {
	for _, n := range which {
		if n.Verb == "" {
			continue
		}
		resource, sub, _ := strings.Cut(n.Resource, "/")
		review := &authorizationv1.SelfSubjectAccessReview{}
		review.Spec.ResourceAttributes = &authorizationv1.ResourceAttributes{
			Namespace: strings.TrimSuffix(n.where(x.watched, x.leaseNamespace), apply.AllNamespaces),
			Verb:      n.Verb, Group: n.Group, Resource: resource, Subresource: sub, Name: n.Name,
		}
		decoded, err := c.Create(ctx, review, metav1.CreateOptions{})
		if err != nil {
			break
		}
		x.record(n.right(x.watched, x.leaseNamespace), n, !decoded.Status.Allowed)
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	for right, l := range x.missing {
		if x.now().Sub(l.seen) > denialTTL {
			delete(x.missing, right)
		}
	}
}

// missingPermissions are the needs that are lacking, in their order; those it cannot ask about are zero.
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

// recordDenial notes what the cluster answered to a request.
func (x *RBAC) recordDenial(right apply.Right) {
	right, n := x.lookup(right)
	x.record(right, n, true)
	select {
	case x.wake <- struct{}{}:
	default:
	}
}

// lookup finds the need for a right, which then has its name.
func (x *RBAC) lookup(right apply.Right) (apply.Right, Permission) {
	for _, n := range x.required {
		r := n.right(x.watched, x.leaseNamespace)
		same := r.Verb == right.Verb && (r.Resource == right.Resource ||
			right.Resource == apply.OwnerFinalizers && strings.HasSuffix(n.Resource, "/finalizers"))
		if same && (right.Namespace == "" || r.Namespace == apply.AllNamespaces || r.Namespace == right.Namespace) {
			return r, n
		}
	}
	group := strings.TrimPrefix(right.Resource, "events")
	return right, Permission{Optional: group == "" || group == ".events.k8s.io"}
}

// record notes that a right is lacking, or that it is there, and tells when that is news.
func (x *RBAC) record(right apply.Right, n Permission, missing bool) {
	x.mu.Lock()
	defer x.mu.Unlock()
	_, was := x.missing[right]
	switch {
	case missing:
		x.missing[right] = denial{n, x.now()}
	case was:
		delete(x.missing, right)
	}
	if missing && n.Cache {
		select {
		case <-x.cacheDenied:
		default:
			close(x.cacheDenied)
		}
	}
	switch {
	case missing && !was && n.Optional:
		x.log.Warn("the operator lacks a right", "right", right.String(), "for", n.Purpose, "without", n.Impact)
	case missing && !was:
		x.log.Error("the operator lacks a right", "right", right.String(), "for", n.Purpose, "without", n.Impact)
	case was && !missing:
		x.log.Info("the operator has a right that it lacked", "right", right.String())
	}
}

// missingForCache is a right that is lacking and without which the caches cannot be relied on. Those that are filled do
// without lists: where the API server can, it streams what there is into a watch.
func (x *RBAC) missingForCache(filled bool) (apply.Right, bool) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if len(x.missing) == 0 {
		return apply.Right{}, false
	}
	for _, n := range x.required {
		right := n.right(x.watched, x.leaseNamespace)
		if _, ok := x.missing[right]; ok && n.Cache && (n.Verb == "watch" || !filled) {
			return right, true
		}
	}
	return apply.Right{}, false
}

// Denies tells whether a right to a resource of the core group is lacking.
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

// Problems says which rights are lacking that addons cannot be kept without, in order.
func (x *RBAC) Problems() []string {
	x.mu.Lock()
	defer x.mu.Unlock()
	var out []string
	for right, l := range x.missing {
		if !l.permission.Optional {
			out = append(out, "no right to "+right.String())
		}
	}
	slices.Sort(out)
	return out
}

// maxDenialBytes bounds what is read of an answer to find out about a right.
const maxDenialBytes = 64 << 10

// wrap is a transport that sees which requests are denied.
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
		return resp, nil //nolint:nilerr // an answer of somebody else; who asked reads it
	}
	if status, ok := decoded.(*metav1.Status); ok {
		if right, ok := apply.Denied(apierrors.FromObject(status)); ok {
			d.rbac.recordDenial(right)
		}
	}
	return resp, nil
}

// readCloser reads from one and closes the other.
type readCloser struct {
	io.Reader
	io.Closer
}

type errReader struct{ err error }

func (b errReader) Read([]byte) (int, error) { return 0, b.err }
