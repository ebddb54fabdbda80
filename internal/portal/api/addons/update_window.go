package addons

import (
	"slices"
	"strings"
	"time"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal/httpx"
)

// window is a recurring period of local time. It ends on the next day unless end is after start.
type window struct {
	days       [7]bool // on which it starts, by time.Weekday
	start, end int     // minutes after midnight
	zone       *time.Location
}

// parseWindow parses "[DAYS] HH:MM-HH:MM [ZONE]". An empty text is a window that is always open.
func parseWindow(text string) (window, error) {
	w := window{days: [7]bool{true, true, true, true, true, true, true}, zone: time.UTC}
	text = strings.Join(strings.Fields(text), " ")
	text = strings.NewReplacer(" - ", "-", " utc", " UTC").Replace(text)
	fields := strings.Fields(text)
	if len(fields) == 0 {
		return w, nil
	}

	invalid := func(problem string) (window, error) {
		return window{}, httpx.Invalid("invalid window: %s", problem).
			WithHint(`use "[DAYS] HH:MM-HH:MM [ZONE]", such as "02:00-05:00" or "Mon-Fri 22:00-02:00 Europe/Zurich"`)
	}
	at := slices.IndexFunc(fields, func(field string) bool { return strings.Contains(field, ":") })
	if at < 0 || len(fields) > at+2 {
		return invalid("expected one range of times")
	}

	from, to, _ := strings.Cut(fields[at], "-")
	var startOK, endOK, ok bool
	w.start, startOK = parseMinutes(from)
	w.end, endOK = parseMinutes(strings.Replace(to, "24:00", "00:00", 1))
	if !startOK || !endOK {
		return invalid("the times must have the form HH:MM-HH:MM")
	}

	if at > 0 {
		separators := strings.NewReplacer(" , ", ",", ", ", ",", " ,", ",", " ", ",")
		w.days, ok = parseDays(separators.Replace(strings.Join(fields[:at], " ")))
		if !ok {
			return invalid("the days must be names such as Sat,Sun or Mon-Fri")
		}
	}

	if len(fields) > at+1 {
		zone, err := time.LoadLocation(fields[at+1])
		if err != nil || zone == time.Local {
			return invalid("unknown time zone")
		}
		w.zone = zone
	}
	return w, nil
}

func parseMinutes(text string) (int, bool) {
	t, err := time.Parse("15:04", text)
	return t.Hour()*60 + t.Minute(), err == nil
}

// parseDays parses a comma-separated list of days and ranges of days.
func parseDays(text string) (days [7]bool, ok bool) {
	for item := range strings.SplitSeq(text, ",") {
		from, to, isRange := strings.Cut(item, "-")
		if !isRange {
			to = from
		}
		first := parseWeekday(from)
		last := parseWeekday(to)
		if first < 0 || last < 0 {
			return days, false
		}
		for i := range (last-first+7)%7 + 1 {
			days[(first+i)%7] = true
		}
	}
	return days, true
}

// parseWeekday returns the number of a day's full or three-letter name, or -1.
func parseWeekday(text string) int {
	for day := range 7 {
		if name := time.Weekday(day).String(); strings.EqualFold(text, name) || strings.EqualFold(text, name[:3]) {
			return day
		}
	}
	return -1
}

func (w window) contains(t time.Time) bool {
	t = t.In(w.zone)
	minute := t.Hour()*60 + t.Minute()
	today := t.Weekday()
	if w.start < w.end {
		return w.days[today] && w.start <= minute && minute < w.end
	}
	yesterday := (today + 6) % 7
	return (w.days[today] && minute >= w.start) || (w.days[yesterday] && minute < w.end)
}

// WindowOpen reports whether a policy allows an update to start at t.
func WindowOpen(policy apitype.AutoUpdatePolicy, t time.Time) bool {
	w, err := parseWindow(policy.Window)
	return err == nil && w.contains(t)
}

// WindowEnd returns when the window that is open at t closes, or the zero time if it never does.
func WindowEnd(policy apitype.AutoUpdatePolicy, t time.Time) time.Time {
	w, err := parseWindow(policy.Window)
	if err != nil {
		return time.Time{}
	}
	for end := t.Truncate(time.Minute); end.Sub(t) < 8*24*time.Hour; end = end.Add(time.Minute) {
		if !w.contains(end) {
			return end
		}
	}
	return time.Time{}
}
