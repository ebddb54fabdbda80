package store_test

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"zaentrum.io/zae/internal/store"
)

// sent is an attempt at a request, minutes after noon.
func sent(id, asked, attempt string, minutes int) store.Request {
	at := noon().Add(time.Duration(minutes) * time.Minute)
	return store.Request{
		ID: id, Fingerprint: asked, Attempt: attempt, Suffix: "suffix-" + attempt,
		At: at, BusyUntil: at.Add(30 * time.Second), Expires: at.Add(24 * time.Hour),
	}
}

func TestARequestHappensOnce(t *testing.T) {
	t.Parallel()
	each(t, func(t *testing.T, s store.Store) {
		begin := func(r store.Request, want store.Begun) {
			t.Helper()
			got, err := s.BeginRequest(t.Context(), r)
			if err != nil || got.Standing != want.Standing || got.Suffix != want.Suffix || string(got.Answer) != string(want.Answer) {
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
		begin(sent("a", "x", "1", 0), store.Begun{Standing: store.RequestNew, Suffix: "suffix-1"})
		begin(sent("a", "x", "1", 0), store.Begun{Standing: store.RequestNew, Suffix: "suffix-1"}) // the same attempt
		begin(sent("a", "x", "2", 0), store.Begun{Standing: store.RequestBusy})
		begin(sent("a", "y", "3", 0), store.Begun{Standing: store.RequestOther})
		begin(sent("b", "y", "4", 0), store.Begun{Standing: store.RequestNew, Suffix: "suffix-4"})
		// One that was killed is followed by another, which goes on with its names.
		begin(sent("a", "x", "5", 1), store.Begun{Standing: store.RequestAgain, Suffix: "suffix-1"})
		// What the first one says then counts no more.
		do(s.AnswerRequest(ctx, "a", "1", []byte("late")))
		do(s.ForgetRequest(ctx, "a", "1"))
		begin(sent("a", "x", "6", 1), store.Begun{Standing: store.RequestBusy})
		do(s.LeaveRequest(ctx, "a", "5"))
		begin(sent("a", "x", "6", 1), store.Begun{Standing: store.RequestAgain, Suffix: "suffix-1"})
		do(s.AnswerRequest(ctx, "a", "6", []byte(`{"a":1}`)))
		begin(sent("a", "x", "7", 2), store.Begun{Standing: store.RequestDone, Answer: []byte(`{"a":1}`)})
		begin(sent("a", "y", "8", 2), store.Begun{Standing: store.RequestOther})
		do(s.ForgetRequest(ctx, "b", "4"))
		begin(sent("b", "z", "9", 2), store.Begun{Standing: store.RequestNew, Suffix: "suffix-9"})
		// After a day it is another request.
		begin(sent("a", "y", "10", 24*60), store.Begun{Standing: store.RequestNew, Suffix: "suffix-10"})
	})
}

func TestOneOfManyAttemptsBegins(t *testing.T) {
	t.Parallel()
	each(t, func(t *testing.T, s store.Store) {
		var (
			all sync.WaitGroup
			mu  sync.Mutex
			got = map[store.Standing]int{}
		)
		for i := range 12 {
			all.Go(func() {
				b, err := s.BeginRequest(context.WithoutCancel(t.Context()), sent("a", "x", fmt.Sprint(i), 0))
				mu.Lock()
				defer mu.Unlock()
				if err != nil {
					t.Error(err)
				}
				got[b.Standing]++
			})
		}
		all.Wait()
		if got[store.RequestNew] != 1 || got[store.RequestBusy] != 11 {
			t.Errorf("got %v", got)
		}
	})
}
