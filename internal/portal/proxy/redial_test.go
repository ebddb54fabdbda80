package proxy

import (
	"context"
	"errors"
	"net"
	"os"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"zaentrum.io/zae/internal/base/async"
)

// fakeAttempt is how long one attempt to connect takes, and its error.
type fakeAttempt struct {
	takes time.Duration
	err   error
}

type fakeConn struct {
	net.Conn
	open *atomic.Int32
}

func (c fakeConn) Close() error {
	c.open.Add(-1)
	return nil
}

func TestRedial(t *testing.T) {
	t.Parallel()
	const ms = time.Millisecond
	var (
		connects   = fakeAttempt{}
		slow       = fakeAttempt{takes: 1200 * ms}
		refused    = fakeAttempt{err: syscall.ECONNREFUSED}
		noRoute    = fakeAttempt{err: syscall.EHOSTUNREACH}
		unanswered = fakeAttempt{takes: 5 * time.Second, err: os.ErrDeadlineExceeded}
		blocked    = fakeAttempt{err: errBlockedAddress}
		unknown    = fakeAttempt{err: &net.DNSError{IsNotFound: true}}
	)
	for name, tc := range map[string]struct {
		attempts []fakeAttempt
		takes    time.Duration
		err      error
	}{
		"the first attempt connects":       {[]fakeAttempt{connects}, 0, nil},
		"routing catches up":               {[]fakeAttempt{noRoute, refused, connects}, 1000 * ms, nil},
		"routed to a deleted pod":          {[]fakeAttempt{unanswered, unanswered, connects}, 1000 * ms, nil},
		"a slow DNS server or link":        {[]fakeAttempt{slow, slow, slow}, slow.takes, nil},
		"the last attempt has all of 5 s":  {[]fakeAttempt{refused, refused, refused, {takes: 4900 * ms}}, 6400 * ms, nil},
		"a slow attempt outlasts the rest": {[]fakeAttempt{{takes: 2000 * ms}, refused, refused, refused}, 2000 * ms, nil},
		"two attempts connect at once":     {[]fakeAttempt{{takes: 700 * ms}, {takes: 200 * ms}}, 700 * ms, nil},
		"the addon is down":                {[]fakeAttempt{refused, refused, refused, refused}, 1500 * ms, refused.err},
		"its node is down":                 {[]fakeAttempt{unanswered, unanswered, unanswered, unanswered}, 6500 * ms, unanswered.err},
		"a blocked address":                {[]fakeAttempt{blocked}, 0, blocked.err},
		"a blocked address later":          {[]fakeAttempt{unanswered, blocked}, 500 * ms, blocked.err},
		"no such Service":                  {[]fakeAttempt{unknown}, 0, unknown.err},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var calls, open atomic.Int32
				fakeDial := func(ctx context.Context) (net.Conn, error) {
					attempt := tc.attempts[min(int(calls.Add(1)), len(tc.attempts))-1]
					if !async.Sleep(ctx, attempt.takes) {
						return nil, ctx.Err()
					}
					if attempt.err != nil {
						return nil, attempt.err
					}
					open.Add(1)
					return fakeConn{open: &open}, nil
				}

				start := time.Now()
				conn, err := redial(t.Context(), fakeDial)
				if took := time.Since(start); took != tc.takes || !errors.Is(err, tc.err) {
					t.Errorf("got %v after %s, want %v after %s", err, took, tc.err, tc.takes)
				}
				if err == nil {
					_ = conn.Close()
				}

				time.Sleep(time.Minute)
				if int(calls.Load()) != len(tc.attempts) || open.Load() != 0 {
					t.Errorf("made %d attempts and left %d connections open, want %d and 0", calls.Load(), open.Load(), len(tc.attempts))
				}
			})
		})
	}
}

func TestRedial_StopsWithItsContext(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), redialInterval/2)
		defer cancel()
		start := time.Now()
		_, err := redial(ctx, func(context.Context) (net.Conn, error) { return nil, syscall.ECONNREFUSED })
		if took := time.Since(start); took != redialInterval/2 || !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("got %v after %s, want the context's error at its deadline", err, took)
		}
	})
}
