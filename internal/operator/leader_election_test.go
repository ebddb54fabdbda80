package operator

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"testing"
	"time"

	"k8s.io/client-go/tools/leaderelection/resourcelock"

	"zaentrum.io/zae/internal/kube/fence"
)

// lease is a fake lock.
type lease struct {
	resourcelock.Interface
	err    error
	during func()
}

func (*lease) Identity() string { return "me" }

func (l *lease) Create(ctx context.Context, r resourcelock.LeaderElectionRecord) error {
	return l.Update(ctx, r)
}

func (l *lease) Update(context.Context, resourcelock.LeaderElectionRecord) error {
	if l.during != nil {
		l.during()
	}
	return l.err
}

func TestFence_OnlyLeaderWrites(t *testing.T) {
	t.Parallel()
	at := time.Now()
	l := &lease{}
	lock := &fence.Lock{Interface: l, RenewDeadline: renewDeadline, Now: func() time.Time { return at }}
	mine, released := resourcelock.LeaderElectionRecord{HolderIdentity: "me"}, resourcelock.LeaderElectionRecord{}
	sent := 0
	next := roundTripper(func(*http.Request) (*http.Response, error) {
		sent++
		return nil, errors.New("sent")
	})
	transport, events := writeOnlyIf(lock.Held)(next), writeOnlyIf(lock.HeldOrReleased)(next)
	expect := func(want bool, when string) {
		t.Helper()
		before := sent
		r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, "https://example.org/", strings.NewReader("{}"))
		if err != nil {
			t.Fatal(err)
		}
		if _, err = events.RoundTrip(r); (sent > before) != want { //nolint:bodyclose // there is none
			t.Errorf("%s: an event was sent: %t, %v", when, sent > before, err)
		}
	}
	writes := func(want bool, when string) {
		t.Helper()
		for _, method := range []string{http.MethodPost, http.MethodPut, http.MethodPatch, http.MethodDelete} {
			before := sent
			r, err := http.NewRequestWithContext(t.Context(), method, "https://example.org/", strings.NewReader("{}"))
			if err != nil {
				t.Fatal(err)
			}
			_, err = transport.RoundTrip(r) //nolint:bodyclose // there is none
			if (sent > before) != want || errors.Is(err, errNotLeading) == want {
				t.Errorf("%s: %s was sent: %t, %v", when, method, sent > before, err)
			}
		}
		r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, "https://example.org/", http.NoBody)
		if err != nil {
			t.Fatal(err)
		}
		before := sent
		_, _ = transport.RoundTrip(r) //nolint:bodyclose // there is none
		if sent == before {
			t.Errorf("%s: nothing can be read", when)
		}
	}
	writes(false, "before it leads")
	l.err = errors.New("refused")
	_ = lock.Create(t.Context(), mine)
	writes(false, "when it was refused the lease")
	l.err = nil
	_ = lock.Create(t.Context(), mine)
	writes(true, "leading")
	at = at.Add(renewDeadline - time.Millisecond)
	writes(true, "just before the deadline")
	at = at.Add(time.Millisecond)
	writes(false, "frozen until the deadline")
	expect(false, "frozen until the deadline")
	_ = lock.Update(t.Context(), mine)
	writes(true, "leading again")

	// The deadline counts from when the renewal was sent.
	l.during = func() { at = at.Add(renewDeadline) }
	_ = lock.Update(t.Context(), mine)
	writes(false, "frozen while it renewed")
	l.during = nil
	_ = lock.Update(t.Context(), mine)
	writes(true, "leading again")

	// During suspend, only the wall clock advances.
	awake := at
	at = awake.Round(0).Add(renewDeadline)
	writes(false, "after a sleep")
	at = awake
	_ = lock.Update(t.Context(), mine)
	at = awake.Add(-time.Hour)
	writes(true, "with the clock set back")

	l.during = func() { writes(false, "releasing the lease") }
	_ = lock.Update(t.Context(), released)
	writes(false, "released")
	expect(true, "released")
	_ = lock.Update(t.Context(), released)
	expect(true, "released once more")

	l.during = nil
	_ = lock.Update(t.Context(), mine)
	expect(true, "leading once more")
	at = at.Add(renewDeadline)
	_ = lock.Update(t.Context(), released)
	expect(false, "released after it was lost")
}
