// Package compat tests that the interface of each release stays backward compatible and that the data it stored can be
// read unchanged. Each directory in testdata was written by the commit that it is named after.
//
// To record a new release, set RELEASED and OLD_RELEASES in the Makefile and latestRelease in testbed/e2e, and run this
// on the released code:
//
//	go test ./internal/test/compat -run TestInterface_OnlyGrows -record COMMIT
//	ZAE_TEST_ALL=1 RECORD_OBJECTS=$PWD/internal/test/compat/testdata/COMMIT/objects.yaml make e2e RUN=TestUpgradeFromRelease_Installation
//	RECORD_BACKUPS=$PWD/internal/test/compat/testdata/COMMIT make test-node RUN=TestRecordRelease
//	RECORD_PEOPLE=$PWD/internal/test/compat/testdata/COMMIT go test ./internal/portal -run 'TestReleased.*_Record'
//
// The recorded dump must load into Debian's PostgreSQL, so set images.PostgresVersion to that version while you record
// the backup. Keep the older directories. If the database schema changed, add sqlite.db and postgres.sql: copy the
// previous rows with zae registry copy. If it has a new table, add rows to it, and the expected content as database.json.
package compat
