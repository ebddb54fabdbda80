// Package idempotency implements the Idempotency-Key header, which makes POST and PATCH safe to retry.
package idempotency

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"log/slog"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/store"
	"zaentrum.io/zae/internal/telemetry"
)

const (
	keyTTL = 24 * time.Hour
	// attemptGrace is added to the request timeout before an unfinished attempt is considered abandoned.
	attemptGrace = 10 * time.Second
	maxKey       = 255
)

// Keys tracks idempotency keys in the database, so that they apply across replicas.
type Keys struct {
	Store          store.Store
	RequestTimeout time.Duration
	Log            *slog.Logger
	Now            func() time.Time
	// StoreTimeout limits storing the outcome. It should be shorter than attemptGrace.
	StoreTimeout time.Duration
}

// Attempt is one execution of a request with a key. A nil Attempt is valid, and represents a request without one.
type Attempt struct {
	id, token, suffix string
	resumed           bool // an earlier attempt may have written something
	wrote             bool // this attempt may have written something
}

type attemptKey struct{}

// From returns the attempt that Do attached to ctx, or nil.
func From(ctx context.Context) *Attempt {
	a, _ := ctx.Value(attemptKey{}).(*Attempt)
	return a
}

// Do runs do, or replays the stored response if the caller has already completed this request.
func Do[In, Out any](s *Keys, secrets KeyDeriver, c *httpx.Call, in In, do func(*httpx.Call, In) (Out, error)) (out Out, err error) {
	key, err := parseKey(c.Request.Header)
	if err != nil {
		return out, err
	}
	if key == "" {
		return do(c, in)
	}

	a := &Attempt{id: digest(c.Caller, key), token: NewSuffix(), suffix: NewSuffix()}
	sum, err := fingerprint(c, secrets, key, in)
	if err != nil {
		return out, err
	}

	now := s.Now()
	begun, err := s.Store.BeginRequest(c.WriteCtx, store.Request{
		ID:          a.id,
		Fingerprint: sum,
		Attempt:     a.token,
		Suffix:      a.suffix,
		At:          now,
		BusyUntil:   now.Add(s.RequestTimeout + attemptGrace),
		Expires:     now.Add(keyTTL),
	})
	if err != nil {
		return out, err
	}

	switch begun.State {
	case store.RequestMismatch:
		return out, fault.New(fault.KeyReused, "the %s was already used for a different request", apitype.HeaderIdempotencyKey).
			WithHint("use a new key for each request, and reuse it only for retries")
	case store.RequestBusy:
		return out, httpx.RetryAfter(fault.New(fault.InFlight, "a request with this key is still in progress").
			WithHint("retry in a moment"), time.Second)
	case store.RequestDone:
		if err := json.Unmarshal(begun.Response, &out); err != nil {
			return out, fmt.Errorf("decode stored response: %w", err)
		}
		c.Header.Set(apitype.HeaderReplayed, "true")
		return out, nil
	case store.RequestNew, store.RequestResumed:
	}

	a.resumed, a.suffix = begun.State == store.RequestResumed, begun.Suffix
	c.WriteCtx = context.WithValue(c.WriteCtx, attemptKey{}, a)
	var response []byte
	err = fault.New(fault.Internal, "panic") // overwritten unless the handler panics
	defer func() { s.finish(c, a, response, err) }()

	if out, err = do(c, in); err == nil {
		response, err = json.Marshal(out)
	}
	return out, err
}

// finish stores an attempt's outcome. If that fails, the next attempt recovers it from the cluster.
func (s *Keys) finish(c *httpx.Call, a *Attempt, response []byte, failed error) {
	// The write may have used up the request timeout.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(c.Request.Context()), s.StoreTimeout)
	defer cancel()
	var err error
	switch {
	case failed == nil:
		err = s.Store.CompleteRequest(ctx, a.id, a.token, response)
	case a.resumed, a.wrote && isAmbiguous(failed):
		err = s.Store.ReleaseRequest(ctx, a.id, a.token)
	default: // nothing changed, so a corrected request may reuse the key
		err = s.Store.DeleteRequest(ctx, a.id, a.token)
	}
	if err != nil {
		s.Log.WarnContext(ctx, "cannot store the result of an idempotent request", telemetry.KeyError, fault.From(err).Error())
	}
}

// isAmbiguous reports whether a write may have taken effect despite the error.
func isAmbiguous(err error) bool {
	return slices.Contains([]fault.Code{fault.Cluster, fault.Internal, fault.Database, fault.Unavailable}, fault.CodeOf(err))
}

func parseKey(header http.Header) (string, error) {
	values := header.Values(apitype.HeaderIdempotencyKey)
	if len(values) == 0 {
		return "", nil
	}
	key := values[0]
	unprintable := strings.ContainsFunc(key, func(r rune) bool { return r < ' ' || r > '~' })
	if len(values) > 1 || key == "" || len(key) > maxKey || unprintable {
		return "", httpx.Malformed("%s must be a single value of at most %d printable ASCII characters", apitype.HeaderIdempotencyKey, maxKey).
			WithHint("use a random UUID")
	}
	return key, nil
}

// digest hashes length-prefixed parts.
func digest(parts ...string) string {
	sum := sha256.New()
	for _, part := range parts {
		_, _ = fmt.Fprintf(sum, "%d:%s", len(part), part)
	}
	return base64.RawURLEncoding.EncodeToString(sum.Sum(nil))
}

// SecretSuffix returns the name suffix for the request's Secret. It is the same for all attempts with one key.
func (a *Attempt) SecretSuffix() string {
	if a == nil {
		return NewSuffix()
	}
	return a.suffix
}

// MarkWriting must be called before each write to the cluster.
func (a *Attempt) MarkWriting() {
	if a != nil {
		a.wrote = true
	}
}

// IgnoreAlreadyExists ignores an AlreadyExists error from creating the request's Secret. The name is random and
// specific to the idempotency key, so only an earlier attempt can have created the Secret.
func (a *Attempt) IgnoreAlreadyExists(err error) error {
	if a != nil && apierrors.IsAlreadyExists(err) {
		return nil
	}
	return err
}

// Annotate records which request produces the addon's next generation, atomically with the write.
func (a *Attempt) Annotate(r *cluster.Resource) {
	if a == nil {
		r.SetAnnotation(v1alpha1.AnnotationRequest, "")
		return
	}
	r.SetAnnotation(v1alpha1.AnnotationRequest, a.id+"."+strconv.FormatInt(r.Object.GetGeneration()+1, 10))
}

// EarlierWrite returns the addon and the generation that an earlier attempt wrote, or nil if none got that far.
func (a *Attempt) EarlierWrite(ctx context.Context, c *cluster.Client, name string) (*cluster.Resource, int64, error) {
	if a == nil || !a.resumed {
		return nil, 0, nil
	}
	r, err := c.Get(ctx, name)
	if fault.CodeOf(err) == fault.NotFound {
		return nil, 0, nil
	}
	if err != nil {
		return nil, 0, err
	}
	id, suffix, _ := strings.Cut(r.Object.GetAnnotations()[v1alpha1.AnnotationRequest], ".")
	generation, _ := strconv.ParseInt(suffix, 10, 64) // 0 if the annotation is missing or malformed
	if id != a.id || generation == 0 {
		return nil, 0, nil
	}
	return r, generation, nil
}

// NewSuffix returns ten random characters for use in an object's name.
func NewSuffix() string { return strings.ToLower(rand.Text()[:10]) }
