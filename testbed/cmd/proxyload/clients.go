package main

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

const connections = 32

// saturate sends requests for a while, with each value of a header in turn, and returns their sorted latencies. The client is
// minimal, because it shares the cores.
func saturate(ctx context.Context, p *proxy, header string, values []string, duration time.Duration) ([]time.Duration, error) {
	requests := make([][]byte, len(values))
	for i, value := range values {
		requests[i] = fmt.Appendf(nil, "GET /small HTTP/1.1\r\nHost: %s\r\nUser-Agent: proxyload\r\n%s: %s\r\n\r\n", p.host, header, value)
	}
	var sent atomic.Int64
	sent.Store(p.sent) // one round is too short to use every value
	defer func() { p.sent = sent.Load() }()
	latencies := make([][]time.Duration, connections)
	until := time.Now().Add(duration)
	repeat := func(i int) error {
		conn, err := network.DialContext(ctx, "tcp", p.address)
		if err != nil {
			return err
		}
		defer func() { _ = conn.Close() }()
		for reader := bufio.NewReader(conn); time.Now().Before(until); {
			start := time.Now()
			if _, err := conn.Write(requests[int(sent.Add(1))%len(requests)]); err != nil {
				return err
			}
			if err := readHead(reader, "200"); err != nil {
				return err
			}
			if _, err := reader.Discard(len(small)); err != nil {
				return err
			}
			latencies[i] = append(latencies[i], time.Since(start))
		}
		return nil
	}
	errs := make([]error, connections)
	var group sync.WaitGroup
	for i := range errs {
		group.Go(func() { errs[i] = repeat(i) })
	}
	group.Wait()
	return slices.Sorted(slices.Values(slices.Concat(latencies...))), errors.Join(errs...)
}

// readHead reads a response up to its body, and requires a status.
func readHead(reader *bufio.Reader, status string) error {
	line, err := reader.ReadSlice('\n')
	if err == nil && !bytes.HasPrefix(line, []byte("HTTP/1.1 "+status)) {
		return fmt.Errorf("got %q, want status %s", line, status)
	}
	for err == nil && len(line) > 2 {
		line, err = reader.ReadSlice('\n')
	}
	return err
}

func transfer(ctx context.Context, p *proxy) error {
	request := p.request(ctx, http.MethodPut, "/large")
	request.Body, request.ContentLength = io.NopCloser(io.LimitReader(zeros{}, large)), large
	response, err := network.RoundTrip(request)
	if err != nil {
		return err
	}
	defer func() { _ = response.Body.Close() }()
	n, err := io.Copy(io.Discard, response.Body)
	if err == nil && n != large {
		err = fmt.Errorf("got %s with %d bytes", response.Status, n)
	}
	return err
}

// holdSockets opens WebSockets, waits, and then uses each of them.
func holdSockets(ctx context.Context, p *proxy, idle time.Duration) error {
	request := p.request(ctx, http.MethodGet, "/socket")
	request.Header.Set("Connection", "Upgrade")
	request.Header.Set("Upgrade", "websocket")
	var open []net.Conn
	defer func() {
		for _, conn := range open {
			_ = conn.Close()
		}
	}()
	for range sockets {
		conn, err := network.DialContext(ctx, "tcp", p.address)
		if err != nil {
			return err
		}
		open = append(open, conn)
		if err := request.Write(conn); err != nil {
			return err
		}
		if err := readHead(bufio.NewReader(conn), "101"); err != nil {
			return err
		}
	}
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(idle):
	}
	for _, conn := range open {
		if _, err := conn.Write([]byte{1}); err != nil {
			return err
		}
		if _, err := conn.Read(make([]byte, 1)); err != nil {
			return err
		}
	}
	return nil
}
