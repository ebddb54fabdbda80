package sample

import (
	"os"
	"strings"
	"testing"
)

func TestPasses(t *testing.T) {
	t.Log("a detail")
	t.Log("counterpart: a fake")
}

func TestSkips(t *testing.T) {
	t.Log("counterpart: a fake")
	defer t.Log("WORK=$WORK")
	t.Skip("needs a server")
}

func TestFails(t *testing.T) { t.Error("got 1, want 2") }

func TestExits(t *testing.T) {
	t.Log("the last words")
	os.Exit(3)
}

func TestDumpsLog(t *testing.T) {
	t.Error("the assertion")
	t.Log(strings.Repeat("a line of the log\n", 30))
}
