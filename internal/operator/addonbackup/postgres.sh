# Runs one step with PostgreSQL's tools; the first argument names it. failure.go explains the exit codes. DATABASE is the
# connection, in which the last value of a parameter applies. NAME and OWNER are the application's database and user.
#
# restic runs in another container, so that no dump can reach the repository's credentials. The superuser's steps also have
# containers of their own, which never see a dump.
set -u
export LC_ALL=C TMPDIR="$WORK"
trap 'exit 143' TERM
staged=zae_restore_$ID
replaced=zae_replaced_$ID

sql() {
	psql --no-psqlrc --no-password --quiet --no-align --tuples-only --set ON_ERROR_STOP=1 --set VERBOSITY=terse \
		--set name="$NAME" --set owner="$OWNER" --set staged="$staged" --dbname "$@"
}

# The Service of a new database can take a moment to route to it, and a new password to be applied.
connect() {
	tries=$2
	until sql "$1" --command SELECT >/dev/null; do
		[ $((tries -= 1)) -gt 0 ] || exit 30
		sleep 1
	done
}

# The options override what the owner of a database may have set for its sessions.
as_superuser() {
	export PGOPTIONS='-c search_path=pg_catalog -c statement_timeout=0 -c lock_timeout=60s -c client_min_messages=error'
	server="$DATABASE&dbname=postgres"
	connect "$server" 60
}

# Each end opens the pipe first, so that its exit ends the other.
pipe() { mkfifo "$PIPE/dump" 2>/dev/null || [ -p "$PIPE/dump" ]; }

# extensions prints those that meet a condition as NAME:SCHEMA:PRIVILEGED, with the schema in hexadecimal.
extensions() {
	sql "$DATABASE" --command "SELECT format('%s:%s:%s', extname, encode(convert_to(nspname, 'UTF8'), 'hex'),
			v.superuser IS NOT FALSE AND to_jsonb(v) ->> 'trusted' IS DISTINCT FROM 'true')
		FROM pg_extension e JOIN pg_namespace n ON n.oid = extnamespace
		LEFT JOIN pg_available_extension_versions v ON v.name = extname AND v.installed
		WHERE extname <> 'plpgsql' AND extname ~ '^[-\w]+$' AND $1 ORDER BY e.oid"
}

# create_extensions creates such a list in the staged database. The superuser creates only those that the second argument names.
create_extensions() {
	sql "$DATABASE&dbname=$staged" --set list="$1" --set permitted="$2" <<'EOF' || exit 34
SELECT CASE WHEN schema !~ '^pg_' THEN format('CREATE SCHEMA IF NOT EXISTS %I AUTHORIZATION %I', schema, :'owner') END,
	CASE WHEN name <> ALL (regexp_split_to_array(:'permitted', '(:\S*)?(\s+|$)')) THEN format('SET ROLE %I', :'owner') END,
	format('CREATE EXTENSION IF NOT EXISTS %I SCHEMA %I CASCADE', name, schema), 'RESET ROLE'
FROM regexp_matches(:'list', '(\S+):(\w+):', 'g') WITH ORDINALITY m(entry, n),
	LATERAL (SELECT entry[1] AS name, convert_from(decode(entry[2], 'hex'), 'UTF8') AS schema) e ORDER BY n \gexec
EOF
}

# statements prints the dump as SQL. Functions in indexes and views may use unqualified names, so all schemas are searched.
# Only their owner may comment on some objects, and servers before version 17 have no transaction_timeout.
statements() {
	search="SELECT pg_catalog.set_config('search_path', coalesce(string_agg(quote_ident(nspname), ',' ORDER BY oid), ''), false)"
	search="$search FROM pg_namespace WHERE nspname !~ '^pg_' AND nspname <> 'information_schema';"
	{ pg_restore "$@" --no-owner --no-privileges --no-tablespaces --file - <&3 || : >"$WORK/incomplete"; } | sed \
		-e '/^COPY .* FROM stdin;$/,/^\\\.$/b' \
		-e "1,/^SET row_security/{/^SET transaction_timeout/d;s/^SELECT pg_catalog.set_config('search_path'.*/$search/;}" \
		-e "/^-- Name: .*; Type: SCHEMA; /{n;n;n;/^CREATE SCHEMA public;/d;s/^CREATE SCHEMA \(.*;\)$/CREATE SCHEMA IF NOT EXISTS \1 $search/;}" \
		-e '/^COMMENT ON EXTENSION .*;$/d' -e '/^COMMENT ON SCHEMA public .*;$/d'
}

# load runs its input. The exit code 32 means that it was rejected or incomplete, and 33 that the outcome is unknown.
load() {
	sql "$1" --output /dev/null --file -
	case $? in
	0) [ ! -e "$WORK/incomplete" ] || exit 32 ;;
	3) exit 32 ;;
	*) exit 33 ;;
	esac
	cat <&3 >/dev/null
	sql "$1" --command 'SET client_min_messages = error' --command ANALYZE || :
}

# swap renames the application's database to the second name, and the first one to the application's, in one transaction.
swap() {
	sql "$server" --output /dev/null --set from="$1" --set to="$2" <<'EOF' || exit 35
BEGIN;
SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname IN (:'name', :'from');
ALTER DATABASE :"name" RENAME TO :"to";
ALTER DATABASE :"from" RENAME TO :"name";
COMMIT;
EOF
}

switched() {
	found=$(sql "$server" --command "SELECT 1 FROM pg_database WHERE datname = '$replaced'") || exit 30
	[ -n "$found" ]
}

drop() {
	echo "SELECT format('DROP DATABASE %I WITH (FORCE)', datname) FROM pg_database
		WHERE datname ~ '^zae_(restore|replaced)_$1\$' AND datname <> :'name' \\gexec" | sql "$server" || exit 35
}

case $1 in
dump)
	pipe && exec 4>"$PIPE/dump" || exit 1
	connect "$DATABASE" 10
	set --
	if [ -n "${ALLOW_PARTIAL:-}" ]; then
		sql "$DATABASE" >"$WORK/tables" --command "SELECT format('%s.%I', relnamespace::regnamespace, relname) FROM pg_class
			WHERE relkind IN ('r', 'S') AND relnamespace::regnamespace::text !~ '^(pg_|information_schema$)'" || exit 31
		while read -r table; do
			sql "$DATABASE" --command "COPY (TABLE ONLY $table) TO STDOUT" >/dev/null </dev/null && continue
			echo "zae: $table is not saved" >&2
			# Other objects may depend on its definition.
			option=--exclude-table-data
			sql "$DATABASE" --command "BEGIN; LOCK $table IN ACCESS SHARE MODE" </dev/null || option=--exclude-table
			set -- "$@" "$option=$table"
		done <"$WORK/tables"
	fi
	# The first line has further tags for the snapshot.
	found=$(extensions true) || exit 31
	for extension in $found; do printf ',extension=%s' "$extension"; done >&4
	sql "$DATABASE" >&4 --command "SELECT concat(',database-bytes=', pg_database_size(current_database()),
		CASE WHEN current_setting('is_superuser')::bool THEN ',superuser' END,
		CASE WHEN EXISTS (SELECT FROM pg_largeobject_metadata OFFSET 5000) OR EXISTS (
		SELECT FROM pg_extension JOIN pg_namespace n ON n.oid = extnamespace
		WHERE pg_get_userbyid(nspowner) = current_user AND extowner <> nspowner) THEN ',needs-empty-database' END)" || exit 31
	pg_dump --no-password --dbname "$DATABASE" --format custom --compress 0 --no-publications --no-subscriptions --no-security-labels \
		--lock-wait-timeout 60000 "$@" >&4 || exit 31
	[ $# -eq 0 ] || exit 4
	;;
create-database)
	as_superuser
	drop "$ID"
	# A full volume would stop the server. The load also writes up to max_wal_size of WAL.
	fits=$(sql "$server" --set needed="${NEEDED_BYTES:-0}" <<'EOF'
CREATE TEMPORARY TABLE df (line text);
COPY df FROM PROGRAM 'df -Pk .' (FORMAT csv, DELIMITER '|', HEADER);
SELECT substring(line FROM ' (\d+) +\d+%')::bigint * 1024 > :needed::bigint + least(:needed, pg_size_bytes(current_setting('max_wal_size'))) FROM df;
EOF
	)
	[ "$fits" != f ] || exit 37
	# The application cannot connect until the superuser has finished. The names of pg_database's columns depend on the version.
	sql "$server" <<'EOF' || exit 35
SELECT format('CREATE DATABASE %I OWNER %I', :'name', :'owner') WHERE NOT EXISTS (SELECT FROM pg_database WHERE datname = :'name') \gexec
SELECT concat(
	format('CREATE DATABASE %I TEMPLATE template0 CONNECTION LIMIT 0 ENCODING %s LC_COLLATE %L LC_CTYPE %L', :'staged', encoding, datcollate, datctype),
	CASE j ->> 'datlocprovider'
		WHEN 'c' THEN ' LOCALE_PROVIDER libc'
		WHEN 'b' THEN ' LOCALE_PROVIDER builtin BUILTIN_LOCALE ' || quote_literal(j ->> 'datlocale')
		WHEN 'i' THEN ' LOCALE_PROVIDER icu ICU_LOCALE ' || quote_literal(coalesce(j ->> 'datlocale', j ->> 'daticulocale'))
	END, ' ICU_RULES ' || quote_literal(j ->> 'daticurules'))
FROM pg_database d, to_jsonb(d) j WHERE datname = :'name' \gexec
GRANT CREATE ON DATABASE :"staged" TO :"owner";
EOF
	# What a superuser has installed stays installed, if the current database can still be read.
	installed=$(extensions 'extowner IN (SELECT oid FROM pg_roles WHERE rolsuper)')
	create_extensions "$EXTENSIONS $installed" "$PERMITTED $installed"
	# The settings are copied as rows, because ALTER DATABASE would quote lists such as search_path differently.
	sql "$server" <<'EOF' || exit 35
ALTER DATABASE :"staged" OWNER TO :"owner";
REVOKE ALL ON DATABASE :"staged" FROM PUBLIC;
SELECT format('GRANT %s ON DATABASE %I TO %s', privilege_type, :'staged', coalesce(nullif(grantee, 0)::regrole::text, 'PUBLIC'))
FROM pg_database, aclexplode(coalesce(datacl, acldefault('d', datdba))) WHERE datname = :'name' \gexec
INSERT INTO pg_db_role_setting SELECT copy.oid, setrole, setconfig FROM pg_db_role_setting, pg_database original, pg_database copy
WHERE setdatabase = original.oid AND original.datname = :'name' AND copy.datname = :'staged';
SELECT format('ALTER DATABASE %I CONNECTION LIMIT %s', :'staged', greatest(datconnlimit, -1)) FROM pg_database WHERE datname = :'name' \gexec
EOF
	;;
stage-dump)
	pipe && exec 3<"$PIPE/dump" || exit 1
	connect "$DATABASE&dbname=$staged" 10
	statements | load "$DATABASE&dbname=$staged"
	;;
switch-database)
	as_superuser
	switched || swap "$staged" "$replaced"
	;;
revert-database)
	as_superuser
	! switched || swap "$replaced" "$staged"
	;;
clean-database)
	as_superuser
	drop "$2"
	;;
overwrite-dump)
	pipe && exec 3<"$PIPE/dump" || exit 1
	connect "$DATABASE" 10
	# pg_restore prints COMMIT only after it has read the whole dump.
	{
		cat <<'EOF'
SET client_min_messages = error;
SET statement_timeout = 0;
SET lock_timeout = '60s';
BEGIN;
SELECT current_setting('is_superuser') AS superuser \gset
\if :superuser
SELECT format('DROP SCHEMA %I CASCADE', nspname) FROM pg_namespace WHERE nspname !~ '^pg_' AND nspname <> 'information_schema' \gexec
SELECT lo_unlink(oid) FROM pg_largeobject_metadata;
\else
DROP OWNED BY CURRENT_USER CASCADE;
\endif
SELECT 'CREATE SCHEMA public' WHERE to_regnamespace('public') IS NULL \gexec
EOF
		statements --single-transaction
	} | load "$DATABASE"
	;;
try-dump)
	pipe && exec 3<"$PIPE/dump" || exit 1
	export PGDATA="$WORK/data"
	trap 'pg_ctl stop --silent --mode immediate' EXIT
	initdb --username zae_trial --auth trust --encoding "$ENCODING" --no-locale --no-sync >/dev/null &&
		pg_ctl start --silent --log "$WORK/log" -o "-h '' -k '$WORK' -F -c max_parallel_workers=0" 3<&- || exit 36
	DATABASE="postgresql:///?host=$WORK&user=zae_trial"
	echo 'CREATE USER :"owner"; CREATE DATABASE :"staged" OWNER :"owner"' | sql "$DATABASE&dbname=postgres" || exit 36
	create_extensions "$EXTENSIONS" "$EXTENSIONS"
	export PGUSER="$OWNER"
	statements | load "postgresql:///$staged?host=$WORK"
	;;
esac
