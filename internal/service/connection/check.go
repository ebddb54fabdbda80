package connection

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"strings"
	"syscall"
	"time"

	"zaentrum.io/zae/internal/base/netguard"
)

// timeout limits each call of Ping and Distinct.
const timeout = 15 * time.Second

// Reasons in an Error.
const (
	ReasonAddressRefused       = "AddressRefused"
	ReasonUnreachable          = "Unreachable"
	ReasonAuthenticationFailed = "AuthenticationFailed"
	ReasonConnectionFailed     = "ConnectionFailed"
	// ReasonNoModels means that a gateway accepts the connection, but has nothing to serve.
	ReasonNoModels = "NoModels"
	// ReasonNotChecked means that no connection was attempted.
	ReasonNotChecked = "NotChecked"
)

// Error is a failed check. Its message is the same for each failure with the same cause.
type Error struct{ Reason, Message string }

func (e *Error) Error() string { return e.Message }

// IsRefused reports whether a check failed because nothing accepts connections at the address.
func IsRefused(err error) bool {
	e, ok := errors.AsType[*Error](err)
	return ok && e.Message == syscall.ECONNREFUSED.Error()
}

// ErrSameServer means that a connection leads to the old datastore or to one of its replicas.
var ErrSameServer = errors.New("both connections lead to the same server")

var errAuthentication = &Error{ReasonAuthenticationFailed, "the server rejected the credentials"}

func failure(format string, args ...any) *Error {
	return &Error{ReasonConnectionFailed, fmt.Sprintf(format, args...)}
}

// Dialer opens every connection of a check. It also resolves the host.
type Dialer func(ctx context.Context, network, address string) (net.Conn, error)

// GuardedDialer refuses the addresses that chart downloads refuse, and those that the optional deny reports. It checks
// each resolved address just before connecting, which defeats DNS rebinding.
func GuardedDialer(deny func(netip.AddrPort) (string, bool)) Dialer {
	d := net.Dialer{
		Timeout: timeout / 3,
		ControlContext: func(_ context.Context, _, address string, _ syscall.RawConn) error {
			resolved, _ := netip.ParseAddrPort(address) // an invalid address is refused
			if why := netguard.RefuseAddress(resolved.Addr(), netguard.OnPort(resolved.Port(), deny)); why != "" {
				return &Error{ReasonAddressRefused, "refusing to connect to " + why}
			}
			return nil
		},
	}
	return d.DialContext
}

// InNamespace returns a dialer that finds the Services of a namespace by their short names, as that namespace's pods do.
// It returns nil if d is nil.
func (d Dialer) InNamespace(namespace string) Dialer {
	if d == nil {
		return nil
	}
	return func(ctx context.Context, network, address string) (net.Conn, error) {
		if host, port, err := net.SplitHostPort(address); err == nil && !strings.ContainsAny(host, ".:") {
			conn, err := d(ctx, network, net.JoinHostPort(host+"."+namespace+".svc", port))
			if e, ok := errors.AsType[*net.DNSError](err); !ok || !e.IsNotFound {
				return conn, err
			}
		}
		return d(ctx, network, address)
	}
}

// Ping connects with the credentials of c. It returns nil or an *Error.
func (d Dialer) Ping(ctx context.Context, c Connection) error {
	return d.check(ctx, c, func(ctx context.Context, dial Dialer) error { return c.protocol.ping(ctx, dial, c) })
}

// Distinct returns nil if it establishes that every host of next is another server than old. Otherwise it returns
// ErrSameServer or an *Error. The credentials of old are sent only to old.
func (d Dialer) Distinct(ctx context.Context, next, old Connection) error {
	if next.protocol.distinct == nil {
		return nil
	}
	return d.check(ctx, next, func(ctx context.Context, dial Dialer) error { return next.protocol.distinct(ctx, dial, next, old) })
}

// check runs a client library. Closing its connections on timeout stops it even where it ignores the context.
func (d Dialer) check(ctx context.Context, c Connection, run func(context.Context, Dialer) error) (err error) {
	if d == nil {
		return &Error{ReasonNotChecked, "the controller runs with --check-connections=false"}
	}
	if c.unchecked != "" {
		return &Error{ReasonNotChecked, c.unchecked}
	}

	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	defer func() {
		if recover() != nil {
			err = failure("the server's response is malformed")
		}
	}()

	err = run(ctx, func(dialCtx context.Context, network, address string) (net.Conn, error) {
		conn, err := d(dialCtx, network, address)
		if err != nil {
			return nil, dialError(err)
		}
		context.AfterFunc(ctx, func() { _ = conn.Close() })
		return conn, nil
	})
	switch {
	case err == nil, errors.Is(err, ErrSameServer):
		return err
	case ctx.Err() != nil:
		return &Error{ReasonUnreachable, "the connection timed out"}
	}

	return redact(err)
}

func dialError(err error) *Error {
	if e, ok := errors.AsType[*Error](err); ok {
		return e
	}
	if _, ok := errors.AsType[*net.DNSError](err); ok {
		return &Error{ReasonUnreachable, "cannot resolve the host"}
	}
	if errno, ok := errors.AsType[syscall.Errno](err); ok {
		return &Error{ReasonUnreachable, errno.Error()}
	}
	return &Error{ReasonUnreachable, "the connection timed out"}
}

// redact replaces a library's error, whose text can quote the URI or the server.
func redact(err error) *Error {
	if e, ok := errors.AsType[*Error](err); ok {
		return e
	}
	if _, ok := errors.AsType[*tls.CertificateVerificationError](err); ok {
		return failure("the server's certificate is not trusted")
	}
	return failure("the handshake failed; check the port and the TLS settings")
}

// oldServerError attributes a failure to the old datastore.
func oldServerError(err error) *Error {
	e := redact(err)
	return &Error{e.Reason, "cannot query the old datastore: " + e.Message}
}

// distinctByCredentials compares servers that have no identity to ask for, or whose replicas each have their own. next
// has accepted its credentials, so a server that rejects them is another one.
func distinctByCredentials(ctx context.Context, dial Dialer, next, old Connection) error {
	if err := old.protocol.ping(ctx, dial, old); err != nil {
		return oldServerError(err)
	}
	old.Username, old.Password = next.Username, next.Password
	switch err := old.protocol.ping(ctx, dial, old); {
	case err == nil:
		return failure("the old datastore accepts the new credentials too, so both may be the same server")
	case redact(err).Reason != ReasonAuthenticationFailed:
		return oldServerError(err)
	}
	return nil
}

// withTLS returns a Dialer that starts TLS, unless config is nil. Libraries leave that to a custom dialer.
func (d Dialer) withTLS(config *tls.Config) Dialer {
	if config == nil {
		return d
	}
	return func(ctx context.Context, network, address string) (net.Conn, error) {
		conn, err := d(ctx, network, address)
		if err != nil {
			return nil, err
		}
		config := config.Clone()
		if config.ServerName == "" {
			config.ServerName, _, _ = net.SplitHostPort(address)
		}
		secure := tls.Client(conn, config)
		return secure, secure.HandshakeContext(ctx)
	}
}
