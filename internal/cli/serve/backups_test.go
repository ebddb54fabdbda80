package serve

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"zaentrum.io/zae/internal/cli/shared/cmdutil"
	"zaentrum.io/zae/internal/operator/addon/backup"
)

func TestSeal_WaitsForTheStepToExit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		exited := filepath.Join(t.TempDir(), "exited")
		env := map[string]string{backup.KeyVariable: "key", backup.AwaitVariable: exited}
		var output bytes.Buffer
		process := cmdutil.Process{
			Args:   []string{backup.SealCommand, t.TempDir()},
			Env:    func(name string) (string, bool) { return env[name], env[name] != "" },
			Stdout: &output,
			Stderr: &output,
		}
		code := make(chan int, 1)
		go func() { code <- Seal(process) }()

		time.Sleep(time.Second)
		if len(code) > 0 {
			t.Fatalf("the result was sealed before the step had exited: %s", &output)
		}
		if err := os.WriteFile(exited, nil, 0o600); err != nil {
			t.Fatal(err)
		}
		if got := <-code; got != 0 || output.Len() == 0 {
			t.Errorf("got the exit code %d and the output %q, want 0 and a result", got, &output)
		}
	})
}
