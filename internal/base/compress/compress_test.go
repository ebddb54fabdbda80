package compress

import (
	"bytes"
	"testing"
)

func TestExpand(t *testing.T) {
	t.Parallel()
	content := bytes.Repeat([]byte("x"), 100)
	data := Bytes(content)
	if got, err := Expand(data, len(content)); err != nil || !bytes.Equal(got, content) {
		t.Errorf("content at the limit: got %q, %v", got, err)
	}
	if _, err := Expand(data, len(content)-1); err == nil {
		t.Error("content above the limit was accepted")
	}
	if _, err := Expand(data[:len(data)-1], len(content)); err == nil {
		t.Error("truncated data was accepted")
	}
}
