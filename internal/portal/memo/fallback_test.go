package memo

import (
	"context"
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"zaentrum.io/zae/internal/fault"
)

func found(context.Context) (*int, error) { return new(int), nil }

func TestFallback_HungDatabase(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := Fallback[int]{Grace: time.Minute, ReloadTimeout: 2 * time.Second, Now: time.Now}
		hang := func(ctx context.Context) (*int, error) {
			select {
			case <-ctx.Done():
			case <-time.After(time.Hour):
			}
			return nil, fault.New(fault.Database, "timed out")
		}
		want, _ := c.Get(t.Context(), "a", found)
		time.Sleep(10 * time.Second)
		for _, wait := range []time.Duration{c.ReloadTimeout, 0, 0, 0, 0, 0, 0} {
			time.Sleep(1500 * time.Millisecond)
			start := time.Now()
			if got, err := c.Get(t.Context(), "a", hang); got != want || time.Since(start) != wait {
				t.Errorf("got %v, %v after %s; want the cached value after %s", got, err, time.Since(start), wait)
			}
		}
		time.Sleep(5 * time.Second)
		_, _ = c.Get(t.Context(), "a", found)
		synctest.Wait()
		if got, _ := c.Get(t.Context(), "a", hang); got == want {
			t.Error("after the recovery: got the old value")
		}
		time.Sleep(time.Minute)
		if got, err := c.Get(t.Context(), "a", hang); got != nil || err == nil {
			t.Errorf("after the grace period: got %v, %v", got, err)
		}
	})
}

func TestFallback_ForgetsALoadInProgress(t *testing.T) {
	c := Fallback[int]{Grace: time.Minute, Now: time.Now}
	old, _ := c.Get(t.Context(), "a", func(ctx context.Context) (*int, error) {
		c.Forget("a")
		return found(ctx)
	})
	if got, _ := c.Get(t.Context(), "a", found); got == old {
		t.Error("the forgotten value is cached")
	}
}

func TestFallback_LimitsItsSize(t *testing.T) {
	c := Fallback[int]{Grace: time.Hour, Now: time.Now}
	for i := range maxEntries + 1 {
		_, _ = c.Get(t.Context(), strconv.Itoa(i), found)
	}
	if n := len(c.entries); n > maxEntries || n < maxEntries/2 {
		t.Errorf("%d entries remain", n)
	}
}
