package service

import (
	"testing"

	"zaentrum.io/zae/internal/fault"
)

func TestWithFlagHint(t *testing.T) {
	for message, want := range map[string]string{
		"spec.backup.secretName: Required value":   "set spec.backup.secretName with --backup-secret",
		"spec.managed.storageClass: Invalid value": "set spec.managed.storageClass with --storage-class",
		"the name is taken":                        "",
	} {
		if got := fault.From(withFlagHint(fault.New(fault.Invalid, "%s", message))).Hint; got != want {
			t.Errorf("%s: got the hint %q, want %q", message, got, want)
		}
	}
}
