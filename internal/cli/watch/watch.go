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

// ErrTimeout is returned when a watch times out.
var ErrTimeout = errors.New("timed out")

// Addon calls observe on every change and every tick, until it returns true or an error. It also stops if the addon is
// deleted (fault.NotFound), ctx is done or the timeout expires. A zero timeout means no limit.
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
	tick := time.NewTicker(a.Timing.Tick) // lets observe notice that a state persists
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
			case <-late: // the timeout wins a tie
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

// ConflictError reports that another client changed the addon.
func ConflictError(name string, theirs, ours int64) error {
	return fault.New(fault.Conflict, "addon %s was modified by another client (generation %d, expected %d)", name, theirs, ours).
		WithHint("see: zae addon status %s", name)
}

// Plan waits until the operator has planned the given generation.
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
			WithHint("is the operator running? to check: zae addon status %s", name)
	}
	if err == nil && got.ETag == "" { // stream events carry no ETag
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
