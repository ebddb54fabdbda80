package addons

import (
	"testing"
	"time"

	"zaentrum.io/zae/internal/fault"
)

func TestWindow_Contains(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		window, utc string
		want        bool
	}{ // 2031-05-03 is a Saturday
		{"", "2031-05-03 12:00", true},
		{"02:00-05:00", "2031-05-03 02:00", true},
		{"Sat Sun 02:00 - 05:00 utc", "2031-05-04 03:00", true},
		{"2:00-5:00", "2031-05-03 05:00", false},
		{"Sat,Sun 02:00-05:00", "2031-05-04 03:00", true},
		{"sat, Sunday 02:00-05:00", "2031-05-05 03:00", false},
		{"Mon-Fri 22:00-02:00", "2031-05-03 01:59", true},
		{"Mon-Fri 22:00-02:00", "2031-05-03 22:00", false},
		{"Mon-Fri 22:00-02:00", "2031-05-05 01:00", false},
		{"Fri-Mon 00:00-24:00", "2031-05-05 23:59", true},
		{"Fri-Mon 00:00-24:00", "2031-05-06 00:00", false},
		{"Sun 01:00-02:00 Europe/Zurich", "2031-05-03 23:30", true},
		{"Sun 01:00-02:00 Europe/Zurich", "2031-01-04 23:30", false}, // standard time
	} {
		at, _ := time.Parse("2006-01-02 15:04", tc.utc)
		w, err := parseWindow(tc.window)
		if err != nil || w.contains(at) != tc.want {
			t.Errorf("%q at %s: want %t, error %v", tc.window, tc.utc, tc.want, err)
		}
	}
	for _, text := range []string{"Sat", "02:00", "02:00-25:00", "Sa 02:00-05:00", "Sat,,Sun 02:00-05:00", "02:00-05:00 Mars/Olympus", "02:00-05:00 Local", "02:00-03:00 UTC 04:00-05:00"} {
		if _, err := parseWindow(text); fault.CodeOf(err) != fault.Invalid {
			t.Errorf("%q: got %v, want an invalid window", text, err)
		}
	}
}

func FuzzParseWindow(f *testing.F) {
	f.Add("Mon-Fri,Sun 22:00-02:00 Europe/Zurich")
	f.Fuzz(func(t *testing.T, text string) {
		if w, err := parseWindow(text); err == nil && (w.days == [7]bool{} || w.zone == nil) {
			t.Errorf("%q never opens", text)
		}
	})
}
