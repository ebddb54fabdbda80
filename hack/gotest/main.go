// Command gotest runs go test with its arguments, and then lists what a passing run does not show: the slowest tests,
// the skipped ones, those that logged "counterpart: …" to state whether they used a real program or a fake, and the
// totals. It is one file without dependencies, so that both modules can run it.
package main

import (
	"bufio"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

func main() {
	if err := run(os.Stdout, os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "go test:", err)
		os.Exit(1)
	}
}

func run(out io.Writer, args []string) error {
	cmd := exec.Command("go", append([]string{"test", "-json"}, args...)...) //nolint:noctx // go test has its own timeout
	cmd.Stderr = os.Stderr
	events, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return err
	}

	r := report{
		out:     out,
		verbose: slices.Contains(args, "-v"),
		running: map[testID][]string{},
		notes:   map[string][]testID{},
		results: map[string]int{},
	}

	lines := bufio.NewReader(events)
	for {
		line, err := lines.ReadBytes('\n')
		if err != nil {
			break // Wait reports why go test has exited
		}
		var e event
		if json.Unmarshal(line, &e) != nil {
			e.Output = string(line)
		}
		r.add(e)
	}

	r.summarize()
	return cmd.Wait()
}

type testID struct{ Package, Test string }

func (t testID) name() string { return path.Base(t.Package) + "." + t.Test }

// event is a line of go test -json.
type event struct {
	testID
	Action, Output string
	Elapsed        float64
}

type report struct {
	out     io.Writer
	verbose bool
	// running has the output of each test until its result is known.
	running map[testID][]string
	// notes has the tests that each line of the summary applies to.
	notes map[string][]testID
	// results counts the tests and subtests by their last action.
	results map[string]int
	// slow has the results of the tests that took a second or more.
	slow []event
}

// logged matches the first line of a message of t.Log or t.Skip.
var logged = regexp.MustCompile(`^ +\S+\.go:\d+: (.*)`)

func (r *report) add(e event) {
	if e.Test == "" {
		r.addPackageEvent(e)
		return
	}
	if r.verbose {
		fmt.Fprint(r.out, e.Output)
	}
	switch e.Action {
	case "output":
		r.running[e.testID] = append(r.running[e.testID], e.Output)
	case "pass", "skip", "fail":
		r.addDuration(e)
		r.finish(e.testID, e.Action)
	}
}

// ranFor matches the message of a test that queues for a slot of its own, which Go counts as part of its duration.
var ranFor = regexp.MustCompile(`: ran for (\d+) s, excluding`)

func (r *report) addDuration(result event) {
	for _, line := range r.running[result.testID] {
		if match := ranFor.FindStringSubmatch(line); match != nil {
			result.Elapsed, _ = strconv.ParseFloat(match[1], 64) // it has only digits
		}
	}
	if result.Elapsed >= 1 {
		r.slow = append(r.slow, result)
	}
}

func (r *report) addPackageEvent(e event) {
	isNoise := e.Output == "PASS\n" || strings.HasSuffix(e.Output, "[no test files]\n")
	if !isNoise {
		fmt.Fprint(r.out, e.Output)
	}
	if e.Action != "fail" {
		return
	}
	for test := range r.running { // a panic or a timeout leaves tests without a result
		if test.Package == e.Package {
			r.finish(test, "fail")
		}
	}
	// The totals must not hide a package that failed to compile, or failed in TestMain.
	if len(r.notes["failed: "+e.Package]) == 0 {
		r.finish(testID{e.Package, "TestMain"}, "fail")
	}
}

func (r *report) finish(test testID, result string) {
	lastMessage := "no reason"
	for _, line := range r.running[test] {
		isProgress := strings.HasPrefix(line, "=== ")
		if result == "fail" && !r.verbose && !isProgress {
			fmt.Fprint(r.out, line)
		}
		match := logged.FindStringSubmatch(line)
		if match == nil || strings.HasPrefix(match[1], "WORK=") { // testscript logs its transcript after the reason
			continue
		}
		lastMessage = match[1]
		if result != "skip" && strings.HasPrefix(lastMessage, "counterpart: ") {
			r.note(lastMessage, test)
		}
	}
	switch result {
	case "skip":
		r.note("skipped: "+lastMessage, test)
	case "fail":
		r.note("failed: "+test.Package, test)
		r.repeatMessages(test)
	}
	r.results[result]++
	delete(r.running, test)
}

// repeatMessages ends a long output with the first line of its last messages. Many tests dump a server's log after a
// failure, which would hide the failed assertion from someone who sees only the end.
func (r *report) repeatMessages(test testID) {
	const longOutput, maxRepeated = 20, 8
	if len(r.running[test]) < longOutput {
		return
	}
	var messages []string
	for _, line := range r.running[test] {
		if message := logged.FindString(line); message != "" {
			messages = append(messages, message)
		}
	}
	for _, message := range messages[max(0, len(messages)-maxRepeated):] {
		fmt.Fprintf(r.out, "%.300s\n", message)
	}
}

func (r *report) note(text string, test testID) {
	if !slices.Contains(r.notes[text], test) {
		r.notes[text] = append(r.notes[text], test)
	}
}

// These limit the lists in the summary.
const (
	maxNames   = 3
	maxSlowest = 20
)

func (r *report) summarize() {
	slices.SortFunc(r.slow, func(a, b event) int { return cmp.Compare(b.Elapsed, a.Elapsed) })
	for _, e := range r.slow[:min(len(r.slow), maxSlowest)] {
		fmt.Fprintf(r.out, "slowest: %3.0fs %s\n", e.Elapsed, e.name())
	}
	for _, text := range slices.Sorted(maps.Keys(r.notes)) {
		fmt.Fprintf(r.out, "%s (%s)\n", text, describe(r.notes[text]))
	}
	fmt.Fprintf(r.out, "go: %d passed, %d failed, %d skipped\n", r.results["pass"], r.results["fail"], r.results["skip"])
}

// describe names a few tests, and counts more by their package.
func describe(tests []testID) string {
	var names []string
	counts := map[string]int{}
	for _, test := range tests {
		names = append(names, test.name())
		counts[strings.TrimPrefix(test.Package, "zaentrum.io/zae/")]++
	}
	if len(names) <= maxNames {
		slices.Sort(names)
		return strings.Join(names, ", ")
	}
	if len(counts) > maxNames {
		return fmt.Sprintf("%d tests in %d packages", len(tests), len(counts))
	}
	var packages []string
	for _, name := range slices.Sorted(maps.Keys(counts)) {
		packages = append(packages, fmt.Sprintf("%d in %s", counts[name], name))
	}
	return strings.Join(packages, ", ")
}
