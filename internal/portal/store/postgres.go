package store

import (
	"context"
	"database/sql/driver"
	"fmt"
	"net"
	"strconv"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/stdlib"
	"github.com/pressly/goose/v3"
	"github.com/pressly/goose/v3/lock"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/redact"
)

const (
	// connectTimeout applies unless the URL sets connect_timeout.
	connectTimeout = 5 * time.Second
	maxConnections = 8
	// idleTxTimeout keeps a stalled process from holding locks indefinitely.
	idleTxTimeout = 30 * time.Second
)

// openPostgres does not connect yet. Settings missing from the URL come from PGPASSWORD, PGSSLMODE and so on.
func openPostgres(address string, mode accessMode) (*sqlStore, error) {
	config, err := pgx.ParseConfig(address)
	if err != nil { // the parse error quotes the URL, including the password
		return nil, fault.New(fault.Usage, "invalid database URL").WithHint("%s", databaseHint)
	}
	if config.ConnectTimeout == 0 {
		config.ConnectTimeout = connectTimeout
	}
	if config.RuntimeParams["application_name"] == "" {
		config.RuntimeParams["application_name"] = "zae-api"
	}

	// Poll for the lock every second, up to the migration timeout.
	locker, err := lock.NewPostgresSessionLocker(lock.WithLockTimeout(1, uint64(migrationTimeout/time.Second)))
	if err != nil {
		return nil, fmt.Errorf("migrations: %w", err)
	}

	options := []stdlib.OptionOpenDB{stdlib.OptionAfterConnect(limitIdleTransactions)}
	if mode == readWrite {
		// After a switchover, the address can still lead to the former primary. Reads would keep such a connection in
		// the pool, and could miss a revocation.
		config.ValidateConnect = pgconn.ValidateConnectTargetSessionAttrsReadWrite
		options = append(options, stdlib.OptionResetSession(discardReadOnly))
	}

	db := stdlib.OpenDB(*config, options...)
	db.SetMaxOpenConns(maxConnections)
	db.SetMaxIdleConns(maxConnections / 2)
	db.SetConnMaxIdleTime(5 * time.Minute)
	db.SetConnMaxLifetime(time.Hour)

	name := "postgres://" + net.JoinHostPort(config.Host, strconv.Itoa(int(config.Port))) + "/" + config.Database
	secrets := redact.Redactor{Placeholder: "…", Short: true}
	secrets.Add(append(redact.Encodings(config.Password), address)...)
	return &sqlStore{db: db, name: name, secrets: secrets, dialect: dialect{goose: goose.DialectPostgres, lock: locker}}, nil
}

func limitIdleTransactions(ctx context.Context, c *pgx.Conn) error {
	_, err := c.Exec(ctx, fmt.Sprintf("SET idle_in_transaction_session_timeout = %d", idleTxTimeout.Milliseconds()))
	return err
}

// discardReadOnly drops a pooled connection whose server became read-only without closing it. PostgreSQL reports the
// change with its next response, so this needs no query.
func discardReadOnly(_ context.Context, c *pgx.Conn) error {
	if c.PgConn().ParameterStatus("default_transaction_read_only") == "on" {
		return driver.ErrBadConn
	}
	return nil
}
