// Package prompt asks the user questions on a terminal.
package prompt

import (
	"context"
	"errors"
	"io"

	"zaentrum.io/zae/internal/fault"
)

// Prompter asks a person. It is made only where there is one, on a terminal.
//
// An answer that is given up (Ctrl-D, Esc) is fault.Declined; an interruption is the context's cause.
type Prompter interface {
	// Confirm asks a question that is answered with no unless somebody says yes.
	Confirm(ctx context.Context, title string) (bool, error)
	// Text asks for a line.
	Text(ctx context.Context, q Question) (string, error)
	// Choose asks for one of the options, and is its index.
	Choose(ctx context.Context, q Question, options []string) (int, error)
	// KeyHelp says how to get help and how to get out.
	KeyHelp() string
}

// Question is one thing to be known. Its texts may be anybody's.
type Question struct {
	Label  string
	Help   string
	Secret bool // not shown while it is typed
	// Default is the answer unless another one is given; empty for none.
	Default string
	// Validate refuses an answer, which is then asked for again; nil takes any.
	Validate func(text string) error
}

func noAnswer(because error) error {
	return fault.New(fault.Declined, "no answer").Because(because)
}

var errRequired = errors.New("it is required")

// Interruptible is what read comes to, or the end of the context: nobody may ever write to the pipe or type at the terminal that
// is read. A read that nobody answers stays behind until the process ends, soon after.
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

var ErrTooLong = errors.New("is larger than the limit")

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

// MaxInput bounds a values file and a secret: a request body may hold 1 MiB.
const MaxInput = 1 << 20
