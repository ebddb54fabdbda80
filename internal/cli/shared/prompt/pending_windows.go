package prompt

import (
	"os"
	"time"
	"unsafe"

	"golang.org/x/sys/windows"
)

var readConsoleInput = windows.NewLazySystemDLL("kernel32.dll").NewProc("ReadConsoleInputW")

// inputRecord is an INPUT_RECORD that holds a KEY_EVENT_RECORD.
type inputRecord struct {
	eventType uint16
	_         uint16 // padding
	keyDown   int32
	_         [3]uint16 // repeat count, key code and scan code
	char      uint16
	_         uint32 // control keys
}

// readPending returns the next input of a raw terminal, or "" if there is none within the timeout. It reads console events,
// because an ordinary read would block after an event without text, such as the release of Enter.
func readPending(tty *os.File, timeout time.Duration) string {
	for {
		state, err := windows.WaitForSingleObject(windows.Handle(tty.Fd()), uint32(timeout.Milliseconds()))
		if err != nil || state != windows.WAIT_OBJECT_0 {
			return ""
		}

		var record inputRecord
		var count uint32
		ok, _, _ := readConsoleInput.Call(tty.Fd(), uintptr(unsafe.Pointer(&record)), 1, uintptr(unsafe.Pointer(&count)))
		if ok == 0 {
			return ""
		}
		if record.eventType == windows.KEY_EVENT && record.keyDown != 0 && record.char != 0 {
			return string(rune(record.char))
		}
	}
}
