// Package httpclient has what zae's HTTP clients share to recover from network failures.
package httpclient

import (
	"net/http"
	"strconv"
	"time"
)

// HealthCheck returns settings that close an HTTP/2 connection after 20 seconds without a response to pings. A request
// that times out resets only its own stream, so later requests would otherwise keep using a dead connection.
func HealthCheck() *http.HTTP2Config {
	return &http.HTTP2Config{
		SendPingTimeout: 10 * time.Second,
		PingTimeout:     10 * time.Second,
	}
}

// RetryAfter parses a Retry-After header (RFC 9110). It returns 0 if the header is missing or invalid.
func RetryAfter(header string, now time.Time) time.Duration {
	if seconds, err := strconv.ParseUint(header, 10, 31); err == nil {
		return time.Duration(seconds) * time.Second
	}
	if at, err := http.ParseTime(header); err == nil {
		return max(0, at.Sub(now))
	}
	return 0
}
