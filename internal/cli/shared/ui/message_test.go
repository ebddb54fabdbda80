package ui

import (
	"strings"
	"testing"
)

func TestMessage_WrapsOnlyProse(t *testing.T) {
	t.Parallel()
	const command = "zae addon upgrade notes --set 'title=a; b c' --wait"
	const address = "https://charts.example.org/stable/notes-1.0.0.tgz"
	for _, test := range []struct {
		width      int
		text, want string
	}{
		{0, "the operator keeps retrying the rollout", "hint: the operator keeps retrying the rollout\n"},
		{24, "the operator keeps retrying the rollout", "hint: the operator keeps\n      retrying the\n      rollout\n"},
		{30, "to retry: " + command, "hint: to retry:\n      " + command + "\n"},
		{30, "load it: kind load image-archive zae.tar", "hint: load it:\n      kind load image-archive zae.tar\n"},
		{30, command, "hint: " + command + "\n"},
		{30, "check " + address + " again", "hint: check\n      " + address + "\n      again\n"},
	} {
		var out strings.Builder
		p := &Printer{Writer: &out, Redactor: new(Redactor), Width: test.width}
		p.Message(Style(Normal, "hint:"), test.text)
		if out.String() != test.want {
			t.Errorf("width %d: got %q, want %q", test.width, out.String(), test.want)
		}
	}
}
