package prompt

import (
	"errors"
	"os"
	"strings"
	"time"
	"unicode"

	"golang.org/x/term"
)

// Without bracketed paste, only its timing distinguishes a pasted line break from Enter.
const (
	// pasteGap is how soon text must follow a line break to be part of the same paste.
	pasteGap = 50 * time.Millisecond
	// pasteEnd is the pause that ends a paste. It is longer, because a large paste can arrive in several packets.
	pasteEnd = 500 * time.Millisecond
)

// ErrMultilinePaste rejects a paste that a prompt would cut or alter.
var ErrMultilinePaste = errors.New("cannot paste multiple lines here; press Ctrl-C and pass the value in a file")

// discardPaste consumes the input that directly follows an answer, so that neither the next prompt nor the shell gets it.
// It returns ErrMultilinePaste if that input had any text.
func discardPaste(tty *os.File) error {
	// In line mode, a last line without a line break could not be read.
	before, err := term.MakeRaw(int(tty.Fd()))
	if err != nil {
		return nil //nolint:nilerr // nothing can be pasted without a terminal
	}
	defer func() { _ = term.Restore(int(tty.Fd()), before) }()

	var result error
	timeout := pasteGap
	for size := 0; size <= MaxInput; {
		input := readPending(tty, timeout)
		if input == "" {
			break
		}
		if strings.ContainsRune(input, ctrlC) {
			return errCtrlC
		}
		if hasText(input) {
			result = ErrMultilinePaste
			timeout = pasteEnd
		}
		size += len(input)
	}
	return result
}

func hasText(input string) bool {
	return strings.ContainsFunc(input, func(r rune) bool { return !unicode.IsSpace(r) && !unicode.IsControl(r) })
}
