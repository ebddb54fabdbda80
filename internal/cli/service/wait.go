package service

import (
	"context"
	"strings"
	"time"

	"github.com/spf13/pflag"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
)

// waitFlags are shared by the commands that can wait for a result.
type waitFlags struct {
	wait    bool
	timeout time.Duration
	output  cmdutil.Format
}

func (f *waitFlags) register(flags *pflag.FlagSet, until string) {
	flags.BoolVar(&f.wait, "wait", false, "wait until "+until)
	flags.DurationVar(&f.timeout, "timeout", 10*time.Minute, "maximum `DURATION` to wait, such as 90s")
	f.output.Register(flags)
}

func (f *waitFlags) connect(ctx context.Context, a *cmdutil.App) (*client.Client, error) {
	if err := cmdutil.CheckTimeout(f.timeout); err != nil {
		return nil, err
	}
	return a.Connect(ctx)
}

// poll calls check until it returns an empty state, and prints each new state. Temporary errors are retried.
func (f *waitFlags) poll(ctx context.Context, a *cmdutil.App, hint string, check func() (state string, err error)) error {
	deadline := time.After(f.timeout)
	for printed := ""; ; {
		state, err := check()
		if err != nil && fault.CodeOf(err).Meaning().Retry {
			state = err.Error()
		} else if err != nil || state == "" {
			return err
		}
		if state != printed && ctx.Err() == nil {
			a.Err.Printf("%s %s\n", ui.Style(ui.Faint, a.Process.Now().Format(time.TimeOnly)), state)
			printed = state
		}
		select {
		case <-ctx.Done():
			return fault.From(context.Cause(ctx)).WithHint("the controller continues in the background; %s", hint)
		case <-deadline:
			if err != nil {
				return err
			}
			return fault.New(fault.NotReady, "timed out after %s: %s", f.timeout, state).WithHint("%s", hint)
		case <-time.After(a.Timing.Poll):
		}
	}
}

// waitReady waits until the service is Ready. It fails early if the service stays Blocked, which needs action from the
// user.
func (f *waitFlags) waitReady(ctx context.Context, a *cmdutil.App, c *client.Client, ref servicesv1.Ref) (doc apitype.Service, _ error) {
	unblocked := time.Now()
	err := f.poll(ctx, a, statusHint(ref), func() (string, error) {
		got, err := c.Service(ctx, ref)
		if err != nil {
			return "", err
		}
		if doc = got.Doc; doc.Status.Phase != servicesv1.PhaseBlocked {
			unblocked = time.Now()
		} else if time.Since(unblocked) > a.Timing.Degraded {
			return "", nil
		}
		if doc.Status.Phase == servicesv1.PhaseReady {
			return "", nil
		}
		return stateText(doc), nil
	})
	if err == nil && doc.Status.Phase == servicesv1.PhaseBlocked {
		err = fault.New(fault.NotReady, "%s", stateText(doc)).WithHint("it recovers once the cause is fixed; %s", statusHint(ref))
	}
	return doc, err
}

func (f *waitFlags) waitDeleted(ctx context.Context, a *cmdutil.App, c *client.Client, ref servicesv1.Ref) error {
	return f.poll(ctx, a, statusHint(ref), func() (string, error) {
		switch got, err := c.Service(ctx, ref); {
		case fault.CodeOf(err) == fault.NotFound:
			return "", nil
		case err != nil:
			return "", err
		default:
			return stateText(got.Doc), nil
		}
	})
}

func stateText(s apitype.Service) string {
	return strings.Join(ui.NonEmpty(s.ID()+" is "+string(s.Status.Phase), s.Status.Message), ": ")
}
