package proxy

import (
	"context"
	"net"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"
)

func TestSharedDialer_MakesOneAttemptWhileAnAddressIsDown(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		var attempts, refusals atomic.Int32
		d := &sharedDialer{dialOnce: func(context.Context, string, string) (net.Conn, error) {
			if attempts.Add(1) <= refusals.Load() {
				return nil, syscall.ECONNREFUSED
			}
			return fakeConn{}, nil
		}}

		for _, step := range []struct {
			name, addr         string
			refusals, attempts int32
			clientGivesUp      bool
		}{
			{name: "the addon goes down", addr: "a:80", refusals: 4, attempts: 4},
			{name: "it is still down", addr: "a:80", refusals: 1, attempts: 1},
			{name: "another addon rolls out", addr: "b:80", refusals: 2, attempts: 3},
			{name: "the addon returns", addr: "a:80", attempts: 1},
			{name: "a client gives up during its next rollout", addr: "a:80", refusals: 1, attempts: 1, clientGivesUp: true},
			{name: "the next client waits", addr: "a:80", refusals: 2, attempts: 3},
		} {
			attempts.Store(0)
			refusals.Store(step.refusals)
			patience := time.Minute
			if step.clientGivesUp {
				patience = 100 * ms
			}

			ctx, cancel := context.WithTimeout(t.Context(), patience)
			_, err := d.dial(ctx, "tcp", step.addr)
			cancel()
			if wantFailure := step.refusals == step.attempts; (err != nil) != wantFailure || attempts.Load() != step.attempts {
				t.Errorf("%s: got %v after %d attempts, want %d attempts", step.name, err, attempts.Load(), step.attempts)
			}
		}
	})
}
