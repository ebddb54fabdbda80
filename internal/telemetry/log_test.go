package telemetry_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/google/go-cmp/cmp"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/telemetry"
)

const canary = "c4n4ry-value"

// line decodes a single log line and removes its timestamp.
func line(t *testing.T, text string) map[string]any {
	t.Helper()
	out := map[string]any{}
	if err := json.Unmarshal([]byte(text), &out); err != nil {
		t.Fatalf("%q: %v", text, err)
	}
	delete(out, "time")
	return out
}

func TestLog_StripsAPIServerMessages(t *testing.T) {
	t.Parallel()
	addons := schema.GroupKind{Group: "zaentrum.io", Kind: "ZaentrumAddon"}
	invalid := apierrors.NewInvalid(addons, "example", field.ErrorList{
		field.Invalid(field.NewPath("status", "plan", "objects").Index(3).Child("name"), canary, canary),
		field.Invalid(field.NewPath("metadata", "labels").Key(canary), canary, canary),
	})
	pods := schema.GroupResource{Group: "apps", Resource: "deployments"}
	for name, tc := range map[string]struct {
		err  error
		want string
	}{
		"an object that is not valid": {invalid, "the API server returned Invalid for ZaentrumAddon.zaentrum.io example: status.plan.objects[].name, metadata.labels[]"},
		"wrapped":                     {fmt.Errorf("status: %w", invalid), "status: the API server returned Invalid for ZaentrumAddon.zaentrum.io example: status.plan.objects[].name, metadata.labels[]"},
		"in the middle of a text":     {fmt.Errorf("status: %w: after", invalid), "the API server returned Invalid for ZaentrumAddon.zaentrum.io example: status.plan.objects[].name, metadata.labels[]"},
		"admission that quotes":       {apierrors.NewForbidden(pods, canary, errors.New("exceeded quota, requested "+canary)), "the API server returned Forbidden for deployments.apps"},
		"missing permission": {apierrors.NewForbidden(pods, "x", errors.New(`User "system:serviceaccount:a:b" cannot patch resource "deployments" in API group "apps" in the namespace "zaentrum"`)),
			"the API server returned Forbidden: missing permission to patch deployments.apps in namespace zaentrum"},
		"unquoted cause": {fault.New(fault.Cluster, "the cluster failed to list").WithCause(invalid), "the cluster failed to list"},
		"any other":      {errors.New("disk full"), "disk full"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var out bytes.Buffer
			telemetry.NewLog(&out, false).With("before", tc.err).Error("failed", telemetry.KeyError, tc.err)
			want := map[string]any{"level": "ERROR", "msg": "failed", "before": tc.want, "error": tc.want}
			if d := cmp.Diff(want, line(t, out.String())); d != "" {
				t.Error(d)
			}
			if strings.Contains(out.String(), canary) {
				t.Errorf("a value shows: %s", out.String())
			}
		})
	}
}

func TestLog_NormalizesLibraryOutput(t *testing.T) {
	t.Parallel()
	var out bytes.Buffer
	logger := logr.FromSlogHandler(telemetry.NewLog(&out, true).Handler())
	logger.WithName("reflector").V(2).Info("noise", "a", 1)
	if d := cmp.Diff(map[string]any{"level": "DEBUG", "msg": "noise", "logger": "reflector", "a": 1.0}, line(t, out.String())); d != "" {
		t.Error(d)
	}
	out.Reset()
	logger.WithValues("addon", "example").Error(errors.New("unavailable"), "Reconciler error")
	if d := cmp.Diff(map[string]any{"level": "ERROR", "msg": "Reconciler error", "addon": "example", "error": "unavailable"}, line(t, out.String())); d != "" {
		t.Error(d)
	}
	out.Reset()
	quiet := telemetry.NewLog(&out, false)
	logr.FromSlogHandler(quiet.Handler()).V(1).Info("noise")
	quiet.Debug("noise")
	quiet.WithGroup("g").Log(t.Context(), slog.LevelInfo-1, "noise")
	if out.Len() > 0 {
		t.Errorf("without debug there is %s", &out)
	}
}

// net/http quotes the response to the standard logger, which writes to ours.
func TestLog_OmitsUnsolicitedResponse(t *testing.T) { // not parallel: replaces the default logger
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		conn, _, err := http.NewResponseController(w).Hijack()
		if err != nil {
			t.Error(err)
			return
		}
		_, _ = io.WriteString(conn, "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nokHTTP/1.1 400 Bad Request\r\n\r\nsyntax error in "+canary)
		_ = conn.Close()
	}))
	defer server.Close()
	out := &buffer{}
	before, flags := slog.Default(), log.Flags()
	slog.SetDefault(telemetry.NewLog(out, true))
	defer func() {
		slog.SetDefault(before)
		log.SetOutput(os.Stderr)
		log.SetFlags(flags)
	}()
	transport := &http.Transport{}
	defer transport.CloseIdleConnections()
	response, err := (&http.Client{Transport: transport}).Get(server.URL) //nolint:noctx // it ends with the server
	if err != nil {
		t.Fatal(err)
	}
	_, _ = io.ReadAll(response.Body)
	_ = response.Body.Close()
	for deadline := time.Now().Add(time.Minute); out.String() == "" && time.Now().Before(deadline); {
		time.Sleep(time.Millisecond)
	}
	if got := out.String(); !strings.Contains(got, "received an unsolicited HTTP response") || strings.Contains(got, canary) {
		t.Errorf("got %q", got)
	}
}
