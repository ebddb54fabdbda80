package prompt

import (
	"os"

	"golang.org/x/sys/unix"
)

// flushInput discards type-ahead, so that a stray key cannot answer a prompt that the user has not seen.
func flushInput(tty *os.File) {
	_ = unix.IoctlSetInt(int(tty.Fd()), unix.TCFLSH, unix.TCIFLUSH)
}
