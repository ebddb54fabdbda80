package store

import "time"

// Millis is a time in Unix milliseconds, or 0 for never.
type Millis int64

// MillisOf converts a time.
func MillisOf(t time.Time) Millis { return Millis(t.UnixMilli()) }

// Seconds is a time in Unix seconds, as tokens state it, or 0 if it is unknown.
type Seconds int64

// SecondsOf converts a time.
func SecondsOf(t time.Time) Seconds { return Seconds(t.Unix()) }

// Time converts s.
func (s Seconds) Time() time.Time { return time.Unix(int64(s), 0) }
