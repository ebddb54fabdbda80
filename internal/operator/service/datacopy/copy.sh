# Copies the PostgreSQL database SOURCE into the empty database TARGET in one transaction, so that a failure leaves
# nothing behind. With the argument "check", it copies only the schema and rolls back. Table data is streamed and needs
# no disk space. job.go explains the exit codes.
set -u
export LC_ALL=C

on_source() { PGPASSWORD=$SOURCE_PASSWORD "$@" --no-password --dbname "$SOURCE"; }
on_target() { PGPASSWORD=$TARGET_PASSWORD "$@" --no-password --dbname "$TARGET"; }
# Terse errors leave out the rows that caused them.
export PSQL='psql --no-psqlrc --quiet --no-align --tuples-only --set ON_ERROR_STOP=1 --set VERBOSITY=terse'
DUMP='pg_dump --no-owner --no-privileges --no-tablespaces --no-publications --no-subscriptions --no-security-labels --lock-wait-timeout=60000'

# The Service of a new database can take a moment to route to it.
await() {
	for _ in 1 2 3 4 5 6 7 8 9 10; do
		pg_isready --quiet --dbname "$1" && return
		sleep 1
	done
}

relations="FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
	WHERE n.nspname !~ '^pg_' AND n.nspname <> 'information_schema'
	AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = c.oid AND deptype = 'e')"

await "$SOURCE"
version=$(on_source $PSQL --command 'SHOW server_version_num') || exit 10
await "$TARGET"
found=$(on_target $PSQL --command "(SELECT c.oid::regclass::text $relations LIMIT 20)
	UNION ALL (SELECT 'large objects' FROM pg_largeobject_metadata LIMIT 1)") || exit 11
[ -z "$found" ] || { printf 'The new database already contains:\n%s\n' "$found" >&2; exit 12; }
[ $((version / 10000)) -le "$(pg_dump --version | sed 's/^[^0-9]*\([0-9]*\).*/\1/')" ] || exit 13

# refuse exits if there are findings, and reports them in the pod's status. They are names, never data.
refuse() { [ -z "$2" ] || { printf '%s\n' "$2" | tee "$REPORT" >&2; exit "$1"; }; }

if [ "$DELETES_SOURCE" = true ]; then
	found=$(on_source $PSQL --command "SELECT string_agg(datname, ', ') FROM pg_database
		WHERE datname NOT IN (current_database(), 'postgres', 'template0', 'template1')") || exit 10
	refuse 17 "$found"
	found=$(on_source $PSQL --file - <<EOF
SELECT current_database() <> 'postgres' AS other \gset
\if :other
\connect postgres
SELECT 'postgres' $relations LIMIT 1;
\endif
EOF
	) || exit 10
	refuse 17 "$found"
fi

locale="SELECT concat_ws(' ', 'encoding', pg_encoding_to_char(encoding), CASE coalesce(j->>'datlocprovider', 'c')
	WHEN 'c' THEN 'collation ' || datcollate WHEN 'i' THEN 'ICU' ELSE 'builtin' END,
	j->>'daticulocale', j->>'datlocale', j->>'daticurules', 'ctype', datctype)
	FROM pg_database d, to_jsonb(d) j WHERE datname = current_database()"
normalize() { printf '%s' "$1" | sed 's/POSIX/C/g' | tr -d '_-' | tr A-Z a-z; }
old=$(on_source $PSQL --command "$locale") || exit 10
new=$(on_target $PSQL --command "$locale") || exit 11
[ "$LOCALE_CHOSEN" = true ] || [ "$(normalize "$old")" = "$(normalize "$new")" ] || refuse 18 "the old one has $old, the new one $new"

# The settings that apply to the user's sessions, each from its most specific level. The new user owns everything, and
# so needs no other role.
on_source $PSQL >settings --command "SELECT coalesce(json_agg(s), '[]') FROM (
	SELECT DISTINCT ON (1) split_part(entry, '=', 1) AS name, substr(entry, strpos(entry, '=') + 1) AS value, setrole <> 0 AS personal
	FROM pg_db_role_setting, unnest(setconfig) entry
	WHERE setrole IN (0, (SELECT oid FROM pg_roles WHERE rolname = session_user))
	AND setdatabase IN (0, (SELECT oid FROM pg_database WHERE datname = current_database()))
	ORDER BY 1, setrole DESC, setdatabase DESC) s WHERE name <> 'role'" || exit 10
load='\set settings `cat settings`'
settings="FROM json_to_recordset(:'settings') s(name text, value text, personal bool) LEFT JOIN pg_settings p USING (name)"
settable="(p.context = 'user' OR current_setting('is_superuser')::bool) IS TRUE"
found=$(printf '%s\n' "$load" "SELECT string_agg(name, ', ') $settings WHERE NOT $settable AND current_setting(name, true) IS DISTINCT FROM value;" |
	on_target $PSQL --file -) || exit 11
refuse 19 "$found"
# FROM CURRENT keeps the quoting of lists such as search_path.
cat >settings.sql <<EOF || exit 1
$load
RESET ALL;
SELECT format('SELECT pg_catalog.set_config(%L, %L, false)', name, value),
	format('ALTER %s DATABASE %I SET %I FROM CURRENT',
		CASE WHEN personal OR NOT pg_has_role(datdba, 'USAGE') THEN 'ROLE SESSION_USER IN' END, datname, name), 'RESET ALL'
	$settings, pg_database WHERE datname = current_database() AND $settable \gexec
EOF

# Any insert, update or delete changes a table's row count or the sum of its transaction IDs.
cat >fingerprint.sql <<EOF || exit 1
SET statement_timeout = 0;
SET lock_timeout = '60s';
SELECT format('SELECT %s, count(*), sum(xmin::text::bigint) FROM ONLY %I.%I', c.oid, n.nspname, c.relname)
	$relations AND c.relkind = 'r' ORDER BY c.oid \gexec
SELECT count(*) FROM pg_largeobject_metadata;
EOF

# Only their owner may comment on these, and the target may already have them.
skip='COMMENT - EXTENSION \|COMMENT - SCHEMA public '
if [ "$1" = check ]; then
	skip="$skip\|MATERIALIZED VIEW DATA "
else
	on_source $PSQL --file fingerprint.sql >fingerprint || exit 14
fi
on_source $DUMP --format custom --section pre-data --section post-data --file schema || exit 14
pg_restore --list schema >contents || exit 14
sed "/^[0-9]*; [0-9]* [0-9]* \($skip\)/d" contents >selected || exit 14

# section runs a command that prints SQL, and applies a sed script to it. Servers before version 17 do not have
# transaction_timeout.
section() {
	script=$1
	shift
	{ "$@" || : >incomplete; } | sed -e '1,/^SET row_security/{/^SET transaction_timeout/d;}' -e "$script" && [ ! -e incomplete ]
}
schema() { section '' pg_restore --no-owner --no-privileges --no-tablespaces --use-list selected --section "$1" --file - schema; }

statements() {
	echo 'BEGIN;'
	schema pre-data || return
	if [ "$1" = check ]; then
		schema post-data && printf '%s\n' '\i settings.sql' 'ROLLBACK;' '\echo done'
		return
	fi
	# pg_dump wraps large objects in a transaction, which would commit this one.
	section '/^COPY /,/^\\\.$/!{/^BEGIN;$/d;/^COMMIT;$/d;}' on_source $DUMP --section data || return
	schema post-data || return
	# psql runs the comparison, so that it is the last thing before the commit.
	cat <<'EOF'
SET client_min_messages = error;
ANALYZE;
\i settings.sql
\if `PGPASSWORD=$SOURCE_PASSWORD $PSQL --no-password --dbname "$SOURCE" --file fingerprint.sql </dev/null | cmp -s - fingerprint && echo true || echo false`
COMMIT;
\echo done
\else
\echo changed
\endif
EOF
}

result=$(statements "$1" | on_target $PSQL --output /dev/null --file -) || exit 15
case $result in
done) ;;
changed) exit 16 ;;
*) exit 14 ;;
esac
