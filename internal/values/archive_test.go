package values

import (
	"bytes"
	"math/rand/v2"
	"testing"
)

func TestCompress_SplitsLargeDocuments(t *testing.T) {
	t.Parallel()
	document := make([]byte, 1500<<10)
	_, _ = rand.NewChaCha8([32]byte{}).Read(document) // never fails
	parts := Compress(document)
	if got, err := Decompress(parts); err != nil || !bytes.Equal(got, document) || len(parts) != 2 || len(parts[0]) > 1<<20 {
		t.Errorf("%d parts do not restore the document: %v", len(parts), err)
	}
	if _, err := Decompress(parts[:1]); err == nil {
		t.Error("a truncated document was accepted")
	}
	if _, err := Decompress(Compress(make([]byte, maxDocumentBytes+1))); err == nil {
		t.Error("an oversized document was accepted")
	}
}
