package service

import (
	"strings"
	"testing"

	"github.com/spf13/pflag"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/values"
)

func TestWithFlagHint(t *testing.T) {
	for field, want := range map[string]string{
		"spec.backup.secretName":    "set spec.backup.secretName with --backup-secret",
		"spec.managed.storageClass": "set spec.managed.storageClass with --storage-class",
		"metadata.name":             "",
	} {
		if got := fault.From(withFlagHint(fault.New(fault.Invalid, "invalid").WithFields(field))).Hint; got != want {
			t.Errorf("%s: got the hint %q, want %q", field, got, want)
		}
	}
}

func TestSpecFromFlags_StoresCanonicalTimes(t *testing.T) {
	for _, test := range []struct{ flag, text, want string }{ // an empty want is a refusal
		{"restore-time", "2026-01-31 14:05:00.123456+00", "2026-01-31T14:05:00.123456Z"},
		{"restore-time", "2026-01-31 14:05:00 UTC", "2026-01-31T14:05:00Z"},
		{"restore-time", "2026-01-31 14:05:00+00:00", "2026-01-31T14:05:00Z"},
		{"restore-time", "2026-01-31T14:05:00+0100", "2026-01-31T13:05:00Z"},
		{"restore-time", "2026-01-31 14:05:00 -0530", "2026-01-31T19:35:00Z"},
		{"restore-time", "2026-01-31 14:05:00", ""},
		{"restore-time", "2026-01-31 14:05:00 CST", ""},
		{"backup-schedule", "0 3 * * 7", "0 3 * * 0"},
		{"backup-schedule", "0 3 7 7 6,7", "0 3 7 7 6,0"},
		{"backup-schedule", "0  3 * * 5-7 ", "0 3 * * 5-6,0"},
		{"backup-schedule", "@daily", "0 0 * * *"},
		{"backup-retention", "30 days", "30d"},
		{"backup-retention", "1 month", "1m"},
		{"backup-retention", "30 minutes", "30 minutes"}, // the server refuses it
	} {
		flags := pflag.NewFlagSet("create", pflag.ContinueOnError)
		registerSpecFlags(flags, true)
		if err := flags.Set(test.flag, test.text); err != nil {
			t.Fatal(err)
		}
		spec, err := specFromFlags(flags)
		if got, _ := values.Get(spec, strings.Split(test.flag, "-")); (err != nil) != (test.want == "") || (err == nil && got != test.want) {
			t.Errorf("--%s %q: got %v, %v; want %q", test.flag, test.text, got, err, test.want)
		}
	}
}
