package registry

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"syscall"
	"time"

	"github.com/google/go-containerregistry/pkg/v1/remote/transport"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
)

const (
	hintWait  = "retry later; if the error persists, check the registry"
	hintReach = "check that the registry is running and reachable"
)

// ErrNoLogin is a cause of fault.ChartMissing if the registry denied access, and the user has no login for it. The chart
// may then exist.
var ErrNoLogin = errors.New("no login for the registry")

// statusError is an unexpected HTTP status.
type statusError struct{ status int }

func (e *statusError) Error() string { return fmt.Sprintf("status %d", e.status) }

// explain converts a fetch error to a fault without using its text, which may contain a URL or the registry's response.
// outage reports whether the failure may be temporary, so that a cached archive can be used.
func (f *Fetcher) explain(req request, err error) (flt *fault.Fault, outage bool) {
	if own, ok := errors.AsType[*fault.Fault](err); ok {
		return own, own.Code == fault.Registry
	}
	if refused, ok := errors.AsType[*refusal](err); ok {
		return fault.New(fault.Chart, "%s: %s", req.subject(), refused).
			WithHint("%s", refused.hint).WithCause(err), refused.oversized
	}
	if proxy, ok := errors.AsType[*proxyError](err); ok {
		return registryFault(req, "cannot be reached: %s", proxy).
			WithHint("%s", proxy.hint(f.transport.userProxy)).WithCause(err), isTransient(proxy.status)
	}

	status := statusOf(err)
	flt = registryFault(req, "returned status %d", status)
	hint := "check that the reference points to a chart"
	switch {
	case status == 0:
		flt = networkFault(req, err, f.timeout)
		return flt.WithHint("%s", cmp.Or(flt.Hint, hintWait)), true
	case isMissing(status):
		flt, hint = fault.New(fault.ChartMissing, "%s not found", req.subject()), "check the chart reference and version"
		if req.index {
			hint = "check the repository URL"
		}
	case isDenied(status) && f.keychain != "":
		flt = fault.New(fault.ChartMissing, "%s not found, or access denied", req.subject())
		hint = "check the credentials for " + req.ref.Host + " in the --registry-config file, which on a server is the value registrySecret"
	case isDenied(status) && f.userLogin:
		flt = fault.New(fault.ChartMissing, "%s not found, or access denied", req.subject())
		hint = "for a private registry, run helm registry login " + req.ref.Host + " or pass --registry-config"
		if req.ref.Scheme == chart.SchemeHTTPS { // a registry login does not apply
			hint = "for a private repository, pass --registry-config with a Docker config file that has a login for " + req.ref.Host
		}
		if req.ref.Scheme == chart.SchemeHTTPS || !hasLogin(req.ref.Host) {
			err = errors.Join(err, ErrNoLogin)
		}
	case isDenied(status):
		flt = fault.New(fault.ChartMissing, "%s not found, or not public", req.subject())
		hint = "charts are pulled anonymously; for a private registry, an admin can set the value registrySecret of zae's chart"
	case status == http.StatusTooManyRequests:
		hint = "the registry is rate limiting; retry later, pin the digest or use a mirror"
	case isTransient(status):
		hint = hintWait
	}

	return flt.WithHint("%s", hint).WithCause(err), isTransient(status)
}

// errorCode matches OCI error codes such as DENIED, the only part of a response body that is safe to display.
var errorCode = lazy.Regexp(`^[A-Z_]{1,40}$`)

// explainPush is like explain, for a push.
func explainPush(req request, err error) error {
	if own, ok := errors.AsType[*fault.Fault](err); ok {
		return own
	}
	if refused, ok := errors.AsType[*refusal](err); ok {
		return fault.New(fault.Registry, "%s: %s", req.subject(), refused).WithHint("%s", refused.hint).WithCause(err)
	}
	if errors.Is(err, context.Canceled) {
		return err
	}

	resp, ok := errors.AsType[*transport.Error](err)
	if !ok {
		flt := networkFault(req, err, pushTimeout)
		if flt.Hint == "" {
			return flt.WithHint("retry; if the error persists, check the registry and your Docker credential configuration")
		}
		return flt
	}

	code := ""
	if len(resp.Errors) > 0 && errorCode().MatchString(string(resp.Errors[0].Code)) {
		code = ", " + string(resp.Errors[0].Code)
	}

	login := fmt.Sprintf("run helm registry login %s or docker login %[1]s", req.ref.Host)
	const immutable = "the tag may be immutable; increase the version in Chart.yaml"
	hint := map[int]string{
		http.StatusUnauthorized:          login,
		http.StatusForbidden:             login,
		http.StatusNotFound:              "check the path; some registries require creating the repository first",
		http.StatusConflict:              immutable,
		http.StatusPreconditionFailed:    immutable,
		http.StatusRequestEntityTooLarge: chart.HintSize,
	}[resp.StatusCode]

	return registryFault(req, "rejected the push (status %d%s)", resp.StatusCode, code).
		WithHint("%s", cmp.Or(hint, "check the registry's logs")).WithCause(err)
}

// networkFault describes a request that got no response. It has no hint if the cause is unknown.
func networkFault(req request, err error, timeout time.Duration) *fault.Fault {
	var dns *net.DNSError
	var netErr net.Error
	var op *net.OpError
	var hint string
	what := "failed: the connection broke or the response was invalid"
	switch {
	case errors.Is(err, context.DeadlineExceeded):
		what, hint = "did not respond within "+timeout.String(), hintReach
	case errors.Is(err, context.Canceled):
		what = "did not respond before the request was canceled"
	case errors.As(err, &op) && op.Op == "proxyconnect":
		what, hint = "cannot be reached: the connection to the proxy failed", "check HTTPS_PROXY or, for a server, fetchProxy.url"
	case errors.As(err, &dns) && dns.IsNotFound:
		what, hint = "cannot be reached: no such host", "check the host in the reference"
	case errors.As(err, &dns):
		what, hint = "cannot be reached: DNS lookup failed", hintReach
	case errors.Is(err, syscall.ECONNREFUSED):
		what, hint = "cannot be reached: connection refused", hintReach
	case errors.As(err, new(x509.UnknownAuthorityError)):
		what, hint = "has a TLS certificate signed by an unknown authority", UnknownAuthorityHint(os.Getenv)
	case errors.As(err, new(x509.HostnameError)):
		what, hint = "has a TLS certificate for a different host", "use a host name that the certificate lists; "+
			"if only pods get this error, a wildcard DNS record may cover the node's search domain"
	case errors.As(err, new(*tls.CertificateVerificationError)):
		what, hint = "has an expired or invalid TLS certificate", "renew the certificate, or check the system clock"
	case errors.Is(err, io.EOF), errors.Is(err, syscall.ECONNRESET):
		// Keep the default message. For a loopback registry, err also includes the failed HTTPS attempt, which would
		// match the next case.
	case IsPlainHTTP(err):
		what, hint = "does not support HTTPS", "enable TLS; for a registry on this machine, use --allow-loopback-registry "+req.ref.Host
	case errors.As(err, &netErr) && netErr.Timeout():
		what, hint = "timed out", hintReach
	}

	return registryFault(req, "%s", what).WithHint("%s", hint).WithCause(err)
}

func registryFault(req request, format string, args ...any) *fault.Fault {
	return fault.New(fault.Registry, "%s: the registry %s %s", req.subject(), req.ref.Host, fmt.Sprintf(format, args...))
}

// statusOf returns the HTTP status in err, or 0.
func statusOf(err error) int {
	if e, ok := errors.AsType[*statusError](err); ok {
		return e.status
	}
	if e, ok := errors.AsType[*transport.Error](err); ok {
		return e.StatusCode
	}
	return 0
}

func isMissing(status int) bool {
	return status == http.StatusNotFound || status == http.StatusGone
}

func isDenied(status int) bool {
	return status == http.StatusUnauthorized || status == http.StatusForbidden
}

func isTransient(status int) bool {
	return status >= 500 || status == http.StatusTooManyRequests || status == http.StatusRequestTimeout
}

// IsPlainHTTP reports whether a request failed because the server does not support HTTPS.
func IsPlainHTTP(err error) bool {
	return errors.As(err, new(tls.RecordHeaderError)) || errors.Is(err, http.ErrSchemeMismatch)
}
