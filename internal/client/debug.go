package client

import (
	"context"
	"errors"
	"maps"
	"net/http"
	"net/url"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/async"
	"zaentrum.io/zae/internal/fault"
)

// LogOptions selects logs. The zero value selects the recent lines of all containers.
type LogOptions struct {
	Workload, Container string
	// Since is a duration or an RFC 3339 time.
	Since string
	Tail  *int
	// Previous and Failing cannot be followed.
	Previous, Failing bool
}

func (o LogOptions) query() url.Values {
	return setParameters(map[string]any{
		"workload":  o.Workload,
		"container": o.Container,
		"since":     o.Since,
		"tail":      o.Tail,
		"previous":  o.Previous,
		"failing":   o.Failing,
	})
}

// Pods lists the pods that the addon controls.
func (c *Client) Pods(ctx context.Context, name string) (*Response[apitype.Pods], error) {
	return c.call[apitype.Pods](ctx, request{method: http.MethodGet, path: addonPath(name) + "/pods"})
}

// Logs reads the logs of the addon's containers.
func (c *Client) Logs(ctx context.Context, name string, o LogOptions) (*Response[apitype.Logs], error) {
	return c.call[apitype.Logs](ctx, request{
		method:  http.MethodGet,
		path:    addonPath(name) + "/logs",
		query:   o.query(),
		feature: logsFeature(name),
	})
}

// Restart requests a rollout of one component, or of all if component is empty.
func (c *Client) Restart(ctx context.Context, name, component string) (*Response[apitype.RestartAnswer], error) {
	body := apitype.RestartRequest{Component: component}
	return c.call[apitype.RestartAnswer](ctx, request{
		method:  http.MethodPost,
		path:    addonPath(name) + "/restart",
		body:    body,
		feature: feature{name: "restarts", hint: upgradeHint + ", or use kubectl rollout restart in the platform's namespace"},
	})
}

// Rerun requests another run of a finished Job.
func (c *Client) Rerun(ctx context.Context, name, job string) (*Response[apitype.RestartAnswer], error) {
	body := apitype.RerunRequest{Job: job}
	return c.call[apitype.RestartAnswer](ctx, request{
		method:  http.MethodPost,
		path:    addonPath(name) + "/rerun",
		body:    body,
		feature: feature{name: "reruns", hint: upgradeHint},
	})
}

func logsFeature(name string) feature {
	command := "kubectl logs --selector " + v1alpha1.LabelAddon + "=" + name + " --all-containers --prefix"
	return feature{name: "logs", hint: upgradeHint + ", or run this in the platform's namespace: " + command}
}

// FollowLogs calls onLogs with recent and new lines until it fails, the followed Job finishes, the addon is deleted
// (fault.NotFound) or ctx is done. It resumes broken streams without repeating lines.
func (c *Client) FollowLogs(ctx context.Context, name string, o LogOptions, onLogs func(apitype.Logs) error) error {
	if c.IsPlatform(ctx) {
		return c.explainMissingEndpoint(errNotOnPlatform, logsFeature(name))
	}

	// last holds the time of each container's last line, and resumed its value when the current stream was opened.
	last := map[[2]string]time.Time{}
	var resumed map[[2]string]time.Time
	noted := map[string]bool{}

	w := &watcher[apitype.Logs]{
		c:          c,
		path:       addonPath(name) + "/logs/events",
		query:      o.query(),
		kind:       apitype.EventLogs,
		errDeleted: fault.New(fault.NotFound, "addon %s was removed", name),
		onUpdate: func(got *Response[apitype.Logs]) (bool, error) {
			var fresh apitype.Logs
			for _, line := range got.Doc.Lines {
				if source := [2]string{line.Pod, line.Container}; line.Time.After(resumed[source]) {
					last[source] = line.Time
					fresh.Lines = append(fresh.Lines, line)
				}
			}

			for _, note := range got.Doc.Notes {
				if !noted[note] {
					noted[note] = true
					fresh.Notes = append(fresh.Notes, note)
				}
			}

			return false, onLogs(fresh)
		},
	}

	failures := 0
	opened := false
	for {
		resumed = maps.Clone(last)
		start := time.Now()
		_, end, err := w.stream(ctx)
		retryable := opened && isTransient(err) && failures < maxLogFailures
		switch {
		case errors.Is(err, errStop):
			return w.result
		case ctx.Err() != nil:
			return context.Cause(ctx)
		case errors.Is(err, errNoStream):
			return c.unreachable("did not open a log stream").
				WithHint("turn off response buffering in the ingress, or omit --follow")
		case end == apitype.EndFinished:
			return nil
		case end == apitype.EndLimit:
			return fault.New(fault.TooLarge, "the log stream reached the server's size limit").
				WithHint("select fewer containers, or run the command again")
		case err != nil && !retryable:
			return c.explainMissingEndpoint(err, logsFeature(name))
		case time.Since(start) > maxBackoff: // short streams back off, because each one is audited
			failures = 0
		}

		pause := min(time.Second/4<<failures, maxBackoff)
		if !async.Sleep(ctx, max(pause, RetryAfter(err))) {
			return context.Cause(ctx)
		}

		failures = min(failures+1, maxLogFailures)
		opened = true
	}
}

// maxLogFailures is the number of consecutive reconnects, which together outlast a restart of the server.
const maxLogFailures = 7

// GetWithUsage is Get for a server with apitype.FeatureUsage.
func (c *Client) GetWithUsage(ctx context.Context, name string) (*Response[apitype.AddonChart], error) {
	query := setParameters(map[string]any{"usage": new(true)})
	return c.call[apitype.AddonChart](ctx, request{method: http.MethodGet, path: addonPath(name), query: query})
}

// Exec records in the audit log that a command is about to run, and returns where to run it.
func (c *Client) Exec(ctx context.Context, name, component string) (*Response[apitype.ExecTarget], error) {
	body := apitype.ExecRequest{Component: component}
	return c.call[apitype.ExecTarget](ctx, request{
		method:  http.MethodPost,
		path:    addonPath(name) + "/exec",
		body:    body,
		feature: feature{name: "zae addon exec", hint: upgradeHint + ", or use kubectl exec"},
	})
}
