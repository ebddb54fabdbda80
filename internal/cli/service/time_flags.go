package service

import (
	"cmp"
	"strings"
	"time"

	"zaentrum.io/zae/internal/base/lazy"
)

// canonicalTime converts the times that PostgreSQL and date print to RFC 3339 in UTC. It returns "" for any other text,
// including a zone abbreviation other than UTC, which can be ambiguous.
func canonicalTime(text string) string {
	text = strings.NewReplacer(" UTC", "Z", " GMT", "Z", " +", "+", " -", "-", " ", "T").Replace(strings.ToUpper(strings.TrimSpace(text)))
	for _, zone := range []string{"Z07:00", "Z0700", "Z07"} {
		if t, err := time.Parse("2006-01-02T15:04:05"+zone, text); err == nil {
			return t.UTC().Format(time.RFC3339Nano)
		}
	}
	return ""
}

var scheduleMacros = map[string]string{
	"@hourly":   "0 * * * *",
	"@daily":    "0 0 * * *",
	"@midnight": "0 0 * * *",
	"@weekly":   "0 0 * * 0",
	"@monthly":  "0 0 1 * *",
	"@yearly":   "0 0 1 1 *",
	"@annually": "0 0 1 1 *",
}

// canonicalSchedule converts a crontab schedule for CloudNativePG, which knows Sunday only as 0.
func canonicalSchedule(text string) string {
	fields := strings.Fields(text)
	if len(fields) == 5 {
		days := strings.Split(fields[4], ",")
		for i, day := range days {
			if day == "7" || day == "7-7" {
				days[i] = "0"
			} else if from, ok := strings.CutSuffix(day, "-7"); ok {
				days[i] = from + "-6,0"
			}
		}
		fields[4] = strings.Join(days, ",")
	}
	schedule := strings.Join(fields, " ")
	return cmp.Or(scheduleMacros[schedule], schedule)
}

var retentionUnit = lazy.Regexp(`^([0-9]+) *(?:(d)(?:ays?)?|(w)(?:eeks?)?|(m)(?:onths?)?)$`)
