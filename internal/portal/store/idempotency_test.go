package store_test

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"zaentrum.io/zae/internal/portal/store"
)

// sent returns an attempt made the given number of minutes after noon.
func sent(id, asked, attempt string, minutes int) store.Request {
	at := noon().Add(time.Duration(minutes) * time.Minute)
	return store.Request{
		ID: id, Fingerprint: asked, Attempt: attempt, Suffix: "suffix-" + attempt,
		At: at, BusyUntil: at.Add(30 * time.Second), Expires: at.Add(24 * time.Hour),
	}
}

func TestBeginRequest_States(t *testing.T) {
	t.Parallel()
	each(t, func(t *testing.T, s store.Store) {
		begin := func(r store.Request, want store.RequestStatus) {
			t.Helper()
			got, err := s.BeginRequest(t.Context(), r)
			if err != nil || got.State != want.State || got.Suffix != want.Suffix || string(got.Response) != string(want.Response) {
				t.Fatalf("got %+v, %v, want %+v", got, err, want)
			}
		}
		do := func(err error) {
			t.Helper()
			if err != nil {
				t.Fatal(err)
			}
		}
		ctx := t.Context()
		begin(sent("a", "x", "1", 0), store.RequestStatus{State: store.RequestNew, Suffix: "suffix-1"})
		begin(sent("a", "x", "1", 0), store.RequestStatus{State: store.RequestNew, Suffix: "suffix-1"}) // the same attempt
		begin(sent("a", "x", "2", 0), store.RequestStatus{State: store.RequestBusy})
		begin(sent("a", "y", "3", 0), store.RequestStatus{State: store.RequestMismatch})
		begin(sent("b", "y", "4", 0), store.RequestStatus{State: store.RequestNew, Suffix: "suffix-4"})
		// After the first attempt times out, the next resumes with the same suffix.
		begin(sent("a", "x", "5", 1), store.RequestStatus{State: store.RequestResumed, Suffix: "suffix-1"})
		// The first attempt can no longer change the record.
		do(s.CompleteRequest(ctx, "a", "1", []byte("late")))
		do(s.DeleteRequest(ctx, "a", "1"))
		begin(sent("a", "x", "6", 1), store.RequestStatus{State: store.RequestBusy})
		do(s.ReleaseRequest(ctx, "a", "5"))
		begin(sent("a", "x", "6", 1), store.RequestStatus{State: store.RequestResumed, Suffix: "suffix-1"})
		do(s.CompleteRequest(ctx, "a", "6", []byte(`{"a":1}`)))
		begin(sent("a", "x", "7", 2), store.RequestStatus{State: store.RequestDone, Response: []byte(`{"a":1}`)})
		begin(sent("a", "y", "8", 2), store.RequestStatus{State: store.RequestMismatch})
		do(s.DeleteRequest(ctx, "b", "4"))
		begin(sent("b", "z", "9", 2), store.RequestStatus{State: store.RequestNew, Suffix: "suffix-9"})
		// The key expires after a day.
		begin(sent("a", "y", "10", 24*60), store.RequestStatus{State: store.RequestNew, Suffix: "suffix-10"})
	})
}

func TestBeginRequest_Concurrently(t *testing.T) {
	t.Parallel()
	each(t, func(t *testing.T, s store.Store) {
		var (
			all sync.WaitGroup
			mu  sync.Mutex
			got = map[store.RequestState]int{}
		)
		for i := range 12 {
			all.Go(func() {
				b, err := s.BeginRequest(context.WithoutCancel(t.Context()), sent("a", "x", fmt.Sprint(i), 0))
				mu.Lock()
				defer mu.Unlock()
				if err != nil {
					t.Error(err)
				}
				got[b.State]++
			})
		}
		all.Wait()
		if got[store.RequestNew] != 1 || got[store.RequestBusy] != 11 {
			t.Errorf("got %v", got)
		}
	})
}
