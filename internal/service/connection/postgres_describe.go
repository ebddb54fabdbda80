package connection

import (
	"context"
	"encoding/json"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
)

// Description is what a PostgreSQL server reports about the database of a connection.
type Description struct {
	servicesv1.Locale
	Empty bool // it has no table
	// Others lists the server's other databases, each as "NAME (owner OWNER)".
	Others []string
}

// describeQuery reads pg_database as JSON, because its columns differ between versions.
const describeQuery = `SELECT pg_catalog.json_build_object(
	'encoding', pg_catalog.pg_encoding_to_char(d.encoding), 'collate', d.datcollate, 'ctype', d.datctype,
	'provider', CASE j->>'datlocprovider' WHEN 'i' THEN 'icu' WHEN 'b' THEN 'builtin' END,
	'providerLocale', coalesce(j->>'datlocale', j->>'daticulocale'), 'icuRules', j->>'daticurules',
	'Empty', NOT EXISTS (SELECT FROM pg_catalog.pg_stat_user_tables),
	'Others', ARRAY(SELECT pg_catalog.format('%s (owner %s)', datname, pg_catalog.pg_get_userbyid(datdba)) FROM pg_catalog.pg_database
		WHERE datname NOT IN (d.datname, 'postgres', 'template0', 'template1') ORDER BY 1 LIMIT 20))
	FROM pg_catalog.pg_database d, pg_catalog.to_jsonb(d) j WHERE d.datname = pg_catalog.current_database()`

// DescribePostgres asks a PostgreSQL server about the database of c. Its error is nil or an *Error.
func (d Dialer) DescribePostgres(ctx context.Context, c Connection) (described Description, _ error) {
	err := d.check(ctx, c, func(ctx context.Context, dial Dialer) error {
		config, err := postgresConfig(dial, c)
		if err != nil {
			return err
		}
		answer, err := queryOnce(ctx, config, describeQuery)
		if err == nil && json.Unmarshal([]byte(answer), &described) != nil {
			return failure("the server's response is malformed")
		}
		return err
	})
	return described, err
}
