package store

import (
	"cmp"
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"zaentrum.io/zae/internal/addon/appmanifest"
	"zaentrum.io/zae/internal/fault"
)

func (s *sqlStore) Register(ctx context.Context, r Registration) error {
	key := r.Manifest.Service
	doc, err := r.Manifest.JSON()
	if err != nil {
		return err
	}

	rows := r.Manifest.Rows(r.Place)
	err = s.update(ctx, func(ctx context.Context, tx querier) error {
		owner, err := ownerOf(ctx, tx, key)
		if err != nil {
			return err
		}
		if err := checkOwner(ctx, tx, r, owner); err != nil {
			return err
		}
		if err := execAll(ctx, tx, deleteAddon(key)); err != nil {
			return err
		}

		if err := checkKeysFree(ctx, tx, rows); err != nil {
			return err
		}
		if err := execAll(ctx, tx, append(inserts(r, rows, doc), clearFailure(key))...); err != nil || !r.DryRun {
			return err
		}
		return errDryRun
	})
	if errors.Is(err, errDryRun) {
		return nil
	}

	return err
}

// errDryRun rolls back a dry run's transaction.
var errDryRun = fault.New(fault.Internal, "a dry run")

// checkOwner decides whether r may replace what is registered under its key.
func checkOwner(ctx context.Context, tx querier, r Registration, owner Owner) error {
	key := r.Manifest.Service
	if owner == OwnedByAddress {
		var address string
		if err := tx.QueryRowContext(ctx, "SELECT address FROM addons WHERE key = $1", key).Scan(&address); err != nil {
			return fmt.Errorf("database: %w", err)
		}
		switch {
		case r.Source == SourceChart && (address == r.Place.ProxyURL || strings.HasPrefix(address, r.Place.ProxyURL+":")):
			return nil // the chart now deploys the same Service
		case r.Source == SourceAddress && address != r.Place.ProxyURL && !r.ReplaceAddress:
			return fault.New(fault.NameTaken, "addon %s is registered at %s", key, address).
				WithHint("set replaceAddress to move it").WithFields("replaceAddress")
		}
	}
	if owner != Unowned && owner != ownerFor(r.Source) {
		return fault.New(fault.NameTaken, "%s belongs to %s", key, owner).WithHint("remove it first")
	}
	return nil
}

func ownerFor(source Source) Owner {
	if source == SourceChart {
		return OwnedByChart
	}
	return OwnedByAddress
}

// checkKeysFree rejects keys and workloads that are in use. The addon's own rows must already be deleted.
func checkKeysFree(ctx context.Context, tx querier, rows appmanifest.Rows) error {
	taken := func(query, value, what string) error {
		var owner string
		err := tx.QueryRowContext(ctx, query, value).Scan(&owner)
		switch {
		case errors.Is(err, sql.ErrNoRows):
			return nil
		case err != nil:
			return fmt.Errorf("database: %w", err)
		case owner == "":
			return fault.New(fault.NameTaken, "%s %s belongs to %s", what, value, OwnedByManualApp)
		}
		return fault.New(fault.NameTaken, "%s %s belongs to addon %s", what, value, owner)
	}

	for _, proxy := range slices.Compact([]string{rows.App.Key, rows.App.ProxyKey}) {
		if err := taken("SELECT COALESCE(addon, '') FROM apps WHERE key = $1 OR proxy_key = $1", proxy, "app"); err != nil {
			return err
		}
	}

	for _, t := range rows.Tiles {
		if err := taken("SELECT COALESCE(addon, '') FROM tiles WHERE key = $1", t.Key, "tile"); err != nil {
			return err
		}
	}

	for _, sl := range rows.Slots {
		if err := taken("SELECT COALESCE(addon, '') FROM slots WHERE key = $1", sl.Key, "slot"); err != nil {
			return err
		}
	}

	for _, c := range rows.Components {
		if err := taken("SELECT addon FROM components WHERE workload = $1", c.Workload, "workload"); err != nil {
			return err
		}
	}
	return nil
}

// inserts returns the statements that store an addon and its rows. doc is its manifest.
func inserts(r Registration, rows appmanifest.Rows, doc []byte) []statement {
	key, address := rows.App.Key, ""
	if r.Source == SourceAddress {
		address = r.Place.ProxyURL
	}

	all := []statement{
		stmt(`INSERT INTO addons (key, source, chart_ref, chart_version, chart_digest, address, title, version, manifest, registered_at)
			VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10)`,
			key, string(r.Source), r.Chart.Ref, r.Chart.Version, r.Chart.Digest, address, rows.App.Title, r.Manifest.Version,
			string(doc), r.At.UnixMilli()),
		insertApp(&key, rows.App),
	}

	for _, t := range rows.Tiles {
		all = append(all, stmt(`INSERT INTO tiles (key, addon, app, title, description, icon, target, space_key, space_title, space_ord, ord)
			VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11)`,
			t.Key, key, t.App, t.Title, t.Description, t.Icon, t.Target, t.Space.Key, t.Space.Title, t.Space.Ord, t.Ord))
	}

	for _, sl := range rows.Slots {
		all = append(all, stmt(`INSERT INTO slots (key, addon, app, slot, kind, label, icon, url, ord)
			VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9)`,
			sl.Key, key, sl.App, sl.Slot, sl.Kind, sl.Label, sl.Icon, sl.URL, sl.Ord))
	}

	for i, c := range rows.Components {
		topics, _ := json.Marshal(append([]string{}, c.Topics...)) // strings always encode
		all = append(all, stmt(`INSERT INTO components (addon, name, workload, role, summary, topics, ord)
			VALUES ($1, $2, $3, $4, $5, $6, $7)`,
			key, c.Name, c.Workload, c.Role, c.Summary, string(topics), i))
	}
	return all
}

// insertApp inserts an app. addon is nil for a manually registered one.
func insertApp(addon *string, a appmanifest.App) statement {
	return stmt(`INSERT INTO apps (key, addon, proxy_key, proxy_url, base_url, title, description, icon)
		VALUES ($1, $2, $3, $4, $5, $6, $7, $8)`,
		a.Key, addon, a.ProxyKey, a.ProxyURL, a.BaseURL, a.Title, a.Description, a.Icon)
}

// deleteAddon cascades to the addon's other rows.
func deleteAddon(key string) statement { return stmt("DELETE FROM addons WHERE key = $1", key) }

func (s *sqlStore) Remove(ctx context.Context, key string, source Source) ([]string, error) {
	removed := []string{}
	err := s.update(ctx, func(ctx context.Context, tx querier) error {
		removed = removed[:0]
		owner, err := ownerOf(ctx, tx, key)
		if err != nil {
			return err
		}
		var deletes []statement
		if owner == ownerFor(source) {
			if removed, err = keysOf(ctx, tx, key); err != nil {
				return err
			}
			deletes = append(deletes, deleteAddon(key), clearFailure(key))
		}
		if source == SourceChart { // a chart addon whose name is taken has only these rows
			deletes = append(deletes, stmt("DELETE FROM registration_attempts WHERE addon = $1", key), clearFailure(key))
		}
		return execAll(ctx, tx, deletes...)
	})
	if err != nil {
		return nil, err
	}
	return removed, nil
}

func (s *sqlStore) Rows(ctx context.Context, key string, source Source) ([]string, error) {
	keys := []string{}
	err := s.query(ctx, func(ctx context.Context, q querier) error {
		keys = keys[:0]
		owner, err := ownerOf(ctx, q, key)
		if err != nil || owner != ownerFor(source) {
			return err
		}
		keys, err = keysOf(ctx, q, key)
		return err
	})
	return keys, err
}

func keysOf(ctx context.Context, tx querier, addon string) ([]string, error) {
	rows, err := tx.QueryContext(ctx, `
		SELECT 'addon/' || key FROM addons WHERE key = $1
		UNION ALL SELECT 'app/' || key FROM apps WHERE addon = $1
		UNION ALL SELECT 'tile/' || key FROM tiles WHERE addon = $1
		UNION ALL SELECT 'slot/' || key FROM slots WHERE addon = $1`, addon)
	keys, err := collect(rows, err, func(r *sql.Rows) (key string, err error) {
		err = r.Scan(&key)
		return key, err
	})
	slices.Sort(keys) // independent of the database's collation
	return keys, err
}

func (s *sqlStore) Owner(ctx context.Context, key string) (owner Owner, err error) {
	err = s.query(ctx, func(ctx context.Context, q querier) error {
		owner, err = ownerOf(ctx, q, key)
		return err
	})
	return owner, err
}

func ownerOf(ctx context.Context, q querier, key string) (Owner, error) {
	var source string
	err := q.QueryRowContext(ctx, "SELECT source FROM addons WHERE key = $1", key).Scan(&source)
	if err == nil {
		return ownerFor(Source(source)), nil
	}
	if !errors.Is(err, sql.ErrNoRows) {
		return "", fmt.Errorf("database: %w", err)
	}
	var addon string
	err = q.QueryRowContext(ctx, "SELECT COALESCE(addon, '') FROM apps WHERE key = $1 OR proxy_key = $1", key).Scan(&addon)
	switch {
	case errors.Is(err, sql.ErrNoRows):
		return Unowned, nil
	case err != nil:
		return "", fmt.Errorf("database: %w", err)
	case addon == "":
		return OwnedByManualApp, nil
	}
	return OwnedByProxy, nil
}

func (s *sqlStore) PutApp(ctx context.Context, app appmanifest.App) error {
	app.ProxyKey = cmp.Or(app.ProxyKey, app.Key)
	app.BaseURL = cmp.Or(app.BaseURL, appmanifest.BaseURL(app.Key))
	return s.update(ctx, func(ctx context.Context, tx querier) error {
		owner, err := ownerOf(ctx, tx, app.Key)
		if err != nil {
			return err
		}
		if owner != Unowned && owner != OwnedByManualApp {
			return fault.New(fault.NameTaken, "the name %s is used by an addon", app.Key).
				WithHint("remove that addon, or choose another name")
		}
		return execAll(ctx, tx, stmt("DELETE FROM apps WHERE key = $1", app.Key), insertApp(nil, app))
	})
}

func (s *sqlStore) Fail(ctx context.Context, key, message string, at time.Time) error {
	return s.exec(ctx, `INSERT INTO registration_errors (addon, message, since) VALUES ($1, $2, $3)
		ON CONFLICT (addon) DO UPDATE SET message = excluded.message, since = excluded.since
		WHERE registration_errors.message <> excluded.message`, key, message, at.UnixMilli())
}

func (s *sqlStore) Clear(ctx context.Context, key string) error {
	return s.update(ctx, func(ctx context.Context, tx querier) error { return execAll(ctx, tx, clearFailure(key)) })
}

func clearFailure(key string) statement {
	return stmt("DELETE FROM registration_errors WHERE addon = $1", key)
}
