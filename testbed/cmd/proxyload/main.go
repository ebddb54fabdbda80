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
	"slices"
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
)

func main() {
	zae := flag.String("zae", "", "path of the zae binary")
	round := flag.Duration("round", 3*time.Second, "duration of each round of requests")
	idle := flag.Duration("idle", 10*time.Second, "how long the WebSockets stay idle")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	err := run(ctx, *zae, *round, *idle)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "proxyload:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, binary string, round, idle time.Duration) (err error) {
	if binary == "" {
		return errors.New("-zae is missing: run make bench-proxy")
	}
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
	if err := compare(ctx, round, zae, traefik); err != nil {
		return err
	}
	return withMemory(zae, fmt.Sprintf("%d WebSockets, idle for %s", sockets, idle), func() error { return holdSockets(ctx, zae, idle) })
}

// compare alternates between the proxies, and prints the medians.
func compare(ctx context.Context, round time.Duration, zae, traefik *proxy) error {
	rates, costs := map[*proxy][]float64{}, map[*proxy][]float64{}
	for range rounds {
		for _, p := range []*proxy{zae, traefik} {
			before, _, beforeErr := bench.CPUTime(p.PID())
			requests, err := saturate(ctx, p, round)
			after, _, afterErr := bench.CPUTime(p.PID())
			if err := errors.Join(err, beforeErr, afterErr); err != nil {
				return fmt.Errorf("%s: %w", p.Name(), err)
			}
			rates[p] = append(rates[p], float64(requests)/round.Seconds())
			costs[p] = append(costs[p], float64((after-before).Microseconds())/float64(requests))
		}
	}
	median := func(all []float64) float64 { return slices.Sorted(slices.Values(all))[len(all)/2] }
	fmt.Printf("1 KiB responses on %d connections, medians of %d rounds\n", connections, rounds)
	fmt.Printf("  zae, with a session  %6.0f requests/s, %3.0f µs of CPU each\n", median(rates[zae]), median(costs[zae]))
	fmt.Printf("  Traefik              %6.0f requests/s, %3.0f µs of CPU each\n", median(rates[traefik]), median(costs[traefik]))
	fmt.Printf("  ratio                %6.2f\n", median(rates[zae])/median(rates[traefik]))
	return nil
}

func withMemory(p *proxy, what string, do func() error) error {
	// Reset the peak to the current size.
	if err := os.WriteFile(fmt.Sprintf("/proc/%d/clear_refs", p.PID()), []byte("5"), 0); err != nil {
		return err
	}
	before, beforeErr := testbed.PeakMemory(p.PID())
	err := do()
	after, afterErr := testbed.PeakMemory(p.PID())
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
