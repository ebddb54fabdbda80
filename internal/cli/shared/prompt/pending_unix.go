//go:build unix

package prompt

import (
	"errors"
	"os"
	"time"

	"golang.org/x/sys/unix"
)

// readPending returns the next input of a raw terminal, or "" if there is none within the timeout. It uses select, because
// poll does not support terminals on macOS.
func readPending(tty *os.File, timeout time.Duration) string {
	fd := int(tty.Fd())
	for {
		var readable unix.FdSet
		readable.Set(fd)
		limit := unix.NsecToTimeval(timeout.Nanoseconds())

		ready, err := unix.Select(fd+1, &readable, nil, nil, &limit)
		if errors.Is(err, unix.EINTR) {
			continue
		}
		if err != nil || ready == 0 {
			return ""
		}

		input := make([]byte, 4096)
		n, _ := tty.Read(input) // a closed terminal has no input
		return string(input[:n])
	}
}
