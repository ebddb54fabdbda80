package proxy

import (
	"context"
	"errors"
	"net"
	"syscall"
	"testing"
)

func TestWithRedial(t *testing.T) {
	t.Parallel()
	refused, noRoute := syscall.ECONNREFUSED, syscall.EHOSTUNREACH
	for name, results := range map[string][]error{
		"routing catches up": {noRoute, refused, nil},
		"the addon is down":  {refused, refused, refused, refused},
		"a blocked address":  {errBlockedAddress},
	} {
		calls := 0
		fakeDial := func(context.Context, string, string) (net.Conn, error) {
			calls++
			return nil, results[min(calls, len(results))-1]
		}
		_, err := withRedial(fakeDial, 0)(t.Context(), "tcp", "notes:80")
		if calls != len(results) || !errors.Is(err, results[len(results)-1]) {
			t.Errorf("%s: got %v after %d attempts", name, err, calls)
		}
	}
}
