# The step that saves a whole backup in one pod. This file follows volume.sh. TAGS are those of the record. VOLUME and DUMP are
# the paths of the data, and are unset if the addon has none of that kind. DEADLINE is when the addon may start again, and
# OPEN_TIMEOUT limits the seconds until the repository answers.

# save_part runs a function in the background, with its own file of errors. The data is small, so reading it back takes less
# time than a check of the repository.
save_part() {
	WORK=$(mktemp -d) DATA=$2 TAGS=$3 READ_BACK=true "$1" &
}

# A dump that was cut short looks complete to restic.
save_whole_dump() {
	save_dump
	[ -e "$PIPE/complete" ] || exit $EXIT_UNREADABLE_FILE
}

if [ "$1" = save-all ]; then
	trap 'touch "$WORK/$EXITED"' EXIT
	[ -z "${DUMP:-}" ] || open_dump

	savers=
	[ -z "${VOLUME:-}" ] || { save_part save_volume "$VOLUME" "$VOLUME_TAGS" && savers=$!; }
	[ -z "${DUMP:-}" ] || { save_part save_whole_dump "$DUMP" "$DUMP_TAGS" && savers="$savers $!"; }
	exec 3</dev/null
	limit=$OPEN_TIMEOUT
	check_usable
	failure=0
	for saver in $savers; do wait "$saver" || failure=$?; done
	[ "$failure" -eq 0 ] || exit "$failure"

	[ "$(date +%s)" -lt "$DEADLINE" ] || exit $EXIT_LATE
	save_blobs --time "$TIME"
	printf '"%s"' "$(sed -n 's/^filesystem //p' "$REPORT" 2>/dev/null)" >"$WORK/result/filesystem.json"
	list
fi
