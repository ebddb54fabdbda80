# Loads a dump as the application's user. Copies, restores and trials start with this file. WORK is a directory, and REPORT
# the container's termination message, which gets names and codes but never rows.
set -u
export LC_ALL=C

sql() { psql --no-psqlrc --no-password --quiet --no-align --tuples-only --set ON_ERROR_STOP=1 --set VERBOSITY=terse --dbname "$@"; }

# settings_of prints a query for the settings that apply to a role's sessions, each from its most specific level. The user
# owns everything after a load, and so needs no other role.
settings_of() {
	echo "SELECT coalesce(jsonb_agg(s), '[]') FROM (SELECT DISTINCT ON (1) e.name, substr(entry, strpos(entry, '=') + 1) AS value,
		setrole <> 0 AS personal, p.context IS DISTINCT FROM 'user' AS privileged
		FROM pg_db_role_setting, unnest(setconfig) entry, split_part(entry, '=', 1) e(name) LEFT JOIN pg_settings p USING (name)
		WHERE setrole IN (0, (SELECT oid FROM pg_roles WHERE rolname = $1))
		AND setdatabase IN (0, (SELECT oid FROM pg_database WHERE datname = current_database()))
		ORDER BY 1, setrole DESC, setdatabase DESC) s WHERE name <> 'role'"
}

# statements runs pg_dump or pg_restore, and adapts its SQL:
# - Functions in indexes and views may use unqualified names, so all schemas are searched.
# - A materialized view may read a table with forced row security.
# - Schemas may exist, only their owner may comment on some objects, and servers before version 17 have no transaction_timeout.
# - Privileges are set aside for restore_privileges.
statements() {
	search="SELECT pg_catalog.set_config('search_path', coalesce(string_agg(quote_ident(nspname), ',' ORDER BY oid), ''), false)"
	search="$search FROM pg_namespace WHERE nspname !~ '^pg_' AND nspname <> 'information_schema';"
	{ "$@" --no-owner --no-tablespaces || : >"$WORK/incomplete"; } | sed \
		-e '/^COPY .* FROM stdin;$/,/^\\\.$/b' \
		-e '1,/^SET row_security/{' -e '/^SET transaction_timeout/d;s/^SET row_security = off/SET row_security = on/' \
		-e "s/^SELECT pg_catalog.set_config('search_path'.*/$search/;}" \
		-e "/^-- Name: .*; Type: SCHEMA; /{n;n;n;/^CREATE SCHEMA public;/d;s/^CREATE SCHEMA \(.*;\)$/CREATE SCHEMA IF NOT EXISTS \1 $search/;}" \
		-e '/^-- Name: .*; Type: \(DEFAULT \)*ACL; /{n;n' -e ':privilege' -e 'N;/\n$/!bprivilege' -e "w $WORK/section" -e 'd;}' \
		-e '/^COMMENT ON EXTENSION .*;$/d' -e '/^COMMENT ON SCHEMA public .*;$/d' &&
		cat "$WORK/section" >>"$WORK/privileges" || : >"$WORK/incomplete"
	[ ! -e "$WORK/incomplete" ]
}

# restore_privileges prints SQL for the grants and revocations of the dump, whose user the argument names. Those that name a
# missing role, or an object of another user, are reported instead.
restore_privileges() {
	echo "SELECT pg_catalog.set_config('zae.privileges', '$(base64 <"$WORK/privileges")', false),
		pg_catalog.set_config('zae.previous_user', '$(printf %s "$1" | base64)', false);"
	cat <<'EOF'
SET client_min_messages = warning;
DO $do$
DECLARE
	previous text := quote_ident(convert_from(decode(current_setting('zae.previous_user'), 'base64'), pg_client_encoding()));
	commands text := convert_from(decode(current_setting('zae.privileges'), 'base64'), pg_client_encoding());
	command text;
	clause text;
BEGIN
	FOREACH command IN ARRAY string_to_array(commands, E';\n') LOOP
		command := btrim(command, E'\n') || ';';
		CONTINUE WHEN command !~ '^(GRANT|REVOKE|ALTER DEFAULT PRIVILEGES) ';
		FOREACH clause IN ARRAY ARRAY[' FOR ROLE %s ', ' FROM %s;', ' TO %s;', ' TO %s WITH '] LOOP
			command := replace(command, format(clause, previous), format(clause, 'CURRENT_USER'));
		END LOOP;
		BEGIN
			EXECUTE command;
		EXCEPTION WHEN syntax_error_or_access_rule_violation OR invalid_grantor THEN
			RAISE INFO 'zae skipped %', rtrim(command, ';');
		END;
	END LOOP;
END $do$;
EOF
}

# restore_settings prints SQL that applies a result of settings_of, in Base64. If the second argument is true, they replace the
# database's settings, and what cannot be applied is reported. Otherwise they are added, and that is an error.
restore_settings() {
	echo "RESET ALL; SELECT pg_catalog.set_config('zae.settings', '$1', false), pg_catalog.set_config('zae.replace', '$2', false),
		pg_catalog.set_config('zae.present', ($(settings_of session_user))::text, false);"
	cat <<'EOF'
DO $do$
DECLARE
	replacing bool := current_setting('zae.replace');
	of_database text := format('ALTER DATABASE %I', current_database());
	of_user text := format('ALTER ROLE SESSION_USER IN DATABASE %I', current_database());
	is_owner bool := (SELECT pg_has_role(datdba, 'USAGE') FROM pg_database WHERE datname = current_database());
	-- A setting of the role applies to other databases too, so it is overridden instead of reset.
	inherited text[] := ARRAY(SELECT split_part(unnest(setconfig), '=', 1) FROM pg_db_role_setting
		WHERE setdatabase = 0 AND setrole IN (0, (SELECT oid FROM pg_roles WHERE rolname = session_user)));
	s record;
	previous text;
BEGIN
	FOR s IN SELECT name, saved.value, p.boot_val, saved.personal OR NOT is_owner OR name = ANY (inherited) AS personal
		FROM json_to_recordset(convert_from(decode(current_setting('zae.settings'), 'base64'), 'UTF8')::json) saved(name text, value text, personal bool)
		FULL JOIN json_to_recordset(current_setting('zae.present')::json) present(name text, value text) USING (name)
		LEFT JOIN pg_settings p USING (name)
		WHERE saved.value IS DISTINCT FROM present.value AND (replacing OR saved.value IS NOT NULL)
	LOOP
		BEGIN
			previous := current_setting(s.name, true);
			EXECUTE format('%s RESET %I', of_user, s.name);
			IF is_owner THEN
				EXECUTE format('%s RESET %I', of_database, s.name);
			END IF;
			IF s.value IS NOT NULL OR s.personal THEN
				-- FROM CURRENT keeps the quoting of lists such as search_path.
				PERFORM set_config(s.name, coalesce(s.value, s.boot_val), true);
				EXECUTE format('%s SET %I FROM CURRENT', CASE WHEN s.personal THEN of_user ELSE of_database END, s.name);
				PERFORM set_config(s.name, previous, true);
			END IF;
		EXCEPTION WHEN OTHERS THEN
			CONTINUE WHEN previous = s.value;
			IF NOT replacing THEN
				RAISE;
			END IF;
			RAISE INFO 'zae skipped the setting %', s.name;
		END;
	END LOOP;
END $do$;
EOF
}

# load runs its input in a database, and returns psql's exit code. The line number of an error leads to the dump's comment on
# the object. The details of an error are not logged, since they quote rows.
load() {
	heading='^-- (Data for )?Name: [^[:cntrl:]]*; Type: [A-Z ]+; Schema: [^[:cntrl:]]*; Owner: -$'
	{ { tee /dev/fd/5 || : >"$WORK/incomplete"; } | grep -anE "$heading" >"$WORK/objects"; } 5>&1 |
		sql "$1" --set VERBOSITY=verbose --output /dev/null --file - 2>"$WORK/messages"
	status=$?
	grep -a '^psql:' "$WORK/messages" >&2
	sed -n -e 's/^psql:[^ ]* INFO: *00000: zae \(skipped .*\)/\1/p' \
		-e 's/^psql:[^ ]* WARNING: *0100[67]: .*\(".*"\).*/skipped the privileges on \1/p' "$WORK/messages" |
		sort -ru | cut -c 1-200 | head -n 15 >>"$REPORT"
	[ $status -ne 3 ] || sed -n 's/^psql:<stdin>:\([0-9]*\): [^ ]*: *\([0-9A-Z]\{5\}\): .*/\1 \2/p' "$WORK/messages" | tail -n 1 | {
		read -r line state &&
			printf 'rejected %s %s\n' "$state" "$(awk -F : -v line="$line" '$1 <= line { last = $0 } END { print last }' "$WORK/objects")" >>"$REPORT"
	}
	return $status
}
