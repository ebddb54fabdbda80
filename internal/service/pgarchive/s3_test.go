package pgarchive

import (
	"context"
	"io"
	"net"
	"net/url"
	"syscall"
	"testing"
)

func TestConnectionError_NamesTheCause(t *testing.T) {
	t.Parallel()
	for want, cause := range map[string]error{
		"cannot connect to the endpoint: cannot resolve its host name": &net.DNSError{IsNotFound: true},
		"cannot connect to the endpoint: connection refused":           &net.OpError{Err: syscall.ECONNREFUSED},
		"cannot connect to the endpoint: timed out":                    context.DeadlineExceeded,
		"cannot connect to the endpoint":                               io.EOF,
	} {
		if got := connectionError(&url.Error{URL: "https://localhost/bucket", Err: cause}); got.Error() != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
