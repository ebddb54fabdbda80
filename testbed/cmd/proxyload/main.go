// Command proxyload compares the proxy on an isolated addon's host with Traefik, both with access logs, and measures its
// memory with large bodies and idle WebSockets.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/bench"
)

const (
	rounds  = 5
	large   = 2 << 30
	sockets = 1000

	sessionsPerUser = 5
	// activeUsers send the requests of the second comparison.
	activeUsers = 100
)

func main() {
	zae := flag.String("zae", "", "path of the zae binary")
	round := flag.Duration("round", 3*time.Second, "duration of each round of requests")
	idle := flag.Duration("idle", 10*time.Second, "how long the WebSockets stay idle")
	users := flag.Int("users", 10_000, "number of users to sign in, each with five sessions")
	pods := flag.Bool("pods", false, "only compare the rates, with zae and the application in pods of the real node")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	var err error
	switch {
	case *zae == "":
		err = errors.New("-zae is missing: run make bench-proxy")
	case *pods:
		err = runWithPods(ctx, *zae, *round)
	default:
		err = run(ctx, *zae, max(*users, activeUsers), *round, *idle)
	}
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "proxyload:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, binary string, users int, round, idle time.Duration) (err error) {
	app := httptest.NewServer(http.HandlerFunc(serveApp))
	defer app.Close()
	bed, err := testbed.Start(ctx, testbed.Full())
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, bed.Stop()) }()
	zae, err := startZae(ctx, bed, binary, app.Listener.Addr().String())
	if err != nil {
		return err
	}
	traefik, err := startTraefik(ctx, bed, app.URL, zae)
	if err != nil {
		return err
	}
	if err := withMemory(zae, "2 GiB upload and download", func() error { return transfer(ctx, zae) }); err != nil {
		return err
	}
	if err := comparePassword(ctx, round, zae); err != nil {
		return err
	}
	var cookies []string
	start := time.Now()
	err = withMemory(zae, fmt.Sprintf("%d users and %d sessions", users, users*sessionsPerUser), func() (err error) {
		cookies, err = zae.signInUsers(ctx, users)
		return err
	})
	if err != nil {
		return err
	}
	fmt.Printf("  %.0f sign-ins/s\n", float64(len(cookies))/time.Since(start).Seconds())
	for _, active := range [][]string{cookies[:1], cookies[:activeUsers], cookies} {
		if err := withMemory(zae, "  memory", func() error { return compare(ctx, round, active, zae, traefik) }); err != nil {
			return err
		}
	}
	return withMemory(zae, fmt.Sprintf("%d WebSockets, idle for %s", sockets, idle), func() error { return holdSockets(ctx, zae, idle) })
}

// compare alternates between the proxies, and prints the medians.
func compare(ctx context.Context, round time.Duration, cookies []string, zae, traefik *proxy) error {
	rates, costs := map[*proxy][]float64{}, map[*proxy][]float64{}
	tails := map[*proxy][]float64{}
	for range rounds {
		for _, p := range []*proxy{zae, traefik} {
			before, _, beforeErr := bench.CPUTime(p.pid)
			latencies, err := saturate(ctx, p, "Cookie", cookies, round)
			after, _, afterErr := bench.CPUTime(p.pid)
			if err := errors.Join(err, beforeErr, afterErr); err != nil {
				return fmt.Errorf("%s: %w", p.name, err)
			}
			requests := len(latencies)
			tails[p] = append(tails[p], latencies[requests*99/100].Seconds()*1000)
			rates[p] = append(rates[p], float64(requests)/round.Seconds())
			costs[p] = append(costs[p], float64((after-before).Microseconds())/float64(requests))
		}
	}
	fmt.Printf("1 KiB responses to %d sessions in turn on %d connections, medians of %d rounds\n", len(cookies), connections, rounds)
	const row = "  %-8s %6.0f requests/s, p99 %5.1f ms, %3.0f µs of CPU each\n"
	fmt.Printf(row, "zae", median(rates[zae]), median(tails[zae]), median(costs[zae]))
	fmt.Printf(row, "Traefik", median(rates[traefik]), median(tails[traefik]), median(costs[traefik]))
	fmt.Printf("  ratio    %6.2f, p99 %.2f\n", median(rates[zae])/median(rates[traefik]), median(tails[zae])/median(tails[traefik]))
	return nil
}

func withMemory(p *proxy, what string, do func() error) error {
	// Reset the peak to the current size.
	if err := os.WriteFile(fmt.Sprintf("/proc/%d/clear_refs", p.pid), []byte("5"), 0); err != nil {
		return err
	}
	before, beforeErr := testbed.PeakMemory(p.pid)
	err := do()
	after, afterErr := testbed.PeakMemory(p.pid)
	if err := errors.Join(err, beforeErr, afterErr); err != nil {
		return fmt.Errorf("%s: %w", what, err)
	}
	fmt.Printf("%s: the API server grew by %d MiB, to %d MiB\n", what, (after-before)>>20, after>>20)
	return nil
}

var small = []byte(strings.Repeat("x", 1024))

type zeros struct{}

func (zeros) Read(p []byte) (int, error) {
	clear(p)
	return len(p), nil
}

// serveApp is the application behind both proxies.
func serveApp(w http.ResponseWriter, r *http.Request) {
	switch r.URL.Path {
	case "/small":
		w.Header().Set("Content-Type", "text/plain")
		_, _ = w.Write(small)
	case "/large": // returns as many bytes as it receives
		n, _ := io.Copy(io.Discard, r.Body)
		_, _ = io.CopyN(w, zeros{}, n)
	case "/socket":
		if conn, _, err := http.NewResponseController(w).Hijack(); err == nil {
			echo(conn)
		}
	default:
		http.NotFound(w, r)
	}
}

func echo(conn net.Conn) {
	defer func() { _ = conn.Close() }()
	_, _ = io.WriteString(conn, "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n")
	_, _ = io.CopyN(conn, conn, 1)
}
