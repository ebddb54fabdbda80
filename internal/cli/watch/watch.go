// Package watch follows the status of an addon and prints its progress.
package watch

import (
	"context"
	"errors"
	"time"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
)

// ErrTimeout is the end of a wait by its own time limit.
var ErrTimeout = errors.New("not in time")

// Addon looks at an addon as it is, each time that it changes, and a little later besides, until a look says that it is
// done or fails, the addon is gone (fault.NotFound), the person ends it, or time is up: errTooLate. It reads the instance's
// event stream; no timeout is none.
func Addon(ctx context.Context, a *cmdutil.App, c *client.Client, name string, timeout time.Duration, look func(*client.Answer[apitype.AddonChart]) (bool, error)) error {
	limited, cancel := context.WithCancel(ctx)
	seen := make(chan *client.Answer[apitype.AddonChart])
	ended := make(chan struct{})
	var end error
	go func() {
		defer close(ended)
		end = c.Watch(limited, name, func(one *client.Answer[apitype.AddonChart]) (bool, error) {
			select {
			case seen <- one:
				return false, nil
			case <-limited.Done():
				return true, nil
			}
		})
	}()
	defer func() {
		cancel()
		<-ended
	}()
	var late <-chan time.Time
	if timeout > 0 {
		timer := time.NewTimer(timeout)
		defer timer.Stop()
		late = timer.C
	}
	tick := time.NewTicker(a.Timing.Tick) // for what only time tells: that a state lasts
	defer tick.Stop()
	var last *client.Answer[apitype.AddonChart]
	for {
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-late:
			return ErrTimeout
		case last = <-seen:
			select {
			case <-late: // both were there
				return ErrTimeout
			default:
			}
		case <-tick.C:
			if last == nil {
				continue
			}
		case <-ended:
			if ctx.Err() != nil {
				return context.Cause(ctx)
			}
			return end
		}
		if done, err := look(last); done || err != nil {
			return err
		}
	}
}

// ConflictError is what happened when the addon is no longer as this command left it.
func ConflictError(name string, theirs, ours int64) error {
	return fault.New(fault.Conflict, "addon %s was changed by somebody else meanwhile (generation %d, ours was %d)", name, theirs, ours).
		WithHint("see: zae addon status %s", name)
}

// Plan waits until the status is of the generation that this command wrote.
func Plan(ctx context.Context, a *cmdutil.App, c *client.Client, name string, generation int64, timeout time.Duration) (*client.Answer[apitype.AddonChart], error) {
	var got *client.Answer[apitype.AddonChart]
	current := func(one *client.Answer[apitype.AddonChart]) (bool, error) {
		got = one
		if one.Doc.Generation > generation {
			return false, ConflictError(name, one.Doc.Generation, generation)
		}
		return one.Doc.ObservedGeneration >= generation, nil
	}
	quiet := time.Now().Add(a.Timing.PlanNotice)
	err := Addon(ctx, a, c, name, timeout, func(one *client.Answer[apitype.AddonChart]) (bool, error) {
		done, err := current(one)
		if !done && err == nil && !quiet.IsZero() && time.Now().After(quiet) {
			a.Err.Printf("waiting for the plan of generation %d …\n", generation)
			quiet = time.Time{}
		}
		return done, err
	})
	if errors.Is(err, ErrTimeout) {
		return nil, fault.New(fault.NotReady, "addon %s has no plan for generation %d after %s", name, generation, timeout).
			WithHint("is the operator running? look again: zae addon status %s", name)
	}
	if err == nil && got.ETag == "" { // an event does not name the plan that is in it
		var one *client.Answer[apitype.AddonChart]
		if one, err = c.Get(ctx, name); err == nil {
			_, err = current(one)
		}
	}
	if err != nil {
		return nil, err
	}
	return got, nil
}
