package cmdutil

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"zaentrum.io/zae/internal/cli/prompt"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/fault"
)

// ReadFile reads a file that a flag names.
func ReadFile(ctx context.Context, name string) ([]byte, error) {
	return prompt.Interruptible(ctx, func() ([]byte, error) {
		f, err := os.Open(name) // of a pipe, this waits for a writer
		if err != nil {
			return nil, err
		}
		defer func() { _ = f.Close() }()
		return prompt.ReadAll(f, prompt.MaxInput)
	})
}

// ReadInput reads what a flag gives in a file, "-" being standard input. what it is, is told to whoever is to type it.
func (a *App) ReadInput(ctx context.Context, name, what string) ([]byte, error) {
	if name != "-" {
		return ReadFile(ctx, name)
	}
	if ui.IsTerminal(a.Process.Stdin) {
		a.Err.Printf("reading %s from the terminal: Ctrl-D on a line of its own ends it\n", what)
	}
	return a.ReadStdin(ctx, prompt.MaxInput)
}

// ReadSecret is readGiven for what must not be seen, at a terminal neither.
func (a *App) ReadSecret(ctx context.Context, name, what string) ([]byte, error) {
	if name != "-" || !ui.IsTerminal(a.Process.Stdin) {
		return a.ReadInput(ctx, name, what)
	}
	text, err := a.LinePrompter().Hidden(ctx, what+" (not shown, Ctrl-D ends it):", prompt.ReadRawText)
	return []byte(text), err
}

// ReadStdin reads standard input to its end.
func (a *App) ReadStdin(ctx context.Context, limit int64) ([]byte, error) {
	return prompt.Interruptible(ctx, func() ([]byte, error) { return prompt.ReadAll(a.Process.Stdin, limit) })
}

// ReadError is the fault of something that could not be read. An interruption, and what a terminal was answered, stay what
// they are.
func ReadError(err error, otherwise *fault.Fault) error {
	var f *fault.Fault
	if errors.As(err, &f) {
		return err
	}
	return otherwise.Because(err)
}

func ReadFailure(err error) string {
	var pe *fs.PathError
	switch {
	case errors.Is(err, prompt.ErrTooLong):
		return fmt.Sprintf("is larger than %d KiB", prompt.MaxInput>>10)
	case errors.As(err, &pe):
		return "cannot be read: " + pe.Err.Error()
	default:
		return "cannot be read"
	}
}
