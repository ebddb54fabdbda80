package serve

import (
	"io"
	"net"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/cli/shared/cmdutil"
	"zaentrum.io/zae/internal/kube/apply/object"
)

func TestAwait_SendsNothingAndNeverFails(t *testing.T) {
	listen := func() net.Listener {
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = listener.Close() })
		return listener
	}
	server := listen()
	const closed = "127.0.0.1:0"

	var stderr strings.Builder
	code := Await(cmdutil.Process{Args: []string{object.WaitCommand, "1h=" + server.Addr().String(), "10ms=" + closed}, Stderr: &stderr})
	if want := closed + " accepted no connection within 10ms; starting the Job anyway\n"; code != 0 || stderr.String() != want {
		t.Errorf("got exit code %d and %q, want 0 and %q", code, stderr.String(), want)
	}

	conn, err := server.Accept()
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	if sent, err := io.ReadAll(conn); err != nil || len(sent) > 0 {
		t.Errorf("the server received %q, %v", sent, err)
	}
}
