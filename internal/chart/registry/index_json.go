package registry

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
)

// jsonIndex reads a JSON index token by token.
type jsonIndex struct {
	*json.Decoder
	source  io.Reader
	read    int64
	readErr error
}

// Read feeds the decoder, and keeps it from buffering a value that is too large.
func (j *jsonIndex) Read(p []byte) (n int, err error) {
	room := maxIndexPart - (j.read - j.InputOffset())
	if room <= 0 {
		err = indexPartTooLarge()
	} else {
		n, err = j.source.Read(p[:min(int64(len(p)), room)])
	}
	if j.read += int64(n); err != nil && !errors.Is(err, io.EOF) {
		j.readErr = err
	}
	return n, err
}

// each calls element for each element of the next object or array, with its key if it has one. Null has no elements.
func (j *jsonIndex) each(open json.Delim, element func(key string) error) error {
	switch start, err := j.Token(); {
	case err == nil && start == nil:
		return nil
	case start != open:
		return errInvalidIndex
	}
	for j.More() {
		var key json.Token
		if open == '{' {
			var err error
			if key, err = j.Token(); err != nil {
				return errInvalidIndex
			}
		}
		name, _ := key.(string)
		if err := element(name); err != nil {
			return err
		}
	}
	if _, err := j.Token(); err != nil {
		return errInvalidIndex
	}
	return nil
}

func walkJSONIndex[T any](r io.Reader, filter indexFilter, visit indexVisitor[T]) error {
	j := &jsonIndex{source: r}
	j.Decoder = json.NewDecoder(j)
	var raw, apiVersion json.RawMessage
	next := func(into *json.RawMessage) error {
		if j.Decode(into) != nil {
			return errInvalidIndex
		}
		return nil
	}

	version := func(chart string) error {
		if err := next(&raw); err != nil || (filter.chart != "" && chart != filter.chart) {
			return err
		}
		var entry T
		var problem error
		indexDecoding.Lock()
		if json.Unmarshal(raw, &entry) != nil {
			problem = errInvalidIndex
		}
		indexDecoding.Unlock()
		return visit(chart, []T{entry}, problem)
	}

	err := j.each('{', func(field string) error {
		switch field {
		case "apiVersion":
			return next(&apiVersion)
		case "entries":
			return j.each('{', func(chart string) error {
				return j.each('[', func(string) error { return version(chart) })
			})
		}
		return next(&raw)
	})
	switch hasAPIVersion := bytes.HasPrefix(apiVersion, []byte(`"`)) && len(apiVersion) > len(`""`); {
	case j.readErr != nil:
		return j.readErr
	case err == nil && !hasAPIVersion:
		return errInvalidIndex
	}

	return err
}
