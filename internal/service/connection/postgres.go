package connection

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"
)

// Postgres is PostgreSQL's protocol. Its URIs are libpq's, including host lists and the host and port parameters.
var Postgres = &Protocol{
	schemes: []scheme{{"postgresql", "5432"}, {"postgres", "5432"}},
	parse:   parsePostgres,
	ping: func(ctx context.Context, dial Dialer, c Connection) error {
		config, err := postgresConfig(dial, c)
		if err == nil {
			_, err = queryOnce(ctx, config, "SELECT 1") // a pooler may accept a client before it reaches the server
		}
		return err
	},
	distinct: distinctPostgres,
}

func postgresConfig(dial Dialer, c Connection) (*pgconn.Config, error) {
	config, err := splitPostgresURI(c.URI).config(slices.Concat(addressParameters, sessionParameters)...)
	if err != nil {
		return nil, &Error{ReasonNotChecked, "a parameter of the URI has a value that libpq does not accept"}
	}
	config.User, config.Password, config.Database = c.Username, c.Password, c.Database
	config.RuntimeParams["application_name"] = "zae"
	config.MaxProtocolMessageBodyLen = 1 << 20
	config.DialFunc = pgconn.DialFunc(dial)
	config.LookupFunc = func(_ context.Context, host string) ([]string, error) { return []string{host}, nil } // dial resolves it
	return config, nil
}

// distinctPostgres takes a lock on the old server and looks for it on each new one. The system identifier alone cannot
// tell them apart, because a promoted physical copy keeps it. It does identify a standby, which cannot see the lock.
func distinctPostgres(ctx context.Context, dial Dialer, next, old Connection) error {
	const systemIdentifier = "SELECT system_identifier FROM pg_catalog.pg_control_system()"
	config, err := postgresConfig(dial, next)
	if err != nil {
		return err
	}

	oldConfig, err := postgresConfig(dial, old)
	if err != nil {
		return oldServerError(err)
	}

	session, err := pgconn.ConnectConfig(ctx, oldConfig)
	if err != nil {
		return oldServerError(postgresError(err))
	}
	defer func() { _ = session.Close(ctx) }()

	class, object := rand.Int32(), rand.Int32() // only needs to be unique
	if _, err := query(ctx, session, fmt.Sprintf("SELECT pg_catalog.pg_advisory_lock(%d, %d)", class, object)); err != nil {
		return oldServerError(err)
	}

	role := fmt.Sprintf(`SELECT CASE
		WHEN EXISTS (SELECT 1 FROM pg_catalog.pg_locks WHERE locktype = 'advisory' AND classid = %d AND objid = %d) THEN 'old'
		WHEN pg_catalog.pg_is_in_recovery() THEN 'standby' ELSE 'primary' END`, class, object)
	var followed []string // the system identifiers of the standbys
	writable := false
	for _, server := range postgresServers(config) {
		single := onlyServer(config, server)
		switch answer, err := queryOnce(ctx, single, role); {
		case err != nil:
			return err
		case answer == "old":
			return ErrSameServer
		case answer == "primary":
			writable = true
		default:
			id, err := queryOnce(ctx, single, systemIdentifier)
			if err != nil {
				return err
			}
			followed = append(followed, id)
		}
	}

	// This also proves that the session, and with it the lock, lasted through the search.
	switch id, err := query(ctx, session, systemIdentifier); {
	case err != nil:
		return oldServerError(err)
	case slices.Contains(followed, id):
		return ErrSameServer
	case !writable:
		return failure("the new server is a read-only standby")
	}

	return nil
}

// onlyServer returns a config that connects to one of its servers, whatever that server's role.
func onlyServer(config *pgconn.Config, server *pgconn.FallbackConfig) *pgconn.Config {
	attempts := slices.DeleteFunc(postgresAttempts(config), func(a *pgconn.FallbackConfig) bool { return !sameServer(a, server) })
	single := config.Copy()
	single.Host, single.Port, single.TLSConfig = server.Host, server.Port, attempts[0].TLSConfig
	single.Fallbacks, single.ValidateConnect = attempts[1:], nil
	return single
}

func queryOnce(ctx context.Context, config *pgconn.Config, sql string) (string, error) {
	conn, err := pgconn.ConnectConfig(ctx, config)
	if err != nil {
		return "", postgresError(err)
	}
	defer func() { _ = conn.Close(ctx) }()
	return query(ctx, conn, sql)
}

// query returns a single value. It uses the simple protocol, which every pooler supports.
func query(ctx context.Context, conn *pgconn.PgConn, sql string) (string, error) {
	results, err := conn.Exec(ctx, sql).ReadAll()
	if err != nil {
		return "", postgresError(err)
	}
	if len(results) != 1 || len(results[0].Rows) != 1 || len(results[0].Rows[0]) != 1 {
		return "", failure("the server's response is malformed")
	}
	return string(results[0].Rows[0][0]), nil
}

func postgresError(err error) error {
	switch e, ok := errors.AsType[*pgconn.PgError](err); {
	case !ok:
		return err
	case strings.HasPrefix(e.Code, "28"):
		return errAuthentication
	case e.Code == "3D000":
		return failure("the database does not exist")
	default:
		return failure("the server returned SQLSTATE %.5q", e.Code)
	}
}
