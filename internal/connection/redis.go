package connection

import (
	"cmp"
	"context"
	"errors"
	"strconv"
	"sync"

	"github.com/redis/go-redis/v9"
	"github.com/redis/go-redis/v9/logging"
	"github.com/redis/go-redis/v9/maintnotifications"
)

// Redis is the protocol of Redis and compatible servers.
var Redis = &Protocol{
	schemes: []scheme{{"redis", "6379"}, {"rediss", "6379"}},
	parse: func(uri string, s scheme) (Connection, bool) {
		c, ok := parseURL(uri, s)
		if options, err := redis.ParseURL(uri); err == nil {
			c.setAddresses([]string{options.Addr}, s.port)
			if options.DB != 0 { // it can also come from the parameter db
				c.Database = strconv.Itoa(options.DB)
			}
		} else { // other clients have other options
			c.unchecked = "the URI has a database or a parameter that the controller's Redis client does not support"
		}
		return c, ok
	},
	ping: func(ctx context.Context, dial Dialer, c Connection) error {
		return withRedis(dial, c, func(client *redis.Client) error { return client.Ping(ctx).Err() })
	},
	distinct: distinctRedis,
}

// disableRedisLog stops go-redis from printing addresses to standard error.
var disableRedisLog = sync.OnceFunc(logging.Disable)

func withRedis(dial Dialer, c Connection, use func(*redis.Client) error) error {
	disableRedisLog()
	parsed, err := redis.ParseURL(c.URI)
	if err != nil {
		return err
	}
	// The URI's other options tune the pool, and could make it open any number of connections.
	client := redis.NewClient(&redis.Options{
		Addr: parsed.Addr, DB: parsed.DB, Username: c.Username, Password: c.Password, Dialer: dial.withTLS(parsed.TLSConfig),
		Protocol: 2, PoolSize: 1, MaxRetries: -1, DialerRetries: 1, DisableIdentity: true, ContextTimeoutEnabled: true,
		MaintNotificationsConfig: &maintnotifications.Config{Mode: maintnotifications.ModeDisabled},
	})
	defer func() { _ = client.Close() }()
	err = use(client)
	if redis.IsAuthError(err) {
		return errAuthentication
	}
	if _, ok := errors.AsType[redis.Error](err); ok {
		return failure("the server refused a command; check the credentials and the user's permissions")
	}
	return err
}

// redisIdentity identifies a server process and its data set. Replicas share the replication ID of their primary.
type redisIdentity struct{ run, replication string }

func identifyRedis(ctx context.Context, dial Dialer, c Connection) (id redisIdentity, _ error) {
	err := withRedis(dial, c, func(client *redis.Client) error {
		info := client.InfoMap(ctx)
		id = redisIdentity{info.Item("Server", "run_id"), info.Item("Replication", "master_replid")}
		return info.Err()
	})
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
