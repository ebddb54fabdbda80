package cli

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
)

const platformKey = "platform"

// TestFakePlatform runs scripts against fakePlatform. Any undocumented write or field fails the test.
func TestFakePlatform(t *testing.T) {
	t.Parallel()
	params := scripts(t)
	params.Dir, params.UpdateScripts = filepath.Join("testdata", "fakeplatform"), *update
	setup := params.Setup
	params.Setup = func(e *testscript.Env) error {
		err := setup(e)
		p := newFakePlatform()
		srv := httptest.NewServer(p)
		e.Defer(func() {
			srv.Close()
			if len(p.strays) > 0 {
				t.Errorf("sent outside the platform's API: %q", p.strays)
			}
		})
		e.Values[platformKey] = p
		e.Setenv("ZAE_URL", srv.URL)
		return err
	}
	params.Cmds["asked"] = cmdAskedPlatform
	params.Cmds["canned"] = cmdCanned
	params.Cmds["chart"] = cmdChart
	params.Cmds["wrote"] = cmdWrote
	testscript.Run(t, params)
}

// cmdAskedPlatform is cmdAsked for the platform's requests.
func cmdAskedPlatform(ts *testscript.TestScript, _ bool, args []string) {
	p := ts.Value(platformKey).(*fakePlatform)
	p.mu.Lock()
	defer p.mu.Unlock()
	p.log = checkAsked(ts, p.log, args)
}

// chart VERSION FILE describes a version of every chart; see platformChart.
func cmdChart(ts *testscript.TestScript, _ bool, args []string) {
	var described platformChart
	ts.Check(json.Unmarshal([]byte(ts.ReadFile(args[1])), &described))
	p := ts.Value(platformKey).(*fakePlatform)
	p.mu.Lock()
	defer p.mu.Unlock()
	p.charts[args[0]] = described
}

// wrote [METHOD…] checks and clears the writes that the platform received.
func cmdWrote(ts *testscript.TestScript, _ bool, args []string) {
	p := ts.Value(platformKey).(*fakePlatform)
	p.mu.Lock()
	defer p.mu.Unlock()
	if !slices.Equal(p.writes, args) {
		ts.Fatalf("writes are %v, want %v", p.writes, args)
	}
	p.writes = nil
}

// canned PATH STATUS FILE… sets the responses for a path, one per request. The last one repeats.
func cmdCanned(ts *testscript.TestScript, _ bool, args []string) {
	status, err := strconv.Atoi(args[1])
	ts.Check(err)
	var bodies []string
	for _, file := range args[2:] {
		bodies = append(bodies, strings.ReplaceAll(ts.ReadFile(file), "$ZAE_URL", ts.Getenv("ZAE_URL")))
	}
	p := ts.Value(platformKey).(*fakePlatform)
	p.mu.Lock()
	defer p.mu.Unlock()
	p.canned[args[0]] = func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(status)
		_, _ = io.WriteString(w, bodies[0])
		if len(bodies) > 1 {
			bodies = bodies[1:]
		}
	}
}
