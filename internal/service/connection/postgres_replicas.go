package connection

import (
	"context"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"
)

// replicasQuery reads only a column that every role may see.
const replicasQuery = "SELECT pg_catalog.string_agg(application_name, ' ') FROM pg_catalog.pg_stat_replication"

// PostgresReplicas returns the application names of the replicas that are connected to a primary. Its error is nil or an
// *Error.
func (d Dialer) PostgresReplicas(ctx context.Context, c Connection) (names []string, _ error) {
	err := d.check(ctx, c, func(ctx context.Context, dial Dialer) error {
		config, err := postgresConfig(dial, c)
		if err != nil {
			return err
		}
		config.ValidateConnect = pgconn.ValidateConnectTargetSessionAttrsPrimary
		answer, err := queryOnce(ctx, config, replicasQuery)
		names = strings.Fields(answer)
		return err
	})
	return names, err
}
