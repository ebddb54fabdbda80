package httpx

import (
	"bytes"
	"encoding/json"
	"net/http"
	"slices"
)

// UsePlatformShapes selects the format of the zaentrum platform's own clients for this request: DecodeBody accepts
// "values": null, and WriteProblem adds a message field.
func UsePlatformShapes(w http.ResponseWriter) {
	if o, ok := w.(*Recorder); ok {
		o.platform = true
	}
}

func usesPlatformShapes(w http.ResponseWriter) bool {
	o, ok := w.(*Recorder)
	return ok && o.platform
}

// nullValuesToEmpty replaces a top-level "values": null with an empty object. It edits the text, so that strict decoding
// still sees duplicate fields and reports the same offsets.
func nullValuesToEmpty(body []byte) []byte {
	decoder := json.NewDecoder(bytes.NewReader(body))
	if open, _ := decoder.Token(); open != json.Delim('{') {
		return body
	}
	for decoder.More() {
		var value json.RawMessage
		key, err := decoder.Token()
		if err != nil || decoder.Decode(&value) != nil {
			break
		}
		if end := int(decoder.InputOffset()); key == "values" && string(value) == "null" {
			return slices.Concat(body[:end-len(value)], []byte("{  }"), body[end:])
		}
	}
	return body
}
