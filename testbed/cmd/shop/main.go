// Command shop is the application of examples/pipeline. Each $VERSION stores its orders in a column of that name, so it
// fails every order until its own migration has run. With the argument migrate or report, it is that Job.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"net/http"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
)

type shop struct {
	db      *pgxpool.Pool
	version string
}

func main() {
	if err := run(strings.Join(os.Args[1:], " ")); err != nil {
		log.Fatal(err)
	}
}

func run(command string) error {
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	db, err := pgxpool.New(ctx, os.Getenv("DATABASE_URL"))
	if err != nil {
		return err
	}
	defer db.Close()

	s := shop{db: db, version: os.Getenv("VERSION")}
	switch command {
	case "migrate":
		return s.migrate(ctx)
	case "report":
		summary, err := s.summary(ctx)
		fmt.Println(summary)
		return err
	}
	return s.serve(ctx)
}

func (s shop) column() string { return pgx.Identifier{s.version}.Sanitize() }

// migrate takes ten seconds if the version contains "slow", and fails if it contains "broken".
func (s shop) migrate(ctx context.Context) error {
	if strings.Contains(s.version, "slow") {
		time.Sleep(10 * time.Second)
	}
	if strings.Contains(s.version, "broken") {
		return errors.New("the column cannot be added")
	}
	_, err := s.db.Exec(ctx, "CREATE TABLE IF NOT EXISTS orders (); ALTER TABLE orders ADD COLUMN IF NOT EXISTS "+s.column()+" text")
	return err
}

func (s shop) summary(ctx context.Context) (string, error) {
	var orders int
	err := s.db.QueryRow(ctx, "SELECT count(*) FROM orders").Scan(&orders)
	return fmt.Sprintf("%s, version %s, %d orders", os.Getenv("BANNER"), s.version, orders), err
}

// order returns the name of the pod.
func (s shop) order(ctx context.Context) (string, error) {
	pod := os.Getenv("HOSTNAME")
	_, err := s.db.Exec(ctx, "INSERT INTO orders ("+s.column()+") VALUES ($1)", pod)
	return pod, err
}

// serve finishes the open requests once ctx is done.
func (s shop) serve(ctx context.Context) error {
	http.Handle("GET /", textHandler(s.summary))
	http.Handle("POST /", textHandler(s.order))
	http.Handle("GET /healthz", textHandler(func(ctx context.Context) (string, error) { return "", s.db.Ping(ctx) }))

	server := http.Server{Addr: ":8080", ReadHeaderTimeout: time.Minute}
	failed := make(chan error, 1)
	go func() { failed <- server.ListenAndServe() }()
	select {
	case err := <-failed:
		return err
	case <-ctx.Done():
		return server.Shutdown(context.WithoutCancel(ctx))
	}
}

type textHandler func(context.Context) (string, error)

func (h textHandler) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	text, err := h(r.Context())
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	fmt.Fprint(w, text)
}
