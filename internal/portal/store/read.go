package store

import (
	"context"
	"database/sql"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"zaentrum.io/zae/internal/addon/appmanifest"
)

// collect reads all rows of a query and closes it.
func collect[T any](rows *sql.Rows, err error, scan func(*sql.Rows) (T, error)) (all []T, _ error) {
	if err != nil {
		return nil, fmt.Errorf("database: %w", err)
	}
	defer func() { _ = rows.Close() }()
	for rows.Next() {
		one, err := scan(rows)
		if err != nil {
			return nil, fmt.Errorf("database: %w", err)
		}
		all = append(all, one)
	}
	if err := rows.Err(); err != nil {
		return nil, fmt.Errorf("database: %w", err)
	}
	return all, nil
}

func (s *sqlStore) Addon(ctx context.Context, key string) (*Addon, error) {
	found, err := s.addons(ctx, "WHERE key = $1", key)
	if err != nil || len(found) == 0 {
		return nil, err
	}
	return &found[0], nil
}

func (s *sqlStore) Addons(ctx context.Context) ([]Addon, error) { return s.addons(ctx, "") }

// addons reads addons and their components from one snapshot.
func (s *sqlStore) addons(ctx context.Context, where string, args ...any) (all []Addon, err error) {
	err = s.view(ctx, func(ctx context.Context, tx querier) error {
		rows, err := tx.QueryContext(ctx, `SELECT key, source, chart_ref, chart_version, chart_digest, address, title,
			version, manifest, registered_at FROM addons `+where, args...)
		all, err = collect(rows, err, func(r *sql.Rows) (a Addon, err error) {
			err = r.Scan(&a.Key, &a.Source, &a.Chart.Ref, &a.Chart.Version, &a.Chart.Digest, &a.Address, &a.Title,
				&a.Version, &a.Manifest, (*millis)(&a.RegisteredAt))
			return a, err
		})
		if err != nil {
			return err
		}
		parts, err := componentsOf(ctx, tx, where, args...)
		for i := range all {
			all[i].Components = parts[all[i].Key]
		}
		return err
	})
	return sortedBy(all, func(a Addon) string { return a.Key }), err
}

func componentsOf(ctx context.Context, tx querier, where string, args ...any) (map[string][]appmanifest.Component, error) {
	all := map[string][]appmanifest.Component{}
	rows, err := tx.QueryContext(ctx, `SELECT addon, name, workload, role, summary, topics FROM components
		WHERE addon IN (SELECT key FROM addons `+where+`) ORDER BY addon, ord`, args...)
	_, err = collect(rows, err, func(r *sql.Rows) (addon string, _ error) {
		addon, c, err := scanComponent(r)
		all[addon] = append(all[addon], c)
		return addon, err
	})
	return all, err
}

// sortedBy sorts in place, bytewise, independent of the database's collation.
func sortedBy[T any](all []T, key func(T) string) []T {
	slices.SortFunc(all, func(a, b T) int { return strings.Compare(key(a), key(b)) })
	return all
}

// millis scans a time that is stored as Unix milliseconds.
type millis time.Time

func (t *millis) Scan(value any) error {
	var n sql.NullInt64
	err := n.Scan(value)
	*t = millis(time.UnixMilli(n.Int64).UTC())
	return err
}

func scanComponent(r *sql.Rows) (addon string, c appmanifest.Component, err error) {
	var topics string
	if err := r.Scan(&addon, &c.Name, &c.Workload, &c.Role, &c.Summary, &topics); err != nil {
		return "", c, err
	}
	if err := json.Unmarshal([]byte(topics), &c.Topics); err != nil {
		return "", c, fmt.Errorf("topics of component %s: %w", c.Name, err)
	}
	if len(c.Topics) == 0 {
		c.Topics = nil
	}
	return addon, c, nil
}

// rowsOf runs a query and scans its rows.
func (s *sqlStore) rowsOf[T any](ctx context.Context, query string, scan func(*sql.Rows) (T, error), args ...any) (all []T, err error) {
	err = s.query(ctx, func(ctx context.Context, q querier) error {
		rows, err := q.QueryContext(ctx, query, args...)
		all, err = collect(rows, err, scan)
		return err
	})
	return all, err
}

// rowsByKey runs a query whose first column is a key. fields returns the destinations of the other columns.
func (s *sqlStore) rowsByKey[T any](ctx context.Context, query string, fields func(*T) []any, args ...any) (map[string]T, error) {
	all := map[string]T{}
	_, err := s.rowsOf(ctx, query, func(r *sql.Rows) (key string, err error) {
		var row T
		err = r.Scan(append([]any{&key}, fields(&row)...)...)
		all[key] = row
		return key, err
	}, args...)
	return all, err
}

func (s *sqlStore) Sources(ctx context.Context) (map[string]Source, error) {
	return s.rowsByKey(ctx, "SELECT key, source FROM addons", func(source *Source) []any { return []any{source} })
}

func (s *sqlStore) App(ctx context.Context, key string) (*App, error) {
	found, err := s.apps(ctx, "WHERE key = $1 OR proxy_key = $1", key)
	if err != nil || len(found) == 0 {
		return nil, err
	}
	// Register keeps keys and proxy keys distinct. If they ever collide, the app's own key wins.
	own := slices.IndexFunc(found, func(a App) bool { return a.Key == key })
	return &found[max(own, 0)], nil
}

func (s *sqlStore) Apps(ctx context.Context) ([]App, error) { return s.apps(ctx, "") }

func (s *sqlStore) apps(ctx context.Context, where string, args ...any) ([]App, error) {
	all, err := s.rowsOf(ctx, `SELECT key, COALESCE(addon, ''), proxy_key, proxy_url, base_url, title, description, icon FROM apps `+where,
		func(r *sql.Rows) (a App, err error) {
			err = r.Scan(&a.Key, &a.Addon, &a.ProxyKey, &a.ProxyURL, &a.BaseURL, &a.Title, &a.Description, &a.Icon)
			return a, err
		}, args...)
	return sortedBy(all, func(a App) string { return a.Key }), err
}

func (s *sqlStore) Tiles(ctx context.Context) ([]appmanifest.TileRow, error) {
	all, err := s.rowsOf(ctx, `SELECT key, app, title, description, icon, target, space_key, space_title, space_ord, ord FROM tiles`,
		func(r *sql.Rows) (t appmanifest.TileRow, err error) {
			err = r.Scan(&t.Key, &t.App, &t.Title, &t.Description, &t.Icon, &t.Target, &t.Space.Key, &t.Space.Title,
				&t.Space.Ord, &t.Ord)
			return t, err
		})
	return sortedBy(all, func(t appmanifest.TileRow) string { return t.Key }), err
}

func (s *sqlStore) Slots(ctx context.Context) ([]appmanifest.SlotRow, error) {
	all, err := s.rowsOf(ctx, `SELECT key, app, slot, kind, label, icon, url, ord FROM slots`,
		func(r *sql.Rows) (sl appmanifest.SlotRow, err error) {
			err = r.Scan(&sl.Key, &sl.App, &sl.Slot, &sl.Kind, &sl.Label, &sl.Icon, &sl.URL, &sl.Ord)
			return sl, err
		})
	return sortedBy(all, func(sl appmanifest.SlotRow) string { return sl.Key }), err
}

func (s *sqlStore) Failure(ctx context.Context, key string) (*Failure, error) {
	all, err := s.failures(ctx, "WHERE addon = $1", key)
	if f, found := all[key]; found && err == nil {
		return &f, nil
	}
	return nil, err
}

func (s *sqlStore) Failures(ctx context.Context) (map[string]Failure, error) {
	return s.failures(ctx, "")
}

func (s *sqlStore) failures(ctx context.Context, where string, args ...any) (map[string]Failure, error) {
	fields := func(f *Failure) []any { return []any{&f.Message, (*millis)(&f.Since)} }
	return s.rowsByKey(ctx, "SELECT addon, message, since FROM registration_errors "+where, fields, args...)
}
