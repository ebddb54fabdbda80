// Package lazy defers the initialization of package variables until first use, to keep startup fast.
package lazy

import (
	"regexp"
	"sync"
)

// Regexp compiles an expression on first use and panics if it is invalid. A test in archtest compiles every expression
// that is passed to Regexp.
func Regexp(expression string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(expression) })
}
