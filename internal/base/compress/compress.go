// Package compress gzips data that is stored in an object of limited size, or sent many times.
package compress

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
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
