// Package epoch provides the timestamp for reproducible builds.
package epoch

import (
	"errors"
	"strconv"
	"time"
)

// Parse parses a SOURCE_DATE_EPOCH value (Unix seconds).
func Parse(text string) (time.Time, error) {
	seconds, err := strconv.ParseInt(text, 10, 64)
	if err != nil {
		return time.Time{}, errors.New("SOURCE_DATE_EPOCH must be set to the commit time in Unix seconds for a reproducible build")
	}
	return time.Unix(seconds, 0).UTC(), nil
}
