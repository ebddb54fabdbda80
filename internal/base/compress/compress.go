// Package compress gzips data that is stored in an object of limited size, or sent many times.
package compress

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"io"
)

// Bytes gzips data at the best level, because the default level may leave base64 uncompressed.
func Bytes(data []byte) []byte {
	var out bytes.Buffer
	w, _ := gzip.NewWriterLevel(&out, gzip.BestCompression) // the level is valid

	// Writing to a buffer cannot fail.
	_, _ = w.Write(data)
	_ = w.Close()
	return out.Bytes()
}

// JSON gzips a value as one line of JSON.
func JSON(value any) ([]byte, error) {
	text, err := json.Marshal(value)
	if err != nil {
		return nil, err
	}
	return Bytes(append(text, '\n')), nil
}

// Expand reverses Bytes and JSON. It refuses content of more than limit bytes.
func Expand(data []byte, limit int) ([]byte, error) {
	r, err := gzip.NewReader(bytes.NewReader(data))
	if err != nil {
		return nil, err
	}

	content, err := io.ReadAll(io.LimitReader(r, int64(limit)+1))
	if err != nil {
		return nil, err
	}
	if len(content) > limit {
		return nil, fmt.Errorf("the uncompressed content is larger than %d bytes", limit)
	}
	return content, nil
}
