package proxy

import (
	"context"
	"errors"
	"net"
	"os"
	"slices"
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
	for name, tc := range map[string]redialCase{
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
		t.Run(name, func(t *testing.T) { tc.check(t, Redial{}) })
	}
}

func TestRedial_SharedAddon(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]redialCase{
		"routing catches up":        {[]fakeAttempt{refused, unanswered, refused, connects}, 1500 * ms, nil},
		"a slow DNS server or link": {[]fakeAttempt{{takes: 4900 * ms}, unanswered, unanswered, unanswered}, 4900 * ms, nil},
		"ICMP errors are limited":   {[]fakeAttempt{refused, unanswered, unanswered, unanswered}, 1900 * ms, refused.err},
	} {
		t.Run(name, func(t *testing.T) { tc.check(t, sharedRedial) })
	}
}

func TestRedial_ShortInterval(t *testing.T) {
	t.Parallel()
	redial := Redial{Interval: 100 * ms}
	redialCase{[]fakeAttempt{refused, unanswered, connects}, 200 * ms, nil}.check(t, redial)
	redialCase{slices.Repeat([]fakeAttempt{refused}, 16), RedialTime, refused.err}.check(t, redial)
}

// redialCase lists every attempt that must be made, and when and how they end.
type redialCase struct {
	attempts []fakeAttempt
	takes    time.Duration
	err      error
}

func (tc redialCase) check(t *testing.T, redial Redial) {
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
		conn, err := redial.connect(t.Context(), fakeDial)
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
}

func TestRedial_StopsWithItsContext(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), 250*ms)
		defer cancel()
		start := time.Now()
		_, err := Redial{}.connect(ctx, func(context.Context) (net.Conn, error) { return nil, syscall.ECONNREFUSED })
		if took := time.Since(start); took != 250*ms || !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("got %v after %s, want the context's error at its deadline", err, took)
		}
	})
}
