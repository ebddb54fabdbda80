package values

import (
	"slices"

	"zaentrum.io/zae/internal/base/compress"
)

const (
	// maxPartBytes keeps a part below the size limit of a ConfigMap.
	maxPartBytes = 900 << 10
	// maxDocumentBytes is above the largest request that Kubernetes accepts.
	maxDocumentBytes = 4 << 20
)

// Compress gzips a values document and splits it into parts that each fit in a ConfigMap.
func Compress(document []byte) [][]byte {
	return slices.Collect(slices.Chunk(compress.Bytes(document), maxPartBytes))
}

// Decompress reverses Compress.
func Decompress(parts [][]byte) ([]byte, error) {
	return compress.Expand(slices.Concat(parts...), maxDocumentBytes)
}
