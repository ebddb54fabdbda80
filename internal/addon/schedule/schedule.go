// Package schedule turns a chart's Jobs that have a schedule into CronJobs, and validates and evaluates schedules as
// Kubernetes does.
package schedule

import (
	"errors"
	"slices"
	"strings"
	"time"
	_ "time/tzdata" // the result must not depend on whether the system has a time zone database

	"github.com/robfig/cron/v3"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/lazy"
)

// DefaultTimeZone is set on a CronJob whose Job names none. Kubernetes would use the controller manager's local time.
const DefaultTimeZone = "UTC"

// The errors do not quote the annotation, which a template may derive from a secret.
var (
	errExpression = errors.New(`invalid schedule: use five cron fields (minute 0-59, hour 0-23, day 1-31, month 1-12, weekday 0-6), such as "30 1 * * *"`)
	errInlineZone = errors.New("invalid schedule: set the time zone with the annotation " + v1alpha1.AnnotationTimeZone)
	errTimeZone   = errors.New(`unknown time zone: use an IANA name, such as "Europe/Zurich"`)
)

// Validate accepts the expressions that the API server accepts for a new CronJob.
func Validate(expression string) error {
	_, err := parse(expression)
	return err
}

func parse(expression string) (cron.Schedule, error) {
	if strings.Contains(expression, "TZ") { // the parser panics if nothing follows the zone
		return nil, errInlineZone
	}
	parsed, err := cron.ParseStandard(expression)
	if err != nil {
		return nil, errExpression
	}
	return parsed, nil
}

// ValidateTimeZone accepts the time zones that the API server accepts.
func ValidateTimeZone(name string) error {
	_, err := loadZone(name)
	return err
}

var zoneSegment = lazy.Regexp(`^[A-Za-z0-9._+][A-Za-z0-9._+-]{0,13}$`)

func loadZone(name string) (*time.Location, error) {
	isInvalid := func(segment string) bool {
		return segment == "." || segment == ".." || !zoneSegment().MatchString(segment)
	}
	if strings.EqualFold(name, "Local") || slices.ContainsFunc(strings.Split(name, "/"), isInvalid) {
		return nil, errTimeZone
	}
	zone, err := time.LoadLocation(name)
	if err != nil {
		return nil, errTimeZone
	}
	return zone, nil
}

// Next returns the first scheduled time after t. It returns the zero time if there is none, or the schedule is invalid.
func Next(expression, timeZone string, t time.Time) time.Time {
	parsed, err := parse(expression)
	if err != nil {
		return time.Time{}
	}
	zone, err := loadZone(timeZone)
	if err != nil {
		return time.Time{}
	}
	return parsed.Next(t.In(zone)).UTC()
}

// Describe formats a schedule with its time zone.
func Describe(expression, timeZone string) string { return `"` + expression + `" (` + timeZone + ")" }
