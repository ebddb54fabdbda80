package logs

import (
	"context"
	"slices"
	"sync"
	"time"

	authorizationv1 "k8s.io/api/authorization/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/api/sse"
	"zaentrum.io/zae/internal/portal/httpx"
)

const (
	// resumeOverlap covers lines that arrive out of order from different nodes. Clients drop the repeated lines.
	resumeOverlap = 10 * time.Second
	maxBatch      = 64 // lines per event
)

// Follow opens the stream for GET /api/portal/addon-charts/{name}/logs/events.
func (s *Service) Follow(c *httpx.Call, _ httpx.Empty) (sse.Feed, error) {
	q, err := parseQuery(c.Request)
	if err != nil {
		return nil, err
	}
	if id := c.Request.Header.Get("Last-Event-ID"); id != "" {
		last, err := time.Parse(time.RFC3339Nano, id)
		if err != nil {
			return nil, httpx.Malformed("Last-Event-ID is not the id of a logs event")
		}
		q.tail, q.sinceSeconds, q.sinceTime = apitype.MaxLogTail, nil, &metav1.Time{Time: last.Add(-resumeOverlap)}
	}
	r, err := s.begin(c, q)
	if err != nil {
		return nil, err
	}
	if s.denied(c.Ctx) {
		r.release()
		return nil, s.disabled(c.Name)
	}
	return &follower{
		request: r,
		service: s,
		cursors: map[string]*cursor{},
		noted:   map[string]bool{},
		lines:   make(chan apitype.LogLine, maxBatch),
		ended:   make(chan readResult),
	}, nil
}

// denied reports whether the Role is known not to allow reading logs. A stream cannot return that error once it is open.
func (s *Service) denied(ctx context.Context) bool {
	review := &authorizationv1.SelfSubjectAccessReview{Spec: authorizationv1.SelfSubjectAccessReviewSpec{
		ResourceAttributes: &authorizationv1.ResourceAttributes{Namespace: s.Cluster.Namespace, Verb: "get", Resource: "pods", Subresource: "log"},
	}}
	return s.Cluster.API.Create(ctx, review) == nil && !review.Status.Allowed
}

// follower merges the logs of the selected containers, including those that start or restart later. Each open log has
// a goroutine that uses only the channels; all other fields belong to Run.
type follower struct {
	*request
	service *Service
	send    func(sse.Message)

	lines   chan apitype.LogLine
	ended   chan readResult
	readers sync.WaitGroup
	reading int

	cursors map[string]*cursor // by container
	noted   map[string]bool
	newest  time.Time
	sent    int // bytes
}

// cursor is the position in one container's log.
type cursor struct {
	open bool
	// complete is set if the run with this restart count was read after it had ended.
	complete bool
	restarts int32
	// last is the time of the last line read. Until there is one, tail limits the earlier lines.
	last time.Time
	tail int64
}

type readResult struct {
	container container
	last      time.Time
	err       error
}

// Close implements sse.Feed.
func (f *follower) Close() { f.release() }

// Run implements sse.Feed.
func (f *follower) Run(ctx context.Context, send func(sse.Message)) sse.Message {
	ctx, cancel := context.WithCancel(ctx)
	defer f.readers.Wait()
	defer cancel()

	f.send = send
	f.sendBacklog(ctx)
	f.openLogs(ctx)
	f.tail = apitype.MaxLogTail // containers that start later are read from their first line

	poll := time.NewTicker(f.service.Cluster.Timing.Intervals.LogPoll)
	defer poll.Stop()

	for !f.finished() {
		select {
		case <-ctx.Done():
			return sse.Message{}
		case line := <-f.lines:
			if f.sendBatch(line); f.sent > maxStreamBytes {
				return sse.End(apitype.EndLimit)
			}
		case result := <-f.ended:
			f.logEnded(result)
		case <-poll.C:
			if err := f.refresh(ctx); fault.CodeOf(err) == fault.NotFound {
				return sse.Message{Event: apitype.EventDeleted, Data: apitype.Deleted{Name: f.addon.Name}}
			} else if err != nil {
				f.note(fault.From(err).Message)
			}
		}
	}

	return sse.End(apitype.EndFinished)
}

// sendBacklog sends the existing lines, merged by time. A log that is too large or cannot be read is left to openLogs.
func (f *follower) sendBacklog(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, f.service.Cluster.Timing.Timeouts.LogBacklog)
	defer cancel()
	containers, _ := f.readable() // openLogs sends the notes
	var lines []apitype.LogLine
	for i, t := range f.service.readTails(ctx, containers, f.query) {
		if c := containers[i]; t.err == nil && !t.truncated && len(t.lines) > 0 {
			f.cursors[c.String()] = &cursor{complete: c.State.Running == nil, restarts: c.RestartCount, last: t.lines[len(t.lines)-1].Time}
			lines = append(lines, t.lines...)
		}
	}
	slices.SortStableFunc(lines, byTime)
	for batch := range slices.Chunk(lines, maxBatch) {
		f.sendLines(batch)
	}
}

// finished reports whether the selected workload is a finished Job whose logs have all been sent.
func (f *follower) finished() bool {
	done := func(j v1alpha1.JobRun) bool {
		return j.Name == f.workload && (j.State == v1alpha1.JobComplete || j.State == v1alpha1.JobFailed) && !f.addon.RerunPending(j)
	}
	sameName := func(c v1alpha1.Component) bool { return c.Name == f.workload }
	status := &f.addon.Status
	runs := slices.Concat(status.Jobs, v1alpha1.ScheduledRuns(status.Schedules))
	return f.reading == 0 && len(f.lines) == 0 && slices.ContainsFunc(runs, done) && !slices.ContainsFunc(status.Components, sameName)
}

func (f *follower) refresh(ctx context.Context) error {
	limited, cancel := context.WithTimeout(ctx, f.service.Cluster.Timing.Timeouts.LogPoll)
	defer cancel()
	addon, pods, err := f.finder.find(limited)
	if err != nil {
		return err
	}
	f.addon, f.containers = addon, f.selectContainers(addon, pods)
	f.openLogs(ctx)
	return nil
}

// openLogs starts reading each container that may have unread lines.
func (f *follower) openLogs(ctx context.Context) {
	if len(f.containers) == 0 {
		f.note(f.noPodsNote())
	}
	for _, c := range f.containers {
		at := f.cursors[c.String()]
		if at == nil {
			at = &cursor{restarts: c.RestartCount, tail: f.tail}
			f.cursors[c.String()] = at
		}
		switch {
		case at.open, at.complete && at.restarts == c.RestartCount:
		case !c.hasRun():
			at.tail = apitype.MaxLogTail
			f.note(notStartedNote(c))
		case f.reading >= maxContainers:
			f.note(tooManyNote)
		default:
			f.openLog(ctx, c, at)
		}
	}
}

func (f *follower) openLog(ctx context.Context, c container, at *cursor) {
	q, after := f.query, at.last
	if !after.IsZero() || at.restarts != c.RestartCount {
		at.tail = apitype.MaxLogTail
	}
	if q.tail = at.tail; !after.IsZero() {
		q.sinceSeconds, q.sinceTime = nil, &metav1.Time{Time: after}
	}

	options := q.options(c)
	options.Follow = true
	at.open = true
	f.reading++

	f.readers.Go(func() {
		result := readResult{container: c, last: after}
		result.err = f.service.read(ctx, c, options, func(line apitype.LogLine) {
			if !line.Time.After(after) { // sinceTime is rounded down to seconds
				return
			}
			result.last = line.Time
			select {
			case f.lines <- line:
			case <-ctx.Done():
			}
		})

		select {
		case f.ended <- result:
		case <-ctx.Done():
		}
	})
}

func (f *follower) logEnded(r readResult) {
	c := r.container
	f.reading--
	at := f.cursors[c.String()]
	at.open, at.restarts, at.last = false, c.RestartCount, r.last
	at.complete = r.err == nil && c.State.Running == nil
	if r.err != nil {
		f.note(errorNote(c, r.err))
	}
}

// sendBatch sends a line together with those that are already queued.
func (f *follower) sendBatch(first apitype.LogLine) {
	batch := []apitype.LogLine{first}
	for len(batch) < maxBatch && len(f.lines) > 0 {
		batch = append(batch, <-f.lines)
	}
	f.sendLines(batch)
}

func (f *follower) sendLines(batch []apitype.LogLine) {
	for _, line := range batch {
		f.sent += encodedSize(line)
		if line.Time.After(f.newest) {
			f.newest = line.Time
		}
	}
	f.send(sse.Message{Event: apitype.EventLogs, ID: f.newest.Format(time.RFC3339Nano), Data: apitype.Logs{Lines: batch}})
}

// note sends text unless it was sent before.
func (f *follower) note(text string) {
	if !f.noted[text] {
		f.noted[text] = true
		f.send(sse.Message{Event: apitype.EventLogs, Data: apitype.Logs{Lines: []apitype.LogLine{}, Notes: []string{text}}})
	}
}
