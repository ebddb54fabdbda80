package worker

import (
	"bufio"
	"context"
	"io"
	"log"
	"os"
	"runtime/debug"
	"runtime/metrics"
	"strconv"
	"time"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
)

// argument selects worker mode. The CPU and memory limits follow it.
const argument = "render-worker"

// Requested reports whether args, excluding the program name, select worker mode.
func Requested(args []string) bool { return len(args) == 3 && args[0] == argument }

// Serve handles requests until in is closed and returns the exit code. It sets process-wide limits, so the process must
// do nothing else.
func Serve(args []string, in io.Reader, out io.Writer) int {
	limits, ok := limitsOf(args)
	if !ok {
		return exitWire
	}

	log.SetOutput(io.Discard) // Helm logs values
	os.Stdout = os.Stderr     // keep stray output out of the response stream
	debug.SetMaxStack(maxStack)
	debug.SetMemoryLimit(limits.Memory / 4 * 3)
	setRlimits(limits.Memory)

	s := &server{limits: limits, out: out}
	// Read concurrently so that closing the input aborts a running job.
	requests := make(chan *request)
	go func() {
		defer close(requests)
		r := bufio.NewReaderSize(in, 64<<10)
		for {
			q := &request{}
			err := receive(r, q, maxFrame)
			if err != nil {
				os.Exit(0)
			}
			requests <- q
		}
	}()

	for q := range requests {
		if !s.handle(q) {
			return exitWire
		}
	}
	return 0
}

func (l Limits) args() []string {
	return []string{argument, strconv.FormatInt(int64(l.CPU), 10), strconv.FormatInt(l.Memory, 10)}
}

func limitsOf(args []string) (Limits, bool) {
	if !Requested(args) {
		return Limits{}, false
	}
	cpu, err := strconv.ParseInt(args[1], 10, 64)
	if err != nil {
		return Limits{}, false
	}
	memory, err := strconv.ParseInt(args[2], 10, 64)
	if err != nil {
		return Limits{}, false
	}
	return Limits{CPU: time.Duration(cpu), Memory: memory}, cpu > 0 && memory > 0
}

type server struct {
	limits Limits
	out    io.Writer
	charts chartCache
	parsed cache[*render.GoTemplate]
}

// handle handles one request and reports whether the response was sent.
func (s *server) handle(q *request) bool {
	done := make(chan struct{})
	cpu := newBudget(s.limits.CPU)
	go s.watchdog(cpu, done)
	before := allocated()
	r := s.do(q, cpu)
	isLargeJob := allocated()-before > uint64(s.limits.Memory)/2
	if isLargeJob && peakMemory() > s.limits.Memory && !raceDetector {
		os.Exit(exitMemory) // on a busy machine the job can finish before the watchdog runs
	}
	r.Retire = inUse() > s.limits.Memory/3
	frame, err := encode(r, q.responseLimit())
	if err != nil {
		frame, err = encode(&response{Result: &Result{ValuesErrors: values.Errors{{Message: "the rendered output is too large"}}}}, maxFrame)
	}
	close(done)
	if err != nil {
		return false
	}
	_, err = s.out.Write(frame)
	return err == nil
}

func (s *server) do(q *request, cpu *budget) *response {
	if q.Template && q.Digest == "" {
		return s.renderTemplate(q, nil)
	}

	l, ok := s.charts.get(q.Digest)
	if !ok && q.Archive == nil {
		return &response{NeedArchive: true}
	}

	if !ok {
		var err error
		if l, err = s.charts.load(&chart.Archive{Bytes: q.Archive, Digest: q.Digest}); err != nil {
			return &response{Fault: toWire(err)}
		}
	}

	if q.Template {
		return s.renderTemplate(q, l)
	}

	if q.Job == nil {
		r := &response{Chart: l.describe()}
		if q.Defaults {
			r.Defaults = l.inputDefaults()
			r.Outline = values.Outline(l.outlined())
		}
		return r
	}

	var j Job
	if decoding.Unmarshal(q.Job, &j) != nil {
		return &response{}
	}
	if l.mayGenerateRSA {
		cpu.extend(privateKeyFactor)
	}
	if q.Lint != "" {
		return &response{Lint: &lintResult{l.helmLint(q.Lint, j)}}
	}

	return &response{Result: l.render(context.Background(), j, q.Twice, cpu)}
}

// watchdogInterval is the watchdog's polling interval.
const watchdogInterval = 10 * time.Millisecond

// watchdog exits the process if it exceeds its CPU budget or the memory limit. Templates
// cannot be interrupted any other way.
func (s *server) watchdog(cpu *budget, done <-chan struct{}) {
	ticker := time.NewTicker(watchdogInterval)
	for {
		select {
		case <-done:
			return
		case <-ticker.C:
		}
		if cpuTime() > cpu.deadline() {
			os.Exit(exitCPU)
		}
		if inUse() > s.limits.Memory {
			os.Exit(exitMemory)
		}
	}
}

// allocated returns the cumulative heap allocation.
func allocated() uint64 {
	sample := []metrics.Sample{{Name: "/gc/heap/allocs:bytes"}}
	metrics.Read(sample)
	return sample[0].Value.Uint64()
}

// inUse returns the memory currently obtained from the OS.
func inUse() int64 {
	sample := []metrics.Sample{{Name: "/memory/classes/total:bytes"}, {Name: "/memory/classes/heap/released:bytes"}}
	metrics.Read(sample)
	return int64(sample[0].Value.Uint64() - sample[1].Value.Uint64())
}
