package connection

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"net"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/gomodule/redigo/redis"
)

// Redis is the protocol of Redis and compatible servers.
var Redis = &Protocol{
	schemes: []scheme{{"redis", "6379"}, {"rediss", "6379"}},
	parse: func(uri string, s scheme) (Connection, bool) {
		c, ok := parseURL(uri, s)
		if options, supported := parseRedisOptions(uri); !supported { // other clients have other options
			c.unchecked = "the URI has a database or a parameter that the controller's Redis client does not support"
		} else if options.database != 0 { // it can also come from the parameter db
			c.Database = strconv.Itoa(options.database)
		}
		return c, ok
	},
	ping: func(ctx context.Context, dial Dialer, c Connection) error {
		_, err := queryRedis(ctx, dial, c, "PING")
		return err
	},
	distinct: distinctRedis,
}

// redisTuning lists the parameters of go-redis that affect neither the server nor the credentials. A check ignores them.
var redisTuning = strings.Fields(`client_name conn_max_idle_time conn_max_lifetime conn_max_lifetime_jitter conn_max_lifetime_reap_interval
	context_timeout_enabled dial_timeout dialer_retries dialer_retry_timeout disable_identity identity_suffix idle_timeout
	max_active_conns max_concurrent_dials max_conn_age max_idle_conns max_retries max_retry_backoff min_idle_conns min_retry_backoff
	pipeline_min_idle_conns pipeline_pool_size pipeline_read_buffer_size pipeline_write_buffer_size pool_fifo pool_size pool_timeout
	protocol read_buffer_size read_timeout write_buffer_size write_timeout`)

type redisOptions struct {
	database int
	tls      *tls.Config
}

// parseRedisOptions returns false if the URI may select something that a check would not use.
func parseRedisOptions(uri string) (options redisOptions, supported bool) {
	u, err := url.Parse(uri)
	if err != nil {
		return options, false
	}
	if u.Scheme == "rediss" {
		options.tls = &tls.Config{MinVersion: tls.VersionTLS12}
	}
	database := cmp.Or(strings.Trim(u.Path, "/"), "0")
	for name, values := range u.Query() {
		switch last := values[len(values)-1]; {
		case name == "db":
			database = cmp.Or(last, database)
		case name == "skip_verify" && options.tls != nil:
			options.tls.InsecureSkipVerify = last == "true" || last == "1"
		case !slices.Contains(redisTuning, name):
			return options, false
		}
	}
	options.database, err = strconv.Atoi(database)
	return options, err == nil && options.database >= 0
}

// queryRedis sends one command on a new connection.
func queryRedis(ctx context.Context, dial Dialer, c Connection, command string) (string, error) {
	options, _ := parseRedisOptions(c.URI)
	socket, err := dial.withTLS(options.tls)(ctx, "tcp", net.JoinHostPort(c.Host, c.Port))
	if err != nil {
		return "", err
	}
	conn := redis.NewConn(socket, 0, 0)
	defer func() { _ = conn.Close() }()
	if err := authenticateRedis(conn, c); err != nil {
		return "", redisError(err)
	}
	if options.database != 0 {
		if _, err := conn.Do("SELECT", options.database); err != nil {
			return "", redisError(err)
		}
	}
	reply, err := redis.String(conn.Do(command))
	return reply, redisError(err)
}

// authenticateRedis names the default user, so that a server without a password accepts any. Servers before Redis 6
// have no users.
func authenticateRedis(conn redis.Conn, c Connection) error {
	if c.Password == "" {
		return nil
	}
	_, err := conn.Do("AUTH", cmp.Or(c.Username, "default"), c.Password)
	if refused, _ := errors.AsType[redis.Error](err); c.Username == "" && strings.HasPrefix(string(refused), "ERR") {
		_, err = conn.Do("AUTH", c.Password)
	}
	return err
}

func redisError(err error) error {
	refused, ok := errors.AsType[redis.Error](err)
	if !ok {
		return err
	}
	for _, text := range []string{"NOAUTH ", "WRONGPASS ", "invalid password", "unauthenticated"} {
		if strings.Contains(string(refused), text) {
			return errAuthentication
		}
	}
	return failure("the server refused a command; check the credentials and the user's permissions")
}

// redisIdentity identifies a server process and its data set. Replicas share the replication ID of their primary.
type redisIdentity struct{ run, replication string }

func identifyRedis(ctx context.Context, dial Dialer, c Connection) (id redisIdentity, _ error) {
	info, err := queryRedis(ctx, dial, c, "INFO")
	for line := range strings.Lines(info) {
		switch name, value, _ := strings.Cut(strings.TrimSpace(line), ":"); name {
		case "run_id":
			id.run = value
		case "master_replid":
			id.replication = value
		}
	}
	if id.run == "" || id.replication == "" {
		return id, cmp.Or[error](err, failure("the server does not report its identity"))
	}
	return id, err
}

func distinctRedis(ctx context.Context, dial Dialer, next, old Connection) error {
	nextID, err := identifyRedis(ctx, dial, next)
	if err != nil {
		return err
	}
	switch oldID, err := identifyRedis(ctx, dial, old); {
	case err != nil:
		return oldServerError(err)
	case nextID.run == oldID.run, nextID.replication == oldID.replication:
		return ErrSameServer
	}
	return nil
}
