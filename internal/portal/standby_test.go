package portal_test

import (
	"io"
	"net"
	"net/http"
	"net/url"
	"sync/atomic"
	"testing"
	"time"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal/store"
	"zaentrum.io/zae/internal/test/postgrestest"
)

// movingAddress forwards each new connection to its current target, like a DNS name. Open connections stay where they are.
type movingAddress struct {
	net.Listener
	target atomic.Value
}

func newMovingAddress(t *testing.T, target string) *movingAddress {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = listener.Close() })
	a := &movingAddress{Listener: listener}
	a.target.Store(target)
	go func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			go a.forward(client)
		}
	}()
	return a
}

func (a *movingAddress) forward(client net.Conn) {
	defer client.Close()
	server, err := net.Dial("tcp", a.target.Load().(string))
	if err != nil {
		return
	}
	go func() {
		_, _ = io.Copy(server, client)
		_ = server.Close()
	}()
	_, _ = io.Copy(client, server)
}

func mustParseURL(t *testing.T, address string) *url.URL {
	u, err := url.Parse(address)
	if err != nil {
		t.Fatal(err)
	}
	return u
}

func (b *fixture) expectReadOnlyDatabase() {
	b.t.Helper()
	b.eventually("the readiness check fails", func() error {
		return b.bodyContains("/readyz?verbose", "database: the database is read-only")
	})
}

func TestDatabase_FollowsALateSwitchover(t *testing.T) {
	t.Parallel()
	const addressDelay = 5 * time.Second
	first := postgrestest.Start(t)
	database := mustParseURL(t, first.URL(t))
	second := first.StartStandby(t)
	address := newMovingAddress(t, database.Host)
	database.Host = address.Addr().String()
	b := newFixture(t, withDatabase(t, database.String()))
	leaked := b.newAPIToken(`{"name": "leaked", "role": "viewer"}`)
	revoke := func() reply { return b.do("DELETE", apitype.PathTokens+"/"+leaked.ID, nil) }

	first.SwitchOver(t, second)
	late := time.After(addressDelay)
	b.expectReadOnlyDatabase()
	if problem := b.expectProblem(revoke(), http.StatusServiceUnavailable, "database-failed"); problem.Detail != "zae's database is read-only" {
		t.Errorf("a revocation on the standby fails with %+v", problem)
	}
	if _, err := store.Copy(t.Context(), database.String(), t.TempDir()+"/backup.db"); err != nil {
		t.Errorf("a backup from the standby fails: %v", err)
	}
	<-late
	address.target.Store(mustParseURL(t, second.Address()).Host)
	b.must(revoke().wantStatus(http.StatusOK)) // at the first attempt
	b.must(b.do("GET", apitype.PathMe, nil, bearer(leaked.Token)).wantStatus(http.StatusUnauthorized))
	b.readiness(http.StatusOK)

	// Hosted servers become read-only like this when their disk is full, and keep their connections.
	second.Do(t, "ALTER SYSTEM SET default_transaction_read_only = on")
	second.Do(t, "SELECT pg_reload_conf()")
	b.expectReadOnlyDatabase()
}
