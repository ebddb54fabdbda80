# Runs one step of a backup task; the first argument names it. failure.go explains the exit codes. The variables WORK, IN,
# PIPE and DATA are directories, TAGS selects or marks a snapshot, and HOST is the namespace.
set -u
export LC_ALL=C TMPDIR="$WORK" RESTIC_CACHE_DIR="$WORK/cache" RESTIC_PROGRESS_FPS=0.5
[ ! -s "${SECRET:-}/ca.crt" ] || export RESTIC_CACERT="$SECRET/ca.crt"
exec 3</dev/null
limit=0
no_bucket='bucket does not exist'

# restic removes its lock when it is terminated.
child=
trap '[ -z "$child" ] || { kill "$child"; wait "$child"; }; exit 143' TERM

# attempt runs restic with file descriptor 3 as its input. restic retries a request for 15 minutes, during which an addon
# may be stopped, so it is terminated once its backoff reaches 30 seconds, or after $limit seconds.
attempt() {
	: >"$WORK/errors"
	restic "$@" <&3 2>>"$WORK/errors" &
	child=$!
	(
		seconds=0
		while sleep 1 && [ $((seconds += 1)) -ne "$limit" ]; do
			! reported "retrying after ([3-9][0-9][.]|[0-9]+m[0-9])|$no_bucket" || break
		done
		echo 'zae: the repository did not respond in time' >>"$WORK/errors"
		kill "$child"
	) >/dev/null 2>&1 3<&- 4>&- &
	watcher=$!
	wait "$child"
	code=$?
	kill "$watcher" 2>/dev/null
	child=
	cat "$WORK/errors" >&2
	[ $code -eq 0 ] || ! reported "$no_bucket" || code=10
	return $code
}

reported() { grep -Eiq "$1" "$WORK/errors"; }

# fail exits with the code for restic's last error.
fail() {
	case $code in 3 | 10 | 11 | 12) exit $code ;; esac
	! reported 'access ?denied|access ?key|signature|no credentials|unauthorized|forbidden|AuthenticationFailed' || exit 20
	! reported 'no space left|quota|insufficient storage|storage ?full|minimum free' || exit 21
	! reported 'did not respond|dial tcp|connection re|timeout|certificate|unavailable|bad gateway|internal (server )?error' || exit 22
	! reported 'no snapshot found' || exit 23
	exit 1
}

run() { attempt "$@" || fail; }
save() { attempt backup --json --retry-lock 1m --host "$HOST" --tag "$TAGS" "$@"; }
list() { run snapshots --json --no-lock --tag "$LISTED" >"$WORK/result/snapshots.json"; }

PSQL='psql --no-psqlrc --no-password --quiet --no-align --tuples-only --set ON_ERROR_STOP=1 --set VERBOSITY=terse'

# The Service of a new database can take a moment to route to it.
connect() {
	for _ in 1 2 3 4 5 6 7 8 9 10; do
		! pg_isready --quiet --dbname "$DATABASE" || break
		sleep 1
	done
	$PSQL --dbname "$DATABASE" --command SELECT >/dev/null || exit 30
}

# statements prints the SQL that replaces the database. pg_restore prints COMMIT only after it has read the whole dump.
statements() {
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
	# Only their owner may comment on these objects, and servers before version 17 have no transaction_timeout.
	{ pg_restore --single-transaction --no-owner --no-privileges --no-tablespaces --file - <&3 || : >"$WORK/incomplete"; } |
		sed -e '/^COPY .* FROM stdin;$/,/^\\\.$/b' -e '/^SET transaction_timeout/d' -e '/^COMMENT ON EXTENSION .*;$/d' \
			-e '/^COMMENT ON SCHEMA public .*;$/d' -e '/^CREATE SCHEMA public;$/d'
	echo 'ANALYZE;'
}

# restic and PostgreSQL's tools run in two containers, so that no dump can reach the repository's credentials. Each opens
# the pipe first, so that its exit ends the other.
pipe() { mkfifo "$PIPE/dump" 2>/dev/null || [ -p "$PIPE/dump" ]; }

mkdir -p "$WORK/result"
case $1 in
prepare)
	limit=45
	attempt list locks --no-lock --quiet >"$WORK/locks" || { [ $code -eq 10 ] && run init || fail; }
	# Tasks take turns, so a lock with this host name is from a Job that was killed. restic decides about any other.
	own=--remove-all
	while read -r lock; do
		attempt cat lock --no-lock "$lock" | grep -q "\"hostname\": *\"$(uname -n)\"" || own=
	done <"$WORK/locks"
	[ ! -s "$WORK/locks" ] || run unlock $own
	;;
read)
	limit=45
	run cat config --no-lock >/dev/null
	limit=0
	list
	[ -z "$TAGS" ] || run dump --no-lock --host "$HOST" --tag "$TAGS" latest /record.json >"$WORK/result/record.json"
	;;
precopy | save-volume)
	# Files vanish while the addon runs, so only the second pass must be complete.
	save --exclude "$DATA/lost+found" "$DATA" || { [ "$1" = precopy ] && [ $code -eq 3 ]; } || fail
	;;
restore-volume)
	run restore --json --no-lock --host "$HOST" --tag "$TAGS" --delete --sparse --verify --exclude /lost+found --target "$DATA" "latest:$DATA"
	sync
	;;
record)
	mkdir "$WORK/record" && cd "$WORK/record" || exit 1
	for part in "$IN"/*; do
		name=${part##*/}
		cat "$part" >>"${name%.*}" || exit 1
	done
	save --time "$TIME" ./* || fail
	list
	;;
prune)
	shift
	run forget --quiet --retry-lock 1m --prune "$@"
	;;
dump)
	pipe && exec 4>"$PIPE/dump" || exit 1
	connect
	pg_dump --no-password --dbname "$DATABASE" --format custom --compress 0 --no-publications --no-subscriptions --no-security-labels \
		--lock-wait-timeout 60000 >&4 || exit 31
	;;
save-dump)
	pipe && exec 3<"$PIPE/dump" || exit 1
	save --stdin --stdin-filename "$DATA" || fail
	;;
read-dump)
	pipe && exec 4>"$PIPE/dump" || exit 1
	run dump --no-lock --host "$HOST" --tag "$TAGS" latest "$DATA" >&4
	;;
restore-dump)
	pipe && exec 3<"$PIPE/dump" || exit 1
	connect
	statements | $PSQL --dbname "$DATABASE" --output /dev/null --file - && [ ! -e "$WORK/incomplete" ] || exit 32
	cat <&3 >/dev/null
	;;
esac
