package fault

import (
	"fmt"
	"runtime/debug"
)

// Panic describes a recovered panic. It omits the panic value, which could contain a secret.
type Panic struct {
	Type  string // Go type of the panic value
	Stack string // arguments appear only as addresses
}

// Error reports the type of the panic value.
func (p *Panic) Error() string { return "panic with a " + p.Type }

// Recovered converts the result of recover into an Internal fault that wraps a Panic. Call it from the deferred
// function, so that it captures the panicking stack.
func Recovered(value any, format string, args ...any) *Fault {
	return New(Internal, format, args...).
		WithHint("this is a bug in zae; see the log for the stack trace").
		WithCause(&Panic{Type: fmt.Sprintf("%T", value), Stack: string(debug.Stack())})
}
