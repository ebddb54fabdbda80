package prompt

import (
	"os"

	"golang.org/x/sys/unix"
)

// flushInput drops what was typed before anything was asked: a key that was meant for something else must not
// become the answer to a question that nobody had seen yet.
func flushInput(tty *os.File) {
	_ = unix.IoctlSetInt(int(tty.Fd()), unix.TCFLSH, unix.TCIFLUSH)
}
