package cli

import (
	"encoding/base64"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"

	"github.com/google/go-containerregistry/pkg/registry"
	"github.com/rogpeppe/go-internal/testscript"
)

// nowhere TEXT [FILE …] checks that TEXT, plain or in base64, is in neither the output so far nor the files.
func cmdNowhere(ts *testscript.TestScript, _ bool, args []string) {
	all := ts.Value(shownKey).(*capturedOutput)
	look := func(where, text string) {
		for _, form := range []string{args[0], base64.StdEncoding.EncodeToString([]byte(args[0]))} {
			if strings.Contains(text, form) {
				ts.Fatalf("%s contains %s", where, form)
			}
		}
	}
	look("standard output", all.out.String())
	look("standard error", all.err.String())
	if all.out.Len()+all.err.Len() == 0 {
		ts.Fatalf("no output to check")
	}
	for _, file := range args[1:] {
		look(file, ts.ReadFile(file))
	}
}

// offline checks that the server received no requests.
func cmdOffline(ts *testscript.TestScript, _ bool, _ []string) {
	if asked := portalOf(ts).requests(""); len(asked) > 0 {
		ts.Fatalf("unexpected requests: %q", asked)
	}
}

// registry [-private] [USER PASSWORD] starts a loopback registry at $REGISTRY. Pushes require the credentials, and
// with -private so do pulls.
func cmdRegistry(ts *testscript.TestScript, _ bool, args []string) {
	private := len(args) > 0 && args[0] == "-private"
	if private {
		args = args[1:]
	}
	next := registry.New(registry.Logger(log.New(io.Discard, "", 0)))
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		user, password, _ := r.BasicAuth()
		if len(args) == 2 && (user != args[0] || password != args[1]) && (private || isPush(r)) {
			w.Header().Set("WWW-Authenticate", `Basic realm="charts"`)
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		next.ServeHTTP(w, r)
	}))
	ts.Defer(server.Close)
	ts.Setenv("REGISTRY", strings.TrimPrefix(server.URL, "http://"))
}

func isPush(r *http.Request) bool {
	return r.Method != http.MethodGet && r.Method != http.MethodHead
}

// config FILE USER PASSWORD writes a Docker config with credentials for $REGISTRY.
func cmdConfig(ts *testscript.TestScript, _ bool, args []string) {
	auth := base64.StdEncoding.EncodeToString([]byte(args[1] + ":" + args[2]))
	text := `{"auths": {"` + ts.Getenv("REGISTRY") + `": {"auth": "` + auth + `"}}}`
	ts.Check(os.WriteFile(ts.MkAbs(args[0]), []byte(text), 0o600))
}
