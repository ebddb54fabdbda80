package login

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"

	"golang.org/x/oauth2"
)

// The polling interval of the device flow, in seconds (RFC 8628).
const (
	defaultInterval = 5
	slowDownStep    = 5
)

// intervalTracker raises a device code's polling interval after a slow_down error or a timeout. The library does not expose
// its own interval, and starts again from the device code's after an outage.
type intervalTracker struct {
	next   http.RoundTripper
	device *oauth2.DeviceAuthResponse
}

func (t intervalTracker) RoundTrip(r *http.Request) (*http.Response, error) {
	res, err := t.next.RoundTrip(r)
	if errors.Is(err, context.DeadlineExceeded) {
		t.slowDown()
	}
	if err != nil {
		return nil, err
	}

	body, _ := io.ReadAll(res.Body) // guardedTransport has buffered it
	res.Body = io.NopCloser(bytes.NewReader(body))

	var answer struct{ Error string }
	if json.Unmarshal(body, &answer) == nil && answer.Error == "slow_down" {
		t.slowDown()
	}
	return res, nil
}

func (t intervalTracker) slowDown() {
	if t.device.Interval <= 0 {
		t.device.Interval = defaultInterval
	}
	t.device.Interval += slowDownStep
}
