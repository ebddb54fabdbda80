package portal_test

import (
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"testing"
	"time"

	"zaentrum.io/zae/internal/portal"
)

// withExpiredDeadline returns a fixture whose requests have already taken the server's time for reading a whole request.
func (b *fixture) withExpiredDeadline() *fixture {
	front := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_ = http.NewResponseController(w).SetReadDeadline(time.Now()) // fails only on a closed connection
		b.portal.Handler().ServeHTTP(w, r)
	}))
	b.t.Cleanup(front.Close)
	return &fixture{t: b.t, url: front.URL}
}

func TestHold_SlowUploadOutlastsServerDeadline(t *testing.T) {
	t.Parallel()
	for _, addon := range bothModes {
		t.Run(addon, func(t *testing.T) {
			t.Parallel()
			f := newGapFixture(t, addon)
			post := f.withExpiredDeadline().heldPost(addon, f.token, "slow")
			next := f.startPod(addon, "new")
			f.expectAnswer(post.reply(), "new")
			if got := next.received(); !slices.Equal(got, []string{"slow"}) {
				t.Errorf("the pod received %q, want the body once", got)
			}
		})
	}
}

func TestHold_DropsStalledUpload(t *testing.T) {
	t.Parallel()
	f := newGapFixture(t, "notes", func(o *portal.Options) { o.Proxy.Caller = time.Second })
	post := f.beginPost("notes", f.token, "Content-Length: 100")
	if _, err := io.ReadAll(post.reader); err != nil {
		t.Errorf("got %v, want the server to close the connection", err)
	}
}
