// Package prompt asks the user questions on a terminal.
package prompt

import (
	"context"
	"errors"
	"io"
	"strings"

	"zaentrum.io/zae/internal/fault"
)

// Prompter asks questions on a terminal. Canceling (Ctrl-D, Esc) returns fault.Declined, and an interrupt returns the
// context's cause.
type Prompter interface {
	// Confirm asks a yes/no question. Enter answers byDefault.
	Confirm(ctx context.Context, title string, byDefault bool) (bool, error)
	// Text reads one line.
	Text(ctx context.Context, q Question) (string, error)
	// Choose returns the index of the selected option.
	Choose(ctx context.Context, q Question, options []string) (int, error)
	// KeyHelp describes the available keys.
	KeyHelp() string
}

// Question describes a prompt. Its strings may be untrusted.
type Question struct {
	Label   string
	Help    string
	Path    string // of the input, if the question is about one
	Secret  bool   // hide the input
	Default string
	// Validate is optional. If it fails, the question is repeated.
	Validate func(text string) error
}

func withChoices(title string, byDefault bool) string {
	if byDefault {
		return title + " [Y/n]"
	}
	return title + " [y/N]"
}

func isYes(text string, byDefault bool) bool {
	answer := strings.ToLower(strings.TrimSpace(text))
	return answer == "y" || answer == "yes" || (answer == "" && byDefault)
}

func noAnswer(because error) error {
	return fault.New(fault.Declined, "no answer").WithCause(because)
}

var errRequired = errors.New("value is required")

// Interruptible runs a blocking read and returns early if ctx is done. An abandoned read lasts until the process exits.
func Interruptible[T any](ctx context.Context, read func() (T, error)) (T, error) {
	type result struct {
		got T
		err error
	}
	done := make(chan result, 1)
	if ctx.Err() == nil {
		go func() {
			got, err := read()
			done <- result{got, err}
		}()
	}
	select {
	case <-ctx.Done():
		var nothing T
		return nothing, context.Cause(ctx)
	case r := <-done:
		return r.got, r.err
	}
}

// ErrTooLong is returned for input over the size limit.
var ErrTooLong = errors.New("is larger than the limit")

// ReadAll reads r until EOF, up to limit bytes.
func ReadAll(r io.Reader, limit int64) ([]byte, error) {
	text, err := io.ReadAll(io.LimitReader(r, limit+1))
	if err != nil {
		return nil, err
	}
	if int64(len(text)) > limit {
		return nil, ErrTooLong
	}
	return text, nil
}

// MaxInput limits the size of a values file or secret to the maximum size of a request body.
const MaxInput = 1 << 20
