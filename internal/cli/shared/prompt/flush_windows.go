package prompt

import (
	"os"

	"golang.org/x/sys/windows"
)

// flushInput discards type-ahead.
func flushInput(tty *os.File) {
	_ = windows.FlushConsoleInputBuffer(windows.Handle(tty.Fd()))
}
