package apply

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"encoding/json"
	"testing"
)

func FuzzDecodeHooks(f *testing.F) {
	f.Add([]byte(`{"hooks":[{"kind":"Job","name":"migrate"}]}`))
	f.Add([]byte(`{"hooks":7}`))
	f.Add([]byte("H4sI"))
	f.Fuzz(func(t *testing.T, text []byte) {
		decodeHooks(text) // must not panic
		var zipped bytes.Buffer
		w := gzip.NewWriter(&zipped)
		_, _ = w.Write(text) // a buffer cannot fail
		_ = w.Close()
		got := decodeHooks([]byte(base64.StdEncoding.EncodeToString(zipped.Bytes())))
		var release struct{ Hooks []helmHook }
		if json.Unmarshal(text, &release) == nil && len(got) != len(release.Hooks) {
			t.Errorf("got %v, want %v", got, release.Hooks)
		}
	})
}
