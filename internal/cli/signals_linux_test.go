package cli

import (
	"context"
	"runtime"
	"syscall"
	"testing"

	"zaentrum.io/zae/internal/fault"
)

// A closed terminal and timeout(1) signal twice. If the second signal is not caught, it kills this test. The test is not
// parallel, because the signals reach the whole process.
func TestSignals_SecondTerminationAllowsCleanup(t *testing.T) {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	ctx, _, stop := withSignals(t.Context())
	defer stop()

	for range 2 {
		// A signal to the calling thread is handled before the call returns.
		if err := syscall.Tgkill(syscall.Getpid(), syscall.Gettid(), syscall.SIGTERM); err != nil {
			t.Fatal(err)
		}
		<-ctx.Done()
	}
	if cause := context.Cause(ctx); fault.CodeOf(cause) != fault.Terminated {
		t.Errorf("got %v, want a termination", cause)
	}
}
