// Command primary is the example addon: a notice board that keeps its notes in PostgreSQL. It runs as the primary
// component, as the migration Job (-migrate) or as the worker (-worker).
package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os"
	"os/signal"
	"syscall"
	"time"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := run(ctx, os.Args[1:], os.Getenv, os.Stderr)
	stop()
	switch {
	case err == nil, errors.Is(err, flag.ErrHelp):
	default:
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, args []string, getenv func(string) string, stderr io.Writer) error {
	var (
		o       Options
		addr    string
		check   string
		memory  bool
		migrate bool
		worker  bool
	)
	flags := flag.NewFlagSet("primary", flag.ContinueOnError)
	flags.SetOutput(stderr)
	flags.StringVar(&addr, "addr", "", "`address` to listen on (default :8080, or :8081 with -worker)")
	flags.StringVar(&o.Version, "version", "dev", "version the manifest reports")
	flags.StringVar(&o.Service, "service", "example", "name of the addon")
	flags.StringVar(&o.Data, "data", "", "`directory` to keep data in; none when empty")
	flags.BoolVar(&memory, "memory", false, "keep the notes in memory instead of the database")
	flags.BoolVar(&migrate, "migrate", false, "bring the database up to date and exit")
	flags.BoolVar(&worker, "worker", false, "run the worker, which counts the words of new notes")
	flags.StringVar(&check, "check", "", "fetch a manifest from this `URL`, check it and exit")
	if err := flags.Parse(args); err != nil {
		return err
	}
	if flags.NArg() > 0 {
		return fmt.Errorf("unexpected argument %q", flags.Arg(0))
	}
	log := slog.New(slog.NewTextHandler(stderr, nil))
	o.Log = log
	o.Database = openDatabase(ctx, getenv("DATABASE_URL"))
	defer o.Database.close()
	if memory {
		o.Memory = &Memory{}
	}
	o.Issuer = getenv("OIDC_ISSUER")
	o.ConfigKey = getenv("EXAMPLE_CONFIG_KEY")
	switch {
	case migrate:
		return o.Database.migrate(ctx, log)
	case worker:
		return runWorker(ctx, cmp.Or(addr, ":8081"), o.Database, log)
	case check != "":
		return checkManifest(ctx, check, o.Service)
	default:
		return serve(ctx, cmp.Or(addr, ":8080"), NewHandler(o), log)
	}
}

// serve runs the server until ctx is canceled, then shuts down gracefully.
func serve(ctx context.Context, addr string, handler http.Handler, log *slog.Logger) error {
	var listen net.ListenConfig
	l, err := listen.Listen(ctx, "tcp", addr)
	if err != nil {
		return err
	}
	srv := &http.Server{
		Handler:           handler,
		ReadHeaderTimeout: 5 * time.Second,
		ReadTimeout:       10 * time.Second,
		WriteTimeout:      10 * time.Second,
		IdleTimeout:       time.Minute,
		ErrorLog:          slog.NewLogLogger(log.Handler(), slog.LevelWarn),
	}
	log.Info("listening", "addr", l.Addr().String())
	done := make(chan error, 1)
	go func() { done <- srv.Serve(l) }()
	select {
	case err := <-done:
		return err
	case <-ctx.Done():
	}
	last, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	if err := srv.Shutdown(last); err != nil {
		return err
	}
	if err := <-done; !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}

// checkManifest implements helm test: it verifies that the manifest is served and names the service.
func checkManifest(ctx context.Context, address, service string) error {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil {
		return err
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return err
	}
	defer func() { _ = resp.Body.Close() }()
	if resp.StatusCode != http.StatusOK {
		return fmt.Errorf("%s returned %s", address, resp.Status)
	}
	var m Manifest
	if err := json.NewDecoder(io.LimitReader(resp.Body, 256<<10)).Decode(&m); err != nil {
		return fmt.Errorf("%s is not a manifest", address)
	}
	if m.Service != service {
		return fmt.Errorf("manifest at %s is not for service %s", address, service)
	}
	return nil
}
