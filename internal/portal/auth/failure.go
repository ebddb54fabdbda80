package auth

import (
	"cmp"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/url"
	"os"
	"sync"

	"github.com/coreos/go-oidc/v3/oidc"
)

// responseError describes an unusable response in words that are safe to show to any caller.
type responseError string

func (e responseError) Error() string { return string(e) }

// statusError is an error response from the issuer.
type statusError struct {
	status int
	path   string
}

func (e *statusError) Error() string { return fmt.Sprintf("HTTP %d from %s", e.status, e.path) }

// lastFailure holds the cause of the last failed request to the issuer.
type lastFailure struct {
	log *slog.Logger // may be nil

	mu      sync.Mutex
	summary string
}

// record stores the outcome of a request. It logs a failure only if the cause has changed.
func (f *lastFailure) record(err error) {
	summary := summarize(err)
	f.mu.Lock()
	defer f.mu.Unlock()
	if err != nil && summary != f.summary && f.log != nil {
		f.log.Warn("request to the issuer failed", "reason", summary, "error", fmt.Sprintf("%.500s", err))
	}
	f.summary = summary
}

func (f *lastFailure) cause() string {
	f.mu.Lock()
	defer f.mu.Unlock()
	return cmp.Or(f.summary, "timed out") // the caller stopped waiting before the request ended
}

// summarize classifies an error. Unauthenticated callers see the result, so it omits IP addresses and response bodies.
func summarize(err error) string {
	var (
		response responseError
		status   *statusError
		mismatch *oidc.IssuerMismatchError
	)
	switch {
	case err == nil:
		return ""
	case errors.As(err, &response):
		return string(response)
	case errors.As(err, &status):
		return status.Error()
	case errors.As(err, &mismatch):
		return fmt.Sprintf("it identifies itself as %.200q; --issuer must match that exactly", mismatch.Discovered)
	case errors.As(err, new(x509.UnknownAuthorityError)):
		return "its certificate is signed by an unknown authority; pass the CA with zae install --set-file privateCA=FILE"
	case errors.As(err, new(x509.HostnameError)):
		return "its certificate is not valid for its host name"
	case errors.As(err, new(*tls.CertificateVerificationError)):
		return "its certificate is expired or invalid"
	case errors.Is(err, http.ErrSchemeMismatch):
		return "it does not serve https"
	case errors.As(err, new(*net.DNSError)):
		return "its host name does not resolve; check DNS, or set the value hostAliases"
	case os.IsTimeout(err):
		return "timed out"
	case errors.As(err, new(*url.Error)):
		return "the connection failed"
	default:
		return "invalid response"
	}
}
