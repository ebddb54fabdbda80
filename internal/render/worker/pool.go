package worker

import (
	"context"
	"crypto/sha256"
	"errors"
	"maps"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"sync"
	"time"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/render/random"
)

// Options configure a Pool. Zero fields use the defaults.
type Options struct {
	// Program is the worker executable, by default the current one. It must call Serve when Requested is true.
	Program string
	// Max is the number of concurrent jobs, 2 by default. Further jobs wait.
	Max int
	// Idle is how long an idle process is kept, a minute by default. Unchanged addons are not rendered, so a quiet
	// operator needs no workers.
	Idle   time.Duration
	Limits Limits
	// Now is the clock that expires cached overruns; nil means time.Now.
	Now func() time.Time
}

const (
	defaultMax  = 2
	defaultIdle = time.Minute

	// overrunTTL is how long an overrun is cached, so that a hostile chart costs little but is eventually retried.
	overrunTTL = 10 * time.Minute
	// timeoutTTL is how long a timeout is cached. High load may have caused it, but immediate retries would add to the
	// load.
	timeoutTTL = time.Minute
)

// Pool runs jobs in worker processes. It is safe for concurrent use.
type Pool struct {
	o     Options
	slots chan struct{}

	mu     sync.Mutex
	live   map[*process]bool
	idle   []*process // most recently used last
	closed bool
	counts Stats
	all    sync.WaitGroup

	inspected cache[*Chart]
	analyses  cache[analysis]
	overruns  cache[overrun]
}

// analysis holds the results that are computed only on a job's first render.
type analysis struct {
	warnings    []render.Variation
	taint       *Taint
	unkept      []random.Unkept
	ignoredKeys []string
}

func (t analysis) size() int {
	n := textSize(t.ignoredKeys)
	for _, w := range t.warnings {
		n += textSize([]string{w.Object, w.Path, w.Source, w.Message})
	}
	if d := t.taint; d != nil {
		n += textSize(d.Strings) + textSize(d.Untraceable) + 8*len(d.Numbers)
		for name := range d.Independent {
			n += len(name)
		}
		for path, text := range d.Decoys {
			n += len(path) + len(text)
		}
	}
	return n
}

type overrun struct {
	err   *Overrun
	until time.Time
}

// NewPool returns a pool that starts processes on demand. The caller must close it.
func NewPool(o Options) (*Pool, error) {
	if o.Program == "" {
		var err error
		if o.Program, err = executable(); err != nil {
			return nil, fault.New(fault.Internal, "render worker: cannot find the current executable").WithCause(err)
		}
	}
	if o.Max <= 0 {
		o.Max = defaultMax
	}
	if o.Idle <= 0 {
		o.Idle = defaultIdle
	}
	if o.Now == nil {
		o.Now = time.Now
	}
	o.Limits = o.Limits.withDefaults()
	return &Pool{o: o, slots: make(chan struct{}, o.Max), live: map[*process]bool{}, counts: Stats{Overruns: map[string]int64{}}}, nil
}

// executable returns the running executable; on Linux, even if the file has been replaced.
func executable() (string, error) {
	if runtime.GOOS == "linux" {
		return "/proc/self/exe", nil
	}
	return os.Executable()
}

// Close kills all workers and waits for them. Running jobs fail.
func (p *Pool) Close() error {
	p.mu.Lock()
	p.closed = true
	for w := range p.live {
		w.kill()
	}
	for _, w := range p.idle {
		w.idleTimer.Stop()
	}
	p.idle = nil
	p.mu.Unlock()
	p.all.Wait()
	return nil
}

// Inspect loads a chart and parses its schema. An invalid chart is a fault.Chart; an exceeded limit is an *Overrun.
func (p *Pool) Inspect(ctx context.Context, a *chart.Archive) (*Chart, error) {
	if c, ok := p.inspected.get(a.Digest); ok && a.Digest != "" {
		return c, nil
	}
	r, err := p.inspect(ctx, a, &request{Digest: a.Digest})
	if err != nil {
		return nil, err
	}
	return r.Chart, nil
}

// InspectWithDefaults is like Inspect, but also sets InputDefaults and the complete ValuesOutline, which can be large and
// are not cached.
func (p *Pool) InspectWithDefaults(ctx context.Context, a *chart.Archive) (*Chart, error) {
	r, err := p.inspect(ctx, a, &request{Digest: a.Digest, Defaults: true})
	if err != nil {
		return nil, err
	}
	described := *r.Chart
	described.InputDefaults = r.Defaults
	described.ValuesOutline = r.Outline
	return &described, nil
}

func (p *Pool) inspect(ctx context.Context, a *chart.Archive, q *request) (*response, error) {
	r, err := p.submit(ctx, a, q, a.Digest)
	if err != nil {
		return nil, err
	}
	if r.Chart == nil {
		return nil, errInvalidResponse
	}
	p.inspected.put(a.Digest, r.Chart, r.Chart.weight(), maxCacheBytes)
	return r, nil
}

// Render merges and validates the values and renders the chart. The first time it sees a job, it repeats the render to
// detect nondeterminism and, if requested, secret-derived data. An exceeded limit is an *Overrun.
func (p *Pool) Render(ctx context.Context, a *chart.Archive, j Job) (*Result, error) {
	text, err := sorted.Marshal(j)
	if err != nil {
		return nil, fault.New(fault.Invalid, "cannot encode the values for the renderer").WithCause(err)
	}
	q := &request{Digest: a.Digest, Job: text}
	sum := sha256.Sum256(append([]byte(a.Digest+"\x00"), text...))
	key := string(sum[:])
	before, known := p.analyses.get(key)
	q.Twice = !known
	r, err := p.submit(ctx, a, q, key)
	if err != nil {
		return nil, err
	}
	if r.Result == nil {
		return nil, errInvalidResponse
	}
	if known {
		r.Result.Warnings = slices.Clone(before.warnings)
		r.Result.Taint = before.taint
		r.Result.Random.Unkept = before.unkept
		r.Result.IgnoredKeys = slices.Clone(before.ignoredKeys)
	} else {
		first := analysis{slices.Clone(r.Result.Warnings), r.Result.Taint, r.Result.Random.Unkept, slices.Clone(r.Result.IgnoredKeys)}
		p.analyses.put(key, first, first.size(), maxCacheBytes)
	}
	r.Result.Taint = r.Result.Taint.including(r.Result.Random.Derived) // never cached, because a new key differs each time
	return r.Result, nil
}

// HelmLint runs helm lint on root, a directory from render.UnpackForHelm, with values that Render accepted. An exceeded
// limit is an *Overrun.
func (p *Pool) HelmLint(ctx context.Context, a *chart.Archive, j Job, root string) ([]render.HelmFinding, error) {
	text, err := sorted.Marshal(j)
	if err != nil {
		return nil, fault.New(fault.Invalid, "cannot encode the values for the renderer").WithCause(err)
	}
	r, err := p.submit(ctx, a, &request{Digest: a.Digest, Job: text, Lint: root}, "")
	if err != nil {
		return nil, err
	}
	if r.Lint == nil {
		return nil, errInvalidResponse
	}
	return r.Lint.Findings, nil
}

var (
	errInvalidResponse = fault.New(fault.Internal, "render worker: invalid response")
	errClosed          = fault.New(fault.Internal, "render worker: shutting down")
)

// submit waits for a free slot and runs a request. Overruns are cached under key.
func (p *Pool) submit(ctx context.Context, a *chart.Archive, q *request, key string) (*response, error) {
	if o, ok := p.overruns.get(key); ok && p.o.Now().Before(o.until) {
		return nil, o.err
	}

	p.updateStats(func(s *Stats) { s.Waiting++ })
	select {
	case p.slots <- struct{}{}:
		p.updateStats(func(s *Stats) {
			s.Waiting--
			s.Working++
		})
	case <-ctx.Done():
		p.updateStats(func(s *Stats) { s.Waiting-- })
		return nil, ctx.Err()
	}
	defer func() { <-p.slots }()

	r, err := p.run(ctx, a, q, false)
	over, _ := errors.AsType[*Overrun](err)
	p.updateStats(func(s *Stats) {
		s.Working--
		s.Jobs++
		if over != nil {
			s.Overruns[over.Cause]++
		}
	})

	if over != nil && key != "" {
		switch {
		case !over.Retryable:
			p.overruns.put(key, overrun{over, p.o.Now().Add(overrunTTL)}, 256, maxCacheBytes)
		case over.Cause == causeTime:
			p.overruns.put(key, overrun{over, p.o.Now().Add(timeoutTTL)}, 256, maxCacheBytes)
		}
	}
	if err != nil {
		return nil, err
	}

	if r.Fault != nil {
		return nil, r.Fault.fault()
	}
	return r, nil
}

// run runs a request. If a reused process fails for a reason that earlier jobs may have caused, it retries in a new
// one.
func (p *Pool) run(ctx context.Context, a *chart.Archive, q *request, mustBeNew bool) (*response, error) {
	w, fresh, err := p.acquire(mustBeNew)
	if err != nil {
		return nil, err
	}
	r, err := w.call(ctx, a, q, p.o.Limits.Wall)
	if err != nil {
		over := w.reap()
		switch {
		case ctx.Err() != nil:
			return nil, ctx.Err()
		case !fresh && (over == nil || over.retryFresh):
			return p.run(ctx, a, q, true)
		case over == nil:
			return nil, errInvalidResponse
		}
		over.Limit = p.o.Limits.describe(over.Cause)
		return nil, over
	}
	p.release(w, r.Retire)
	return r, nil
}

// acquire returns an idle process or starts one.
func (p *Pool) acquire(mustBeNew bool) (w *process, fresh bool, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.closed {
		return nil, false, errClosed
	}
	if n := len(p.idle); n > 0 && !mustBeNew {
		w = p.idle[n-1]
		p.idle = p.idle[:n-1]
		w.idleTimer.Stop()
		return w, false, nil
	}
	w, err = start(exec.Command(p.o.Program, p.o.Limits.args()...)) //nolint:noctx // Close kills it
	if err != nil {
		return nil, false, fault.New(fault.Internal, "render worker: failed to start").WithCause(err)
	}
	p.live[w] = true
	p.counts.Started++
	p.all.Go(func() {
		<-w.exited
		p.mu.Lock()
		defer p.mu.Unlock()
		delete(p.live, w)
	})
	return w, true, nil
}

// release returns a process to the pool, or kills it if it holds too much memory.
func (p *Pool) release(w *process, retire bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.closed || retire {
		w.kill()
		return
	}
	w.idleTimer = time.AfterFunc(p.o.Idle, func() { p.stopIdle(w) })
	p.idle = append(p.idle, w)
}

// stopIdle kills a process if it is still idle.
func (p *Pool) stopIdle(w *process) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if i := slices.Index(p.idle, w); i >= 0 {
		p.idle = slices.Delete(p.idle, i, i+1)
		w.kill()
	}
}

// Stats are a Pool's counters and gauges.
type Stats struct {
	// Jobs counts finished jobs, excluding cache hits.
	Jobs int64
	// Overruns counts the jobs that exceeded each limit.
	Overruns map[string]int64
	// Started counts started processes.
	Started int64

	// The current processes, running jobs and queued jobs, and the concurrency limit.
	Processes, Working, Waiting, Max int64
}

// Stats returns a snapshot without waiting for jobs.
func (p *Pool) Stats() Stats {
	p.mu.Lock()
	defer p.mu.Unlock()
	s := p.counts
	s.Overruns = maps.Clone(s.Overruns)
	s.Processes = int64(len(p.live))
	s.Max = int64(p.o.Max)
	return s
}

func (p *Pool) updateStats(change func(*Stats)) {
	p.mu.Lock()
	defer p.mu.Unlock()
	change(&p.counts)
}

func textSize(list []string) int {
	n := 0
	for _, t := range list {
		n += 16 + len(t)
	}
	return n
}
