package cmdutil

import "strconv"

// ExitStatus is the error of another program that has printed its own message. zae exits with the same status.
type ExitStatus int

func (s ExitStatus) Error() string { return "exit status " + strconv.Itoa(int(s)) }
