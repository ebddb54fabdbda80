package login

import (
	"net/http"
	"net/http/httptest"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"golang.org/x/oauth2"
)

// fakeTokenEndpoint answers each poll with the next error code, then with a token. It records the pauses between polls.
type fakeTokenEndpoint struct {
	codes  []string
	last   time.Time
	pauses []float64
}

func (e *fakeTokenEndpoint) RoundTrip(*http.Request) (*http.Response, error) {
	poll := len(e.pauses)
	e.pauses = append(e.pauses, time.Since(e.last).Seconds())
	e.last = time.Now()

	w := httptest.NewRecorder()
	w.Header().Set("Content-Type", "application/json")
	if poll < len(e.codes) {
		w.WriteHeader(http.StatusBadRequest)
		_, _ = w.WriteString(`{"error":"` + e.codes[poll] + `"}`)
	} else {
		_, _ = w.WriteString(`{"access_token":"token"}`)
	}
	return w.Result(), nil
}

func TestPollDevice_StaysSlowAfterOutage(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		endpoint := &fakeTokenEndpoint{codes: []string{"slow_down", "temporarily_unavailable", "slow_down"}, last: time.Now()}
		p := &Provider{web: HTTPConfig{Transport: endpoint}}
		p.config.Endpoint = oauth2.Endpoint{TokenURL: "https://localhost/token", AuthStyle: oauth2.AuthStyleInParams}

		_, err := p.pollDevice(t.Context(), &oauth2.DeviceAuthResponse{Interval: 1, Expiry: time.Now().Add(time.Hour)}, "")

		if want := []float64{1, 6, 6, 11}; err != nil || !slices.Equal(endpoint.pauses, want) {
			t.Errorf("got %v after pauses of %v seconds, want %v", err, endpoint.pauses, want)
		}
	})
}
