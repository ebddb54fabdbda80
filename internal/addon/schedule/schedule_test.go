package schedule_test

import (
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/validation"

	"zaentrum.io/zae/internal/addon/schedule"
)

func TestNext(t *testing.T) {
	from := time.Date(2027, 3, 27, 12, 0, 0, 0, time.UTC) // Zurich changes to summer time that night
	for _, tc := range []struct{ expression, zone, want string }{
		{"30 1 * * *", "UTC", "2027-03-28T01:30:00Z"},
		{"30 1 * * *", "Europe/Zurich", "2027-03-28T00:30:00Z"},
		{"30 2 * * *", "Europe/Zurich", "2027-03-29T00:30:00Z"},
		{"@every 90m", "UTC", "2027-03-27T13:30:00Z"},
		{"0 0 31 2 *", "UTC", "0001-01-01T00:00:00Z"},
		{"30 1 * * *", "Mars/Olympus", "0001-01-01T00:00:00Z"},
	} {
		if got := schedule.Next(tc.expression, tc.zone, from).Format(time.RFC3339); got != tc.want {
			t.Errorf("%q in %s: got %s, want %s", tc.expression, tc.zone, got, tc.want)
		}
	}
}

func TestCronJobName(t *testing.T) {
	fits := strings.Repeat("a", 52)
	if got := schedule.CronJobName(fits); got != fits {
		t.Errorf("a name that fits became %s", got)
	}

	seen := map[string]bool{fits: true}
	for _, job := range []string{fits + "a", fits + "b", fits[:42] + "." + fits[:20], fits[:41] + "--" + fits[:20]} {
		name := schedule.CronJobName(job)
		if len(name) > 52 || len(validation.IsDNS1123Subdomain(name)) > 0 || seen[name] {
			t.Errorf("%s became %s, which is invalid or taken", job, name)
		}
		seen[name] = true
	}
}

func FuzzNext(f *testing.F) {
	for _, seed := range []string{"30 1 * * *", "@every 1h", "TZ=UTC", "*/0 , - / ?", ", , , , ,"} {
		f.Add(seed, "Europe/Zurich")
	}
	from := time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC)
	f.Fuzz(func(t *testing.T, expression, zone string) {
		next := schedule.Next(expression, zone, from)
		valid := schedule.Validate(expression) == nil && schedule.ValidateTimeZone(zone) == nil
		if !next.IsZero() && (!valid || !next.After(from)) {
			t.Errorf("%q in %q: the next run is at %s", expression, zone, next)
		}
	})
}
