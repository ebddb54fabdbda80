package docs_test

import (
	"fmt"
	"os"
	"regexp"
	"testing"
)

var (
	backupReason = regexp.MustCompile(`(?m)^\tBackup\w+ += "(\w+)" *(?:// )?(.*)$`)
	reasonTable  = regexp.MustCompile(`\| Reason \| Meaning \|\n(\|.*\n)*`)
)

func TestBackupReasons_AreUpToDate(t *testing.T) {
	source, err := os.ReadFile("../api/v1alpha1/backup_task_status_types.go")
	if err != nil {
		t.Fatal(err)
	}
	table := "| Reason | Meaning |\n|---|---|\n"
	for _, match := range backupReason.FindAllSubmatch(source, -1) {
		table += fmt.Sprintf("| `%s` | %s |\n", match[1], match[2])
	}
	page := readPages(t)["docs/reference/backups.md"]
	if *update {
		page = reasonTable.ReplaceAllLiteralString(page, table)
		if err := os.WriteFile("reference/backups.md", []byte(page), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if reasonTable.FindString(page) != table {
		t.Error("docs/reference/backups.md is out of date; run go test ./docs -update")
	}
}
