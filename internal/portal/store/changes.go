package store

import (
	"context"
	"database/sql"
	"fmt"
	"strings"

	"github.com/pressly/goose/v3"
)

// Changes lists the accounts whose records or credentials were changed or deleted.
type Changes struct {
	// Last is the number of the latest change.
	Last    int64
	UserIDs []string
	// Complete is false if the log no longer has all of them, or the database was replaced with an older copy.
	Complete bool
}

func (s *sqlStore) Changes(ctx context.Context, after int64) (Changes, error) {
	var c Changes
	const query = "SELECT n.number, c.user_id FROM change_counter n LEFT JOIN changes c ON c.number > $1"
	ids, err := s.rowsOf(ctx, query, func(r *sql.Rows) (id sql.NullString, err error) {
		err = r.Scan(&c.Last, &id)
		return id, err
	}, after)
	for _, id := range ids {
		if id.Valid {
			c.UserIDs = append(c.UserIDs, id.String)
		}
	}
	c.Complete = int64(len(c.UserIDs)) == c.Last-after
	return c, err
}

// changeTriggers is the migration that fills the log of changes. Triggers also see the writes of a replica of an earlier
// release, and those made by hand. A counter row numbers the changes, because a sequence can commit out of order.
func changeTriggers(d goose.Dialect) *goose.Migration {
	const logChange = `BEGIN
		UPDATE change_counter SET number = number + 1;
		INSERT INTO changes (number, user_id) SELECT number, OLD.COLUMN FROM change_counter;
		DELETE FROM changes WHERE number = (SELECT number FROM change_counter) - 10000;`
	create := []string{
		"CREATE TRIGGER zae_TABLE_updated AFTER UPDATE ON TABLE WHEN FILTER " + logChange + " END",
		"CREATE TRIGGER zae_TABLE_deleted AFTER DELETE ON TABLE WHEN FILTER " + logChange + " END",
	}
	drop := []string{"DROP TRIGGER zae_TABLE_updated", "DROP TRIGGER zae_TABLE_deleted"}
	if d == goose.DialectPostgres {
		// A deferred trigger locks the counter last, so it causes no deadlock.
		create = []string{
			"CREATE OR REPLACE FUNCTION zae_TABLE_changed() RETURNS trigger LANGUAGE plpgsql AS $$ " + logChange + " RETURN NULL; END $$",
			"CREATE CONSTRAINT TRIGGER zae_changed AFTER UPDATE OR DELETE ON TABLE INITIALLY DEFERRED " +
				"FOR EACH ROW WHEN (FILTER) EXECUTE FUNCTION zae_TABLE_changed()",
		}
		drop = []string{"DROP FUNCTION zae_TABLE_changed CASCADE"}
	}
	return goose.NewGoMigration(18, forLoggedTables(create), forLoggedTables(drop))
}

func forLoggedTables(templates []string) *goose.GoFunc {
	return &goose.GoFunc{RunTx: func(ctx context.Context, tx *sql.Tx) error {
		for _, table := range []struct{ name, column, filter string }{
			{"users", "id", "TRUE"},
			{"sessions", "user_id", "OLD.challenge = ''"}, // incomplete sessions are never cached
			{"passwords", "user_id", "TRUE"},
			{"credentials", "user_id", "TRUE"},
		} {
			names := strings.NewReplacer("TABLE", table.name, "COLUMN", table.column, "FILTER", table.filter)
			for _, template := range templates {
				if _, err := tx.ExecContext(ctx, names.Replace(template)); err != nil {
					return fmt.Errorf("triggers of %s: %w", table.name, err)
				}
			}
		}
		return nil
	}}
}
