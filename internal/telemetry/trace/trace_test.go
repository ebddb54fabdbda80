package trace_test

import (
	"bytes"
	"context"
	"crypto/rand"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/telemetry/trace"
)

const example = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01"

func TestContext_RoundTrip(t *testing.T) {
	t.Parallel()
	c, ok := trace.Parse(example)
	if !ok || c.String() != example || c.ID() != "4bf92f3577b34da6a3ce929d0e0e4736" || !c.Sampled {
		t.Errorf("%v %v", c, ok)
	}
	made, err := trace.New(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	if again, ok := trace.Parse(made.String()); !ok || again != made || !made.Sampled {
		t.Errorf("%s is read as %s", made, again)
	}
	child, err := made.Child(rand.Reader)
	if err != nil || child.Trace != made.Trace || child.Span == made.Span || !child.Sampled {
		t.Errorf("%s is a child of %s: %v", child, made, err)
	}
	if got := trace.From(trace.With(context.Background(), made)); got != made {
		t.Errorf("carried %s, got %s", made, got)
	}
}

func TestContext_ZeroIsInvalid(t *testing.T) {
	t.Parallel()
	var none trace.Context
	if none.Valid() || none.String() != "" || none.ID() != "" || trace.From(t.Context()).Valid() {
		t.Error("the zero value is valid")
	}
	if c, err := trace.New(bytes.NewReader(make([]byte, 24))); err == nil {
		t.Errorf("made %v of zeros", c)
	}
	if c, err := trace.New(strings.NewReader("short")); err == nil || c.Valid() {
		t.Errorf("made %v of five bytes", c)
	}
}

func TestParse_Validation(t *testing.T) {
	t.Parallel()
	for _, text := range []string{"01" + example[2:], "01" + example[2:] + "-more", example[:53] + "00", example[:53] + "03"} {
		if c, ok := trace.Parse(text); !ok || c.ID() != example[3:35] || c.Sampled == strings.HasSuffix(text, "00") {
			t.Errorf("Parse(%q) = %s, %t", text, c, ok)
		}
	}
	for _, text := range []string{
		"", "00", example + "x", " " + example, strings.ToUpper(example), strings.Replace(example, "-", "_", 1),
		"00-00000000000000000000000000000000-00f067aa0ba902b7-01", "00-4bf92f3577b34da6a3ce929d0e0e4736-0000000000000000-01",
		"ff" + example[2:], "01" + example[2:] + "more", "0x" + example[2:], example[:53] + "0g",
		"00-4bf92f3577b34da6a3ce929d0e0e473-600f067aa0ba902b7-01",
	} {
		if c, ok := trace.Parse(text); ok || c != (trace.Context{}) {
			t.Errorf("Parse(%q) = %s, want it rejected", text, c)
		}
	}
}
