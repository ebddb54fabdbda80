package portal

import (
	"context"
	"fmt"
	"io"
	"maps"
	"mime"
	"net/http"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal/auth"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/store"
)

// Development returns a sorted list of the active settings that are unsafe in production.
func (s *Server) Development() []string {
	o := s.o
	var out []string
	if len(o.Resolve) > 0 {
		out = append(out, "resolve: Service addresses are overridden: "+strings.Join(slices.Sorted(maps.Keys(o.Resolve)), ", "))
	}
	if len(o.LoopbackRegistries) > 0 {
		out = append(out, "allow-loopback-registry: loopback registries are accessed over http")
	}
	if auth.InsecureURL(o.Auth.Issuer) {
		out = append(out, "issuer: signing keys are fetched over http")
	}
	if auth.InsecureURL(o.PublicOrigin) {
		out = append(out, "public-origin: tokens are sent over http")
	}
	slices.Sort(out)
	return out
}

// ready serves /readyz. A replica needs the database and, for isolated addons, the access rules. One that serves isolated
// addons then stays ready: an outage would make all replicas unready, although the proxy can work from its caches. The
// checks of the cluster and the issuer are informational, and appear with ?verbose or in JSON.
func (s *Server) ready(w http.ResponseWriter, r *http.Request) {
	ctx, cancel := context.WithTimeout(r.Context(), s.o.Timing.Timeouts.Ready)
	defer cancel()
	asJSON := wantsJSON(r)
	out := apitype.Readiness{Checks: map[string]apitype.Check{}, Development: s.Development()}
	out.Checks["database"] = s.databaseCheck(ctx)
	out.Ready = out.Checks["database"].OK
	if s.o.Apps.Enabled() && s.o.Client != nil {
		if _, known := s.cluster.Cached(""); !known {
			out.Checks["access rules"] = apitype.Check{Note: "not read from the cluster yet"}
		} else if out.Ready {
			s.wasReady.Store(true)
		}
		out.Ready = s.wasReady.Load()
	}
	if asJSON || r.URL.Query().Has("verbose") {
		out.Checks["cluster"], out.Checks["issuer"] = s.clusterCheck(ctx), s.auth.Check(ctx)
	}
	status := http.StatusOK
	if !out.Ready {
		status = http.StatusServiceUnavailable
	}
	if asJSON {
		httpx.WriteJSON(w, status, "application/json", out)
		return
	}
	writeText(w, status, readyText(out))
}

func wantsJSON(r *http.Request) bool {
	for accepted := range strings.SplitSeq(r.Header.Get("Accept"), ",") {
		if media, _, err := mime.ParseMediaType(accepted); err == nil && media == "application/json" {
			return true
		}
	}
	return false
}

func readyText(r apitype.Readiness) string {
	var out strings.Builder
	for _, name := range slices.Sorted(maps.Keys(r.Checks)) {
		switch check := r.Checks[name]; {
		case !check.OK:
			fmt.Fprintf(&out, "%s: %s\n", name, check.Note)
		case len(r.Checks) > 1:
			fmt.Fprintf(&out, "%s: ok\n", name)
		}
	}
	for _, setting := range r.Development {
		fmt.Fprintf(&out, "development only: %s\n", setting)
	}
	if r.Ready {
		out.WriteString("ok\n")
	}
	return out.String()
}

func (s *Server) databaseCheck(ctx context.Context) apitype.Check {
	err := s.o.Store.Ping(ctx)
	if err == nil {
		return apitype.Check{OK: true}
	}
	s.log.Error("cannot use the database", "error", err)
	if store.IsReadOnly(err) {
		return apitype.Check{Note: "the database is read-only"}
	}
	return apitype.Check{Note: "cannot read the database"}
}

func (s *Server) clusterCheck(ctx context.Context) apitype.Check {
	switch note, err := s.cluster.Availability(ctx); {
	case err != nil:
		return apitype.Check{Note: "the Kubernetes API server is unavailable"}
	case note == cluster.NoteNoCluster:
		return apitype.Check{OK: true, Note: note}
	case note != "":
		return apitype.Check{Note: note}
	}
	return apitype.Check{OK: true}
}

func (s *Server) serveMetrics(w http.ResponseWriter, r *http.Request) {
	if s.o.SeparateMetrics {
		s.notFound(w, r)
		return
	}
	s.metrics.ServeHTTP(w, r)
}

func (s *Server) healthy(w http.ResponseWriter, _ *http.Request) { writeText(w, http.StatusOK, "ok\n") }

func writeText(w http.ResponseWriter, status int, text string) {
	w.Header().Set("Content-Type", textPlain)
	w.WriteHeader(status)
	_, _ = io.WriteString(w, text)
}
