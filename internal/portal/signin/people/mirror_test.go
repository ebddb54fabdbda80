package people

import (
	"bytes"
	"compress/gzip"
	"errors"
	"testing"

	"zaentrum.io/zae/internal/base/compress"
)

func TestHasContent(t *testing.T) {
	text := []byte(`[{"iss":"https://id.example.org","sub":"1","blocked":true}]`)
	current := compress.Bytes(text)

	var otherLevel bytes.Buffer
	w := gzip.NewWriter(&otherLevel)
	_, err := w.Write(text)
	if err := errors.Join(err, w.Close()); err != nil {
		t.Fatal(err)
	}

	for name, tc := range map[string]struct {
		stored []byte
		want   bool
	}{
		"the same bytes":            {current, true},
		"another compression level": {otherLevel.Bytes(), true},
		"a final newline":           {compress.Bytes([]byte(string(text) + "\n")), true},
		"other accounts":            {compress.Bytes([]byte(`[]`)), false},
		"a truncated checksum":      {current[:len(current)-1], false},
		"no mirror":                 {nil, false},
	} {
		if got := hasContent(expandMirror(tc.stored), text); got != tc.want {
			t.Errorf("%s: got %t, want %t", name, got, tc.want)
		}
	}
}
