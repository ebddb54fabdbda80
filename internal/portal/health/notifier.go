package health

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"os"
	"slices"
	"sync/atomic"
	"time"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/health/notify"
	"zaentrum.io/zae/internal/portal/health/problem"
)

const (
	heartbeatInterval = time.Minute
	// deliveryTimeout covers a delivery and its record, which a shutdown does not interrupt.
	deliveryTimeout = 15 * time.Second
)

// notifier sends messages and heartbeats. It reads the Secret each time, so a change needs no restart.
type notifier struct {
	dir          string
	delay        time.Duration
	installation string
	origin       string
	state        *stateStore
	log          *slog.Logger

	// storeError is a string: why the last pass could not write the state, or "".
	storeError atomic.Value
	// Only pass uses these.
	lastBeat   time.Time
	unrecorded *notify.Message // delivered, but not yet recorded in the ledger
}

// status returns nil for a destination that is not configured.
func (n *notifier) status(stored *state) (messages, heartbeat *problem.Endpoint) {
	if n.dir == "" {
		return nil, nil
	}
	to, err := notify.Load(os.DirFS(n.dir))
	if errors.Is(err, notify.ErrNoSecret) {
		return &problem.Endpoint{Error: err.Error(), Reason: problem.ReasonSecretNotFound}, nil
	}
	if err != nil {
		return &problem.Endpoint{Error: err.Error()}, nil
	}
	if to.Format != "" {
		storeError, _ := n.storeError.Load().(string)
		messages = &problem.Endpoint{Error: cmp.Or(storeError, stored.MessageError)}
	}
	if to.HasHeartbeat() {
		heartbeat = &problem.Endpoint{Error: stored.HeartbeatError}
	}
	return messages, heartbeat
}

// pass sends what is due.
func (n *notifier) pass(ctx context.Context, in *problem.Input, problems []apitype.HealthProblem) {
	if n.dir == "" {
		return
	}
	to, err := notify.Load(os.DirFS(n.dir))
	if err != nil {
		return // the list of problems reports it
	}
	if to.Format != "" {
		err = n.report(ctx, to, in, problems)
	}
	due := to.HasHeartbeat() && in.Now.Sub(n.lastBeat).Abs() >= min(heartbeatInterval, n.delay)
	if err == nil && due && !withholdsHeartbeat(in, problems) {
		n.lastBeat = in.Now
		failure := to.Beat(ctx)
		err = n.state.update(ctx, func(s *state) { s.HeartbeatError = errorText(failure) })
	}
	if changed := n.storeError.Swap(errorText(err)) != errorText(err); changed && err != nil {
		n.log.Warn("cannot record notifications", "reason", err.Error())
	}
}

// withholdsHeartbeat is true while messages fail, since nothing else can report that, and while people cannot reach zae.
func withholdsHeartbeat(in *problem.Input, problems []apitype.HealthProblem) bool {
	if in.Notifications != nil && in.Notifications.Error != "" {
		return true
	}
	return slices.ContainsFunc(problems, func(p apitype.HealthProblem) bool { return p.ID == problem.IDAddressUnreachable && p.NeedsAction() })
}

func (n *notifier) send(ctx context.Context, to notify.Destinations, message *notify.Message) error {
	message.Installation = n.installation
	message.LinkTo(n.origin)
	return to.Send(ctx, message)
}

// report records an attempt before it sends the message, and its result afterwards. Only a crash between the two repeats a
// message.
func (n *notifier) report(ctx context.Context, to notify.Destinations, in *problem.Input, problems []apitype.HealthProblem) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), deliveryTimeout)
	defer cancel()
	if err := n.recordDelivery(ctx); err != nil {
		return err
	}
	// A message about failing messages would arrive only when it is no longer true.
	problems = slices.DeleteFunc(slices.Clone(problems), func(p apitype.HealthProblem) bool { return p.Kind == problem.KindNotifications })
	var message *notify.Message
	err := n.state.update(ctx, func(s *state) {
		message = s.Ledger.Advance(notify.Observation{Now: in.Now, Problems: problems, Undecided: in.Undecided, Delay: n.delay})
	})
	if err != nil || message == nil {
		return err
	}
	if failure := n.send(ctx, to, message); failure != nil {
		n.log.Warn("cannot send a notification", "reason", failure.Error())
		return n.state.update(ctx, func(s *state) { s.MessageError = failure.Error() })
	}
	n.unrecorded = message
	return n.recordDelivery(ctx)
}

func (n *notifier) recordDelivery(ctx context.Context) error {
	if n.unrecorded == nil {
		return nil
	}
	err := n.state.update(ctx, func(s *state) {
		s.Ledger.Delivered(n.unrecorded)
		s.MessageError = ""
	})
	if err == nil {
		n.unrecorded = nil
	}
	return err
}

// test sends a test message and a heartbeat. Their success clears earlier failures.
func (n *notifier) test(ctx context.Context) (delivered []string, _ error) {
	const hint = "correct the Secret that the value notifications.secretName names; a change takes up to two minutes to reach the server"
	if n.dir == "" {
		return nil, fault.New(fault.Invalid, "notifications are off").
			WithHint("create a Secret with the key webhook, slack or ntfy, and run zae install --set notifications.secretName=NAME")
	}
	to, err := notify.Load(os.DirFS(n.dir))
	if err == nil && to.Format != "" {
		err = n.send(ctx, to, &notify.Message{Test: true})
		delivered = append(delivered, to.Format)
	}
	if err != nil {
		return nil, fault.New(fault.Invalid, "cannot send the test message: %s", err).WithHint(hint)
	}
	if to.HasHeartbeat() {
		if err := to.Beat(ctx); err != nil {
			return nil, fault.New(fault.Invalid, "cannot send the heartbeat: %s", err).WithHint(hint)
		}
		delivered = append(delivered, notify.KeyHeartbeat)
	}
	return delivered, n.state.update(ctx, func(s *state) {
		s.MessageError, s.HeartbeatError, s.Ledger.RetryAt = "", "", time.Time{}
	})
}

func errorText(err error) string {
	if err == nil {
		return ""
	}
	return err.Error()
}
