package connection

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"net/url"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/test/postgrestest"
)

const canary = "c4n4ry"

// fakeNetwork maps host names to loopback addresses. Other names do not resolve.
type fakeNetwork map[string]string

func (n fakeNetwork) dial(ctx context.Context, network, address string) (net.Conn, error) {
	host, _, _ := net.SplitHostPort(address)
	if n[host] == "" {
		return nil, &net.DNSError{Name: host, IsNotFound: true}
	}
	return (&net.Dialer{}).DialContext(ctx, network, n[host])
}

// checkVerify compares the result of a migration's checks from old to each URI with a reason, "same" or "ok".
func checkVerify(t *testing.T, n fakeNetwork, p *Protocol, old string, results map[string]string) {
	t.Helper()
	parse := func(uri string) Connection {
		c, err := p.Parse(uri)
		if err != nil {
			t.Fatalf("%s: %v", uri, err)
		}
		return c
	}
	for uri, want := range results {
		err := Dialer(n.dial).Ping(t.Context(), parse(uri))
		if err == nil {
			err = Dialer(n.dial).Distinct(t.Context(), parse(uri), parse(old))
		}
		got := "ok"
		if e, ok := errors.AsType[*Error](err); ok {
			got = e.Reason
		} else if err != nil {
			got = map[bool]string{true: "same"}[errors.Is(err, ErrSameServer)]
		}
		if got != want || strings.Contains(fmt.Sprint(err), canary) {
			t.Errorf("%s: got %s (%v), want %s", uri, got, err, want)
		}
	}
}

func TestVerify_Postgres(t *testing.T) {
	t.Parallel()
	old, other := postgrestest.Start(t), postgrestest.Start(t)
	n := fakeNetwork{}
	add := func(s *postgrestest.Server, names ...string) {
		u, err := url.Parse(s.Address())
		if err != nil {
			t.Fatal(err)
		}
		for _, name := range names {
			n[name] = u.Host
		}
	}
	for _, s := range []*postgrestest.Server{old, other} {
		s.Do(t, "CREATE ROLE app LOGIN PASSWORD '"+canary+"'") // not a superuser
		s.Do(t, "CREATE DATABASE app OWNER app")
	}
	replica := old.StartStandby(t)
	add(old, "old", "alias")
	add(other, "new")
	add(replica, "replica")
	const login = "postgres://app:" + canary + "@"
	checkVerify(t, n, Postgres, login+"old/app", map[string]string{
		login + "new/app": "ok",
		login + "new/app?schema=public&sslmode=disable":      "ok",
		login + "alias/app":                                  "same",
		login + "alias/postgres":                             "same",
		login + "replica/app":                                "same",
		login + "new,alias/app?target_session_attrs=primary": "same",
		login + "new/app?host=alias":                         "same",
		login + "new,unknown/app":                            ReasonUnreachable,
		login + "unknown/app":                                ReasonUnreachable,
		login + "new/" + canary:                              ReasonConnectionFailed,
		login + "new/app?sslmode=require":                    ReasonConnectionFailed,
		login + "new/app?sslmode=" + canary:                  ReasonNotChecked,
		login + "new/app?sslcert=/" + canary:                 ReasonNotChecked,
		"postgres://" + canary + ":wrong@new/app":            ReasonAuthenticationFailed,
	})
	checkVerify(t, n, Postgres, login+"unknown/app", map[string]string{login + "new/app": ReasonUnreachable})
	checkVerify(t, n, Postgres, login+"new/app", map[string]string{login + "replica/app": ReasonConnectionFailed}) // read-only

	// A promoted copy has the system identifier of the old server, but no longer depends on it.
	replica.Do(t, "SELECT pg_promote()")
	checkVerify(t, n, Postgres, login+"old/app", map[string]string{login + "replica/app": "ok"})
}

func serve(t *testing.T, h http.HandlerFunc) (address string) {
	server := httptest.NewServer(h)
	t.Cleanup(server.Close)
	return server.Listener.Addr().String()
}

func TestVerify_Meilisearch(t *testing.T) {
	t.Parallel()
	fake := func(key string) string {
		return serve(t, func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Content-Type", "application/json")
			if r.URL.Path != "/version" || r.Header.Get("Authorization") != "Bearer "+key {
				w.WriteHeader(http.StatusForbidden)
			}
		})
	}
	n := fakeNetwork{
		"old": fake("one"), "new": fake(canary),
		"page": serve(t, func(w http.ResponseWriter, _ *http.Request) { _, _ = fmt.Fprint(w, "<html>") }),
		"redirect": serve(t, func(w http.ResponseWriter, r *http.Request) {
			http.Redirect(w, r, "http://new/version", http.StatusFound)
		}),
	}
	n["alias"] = n["old"]
	checkVerify(t, n, Meilisearch, "http://:one@old", map[string]string{
		"http://:" + canary + "@new":      "ok",
		"http://:" + canary + "@redirect": ReasonConnectionFailed,
		"http://:one@alias":               ReasonConnectionFailed,
		"http://:one@new":                 ReasonAuthenticationFailed,
		"http://page":                     ReasonConnectionFailed,
	})
}

func TestGuardedDialer_RefusesLoopbackForEveryProtocol(t *testing.T) {
	t.Parallel()
	address := serve(t, func(http.ResponseWriter, *http.Request) { t.Error("the server received a request") })
	dial := GuardedDialer(func(netip.AddrPort) (string, bool) { return "", false })
	for prefix, p := range map[string]*Protocol{
		"postgres://": Postgres, "redis://": Redis, "clickhouse://": ClickHouse, "https://": ClickHouse, "http://": Meilisearch,
	} {
		c, err := p.Parse(prefix + address)
		if err == nil {
			err = dial.Ping(t.Context(), c)
		}
		if e, ok := errors.AsType[*Error](err); !ok || e.Reason != ReasonAddressRefused {
			t.Errorf("%s: got %v, want a refusal", prefix, err)
		}
	}
}
