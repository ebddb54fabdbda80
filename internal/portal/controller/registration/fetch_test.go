package registration

import (
	"testing"
	"time"

	"zaentrum.io/zae/internal/portal/proxy"
)

func TestNewFetcher_LeavesTheLastAttemptTheWholeTimeout(t *testing.T) {
	const timeout = 5 * time.Second
	fetcher := NewFetcher(&proxy.Dialer{}, timeout, nil)
	if left := fetcher.client.Timeout - proxy.RedialTime; left != timeout {
		t.Errorf("the last attempt has %s, want %s", left, timeout)
	}
}
