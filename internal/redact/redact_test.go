package redact

import (
	"strings"
	"testing"
)

func TestRedact_BoundedCost(t *testing.T) {
	for name, value := range map[string]string{
		"one long line":    strings.Repeat("x", 1<<20),
		"many short lines": strings.Repeat("line\n", 200_000),
	} {
		var r *Redactor
		allocated := testing.AllocsPerRun(1, func() { r = ForStatus([]string{value}, nil, "") })
		size := 0
		for f := range r.known {
			size += len(f)
		}
		if size > 1<<20 || allocated > 20_000 {
			t.Errorf("%s: %d bytes of %d forms, %.0f allocations", name, size, len(r.known), allocated)
		}
		if got := r.Redact("at " + value[:3000]); !strings.Contains(got, Placeholder) && name == "many short lines" {
			t.Errorf("%s: not found", name)
		}
	}
}

func TestRedact(t *testing.T) {
	for name, c := range map[string]struct {
		secrets, derived []string
		short            bool
		text, want       string
	}{
		"nothing known":        {text: "plain", want: "plain"},
		"one inside another":   {secrets: []string{"pass", "my-pass-word"}, text: "a my-pass-word b pass", want: "a * b *"},
		"overlapping":          {secrets: []string{"user:abc", "abcdefgh"}, text: "<user:abcdefgh>", want: "<*>"},
		"adjacent":             {secrets: []string{"abcd"}, text: "abcdabcd", want: "**"},
		"short is ignored":     {secrets: []string{"on", ""}, text: "on only", want: "on only"},
		"short as a word":      {secrets: []string{"on", ""}, short: true, text: "on only, not on", want: "* only, not *"},
		"short derived":        {derived: []string{"42"}, text: "port 42, not 8042", want: "port *, not 8042"},
		"word within a secret": {secrets: []string{"ab-cdef"}, derived: []string{"ab"}, text: "ab-cdef", want: "*"},
		"long repetition":      {secrets: []string{strings.Repeat("x", 1<<19)}, text: strings.Repeat("x", 1<<20-maxOverlap+1), want: "*"},
	} {
		r := Redactor{Placeholder: "*", Short: c.short}
		r.Add(c.secrets...)
		r.AddDerived(c.derived...)
		if got := r.Redact(c.text); got != c.want {
			t.Errorf("%s: got %.80q, want %q", name, got, c.want)
		}
	}
}

func TestWithoutDerived(t *testing.T) {
	var r Redactor
	r.Add("hunter2")
	r.AddDerived("hunter2", "derived")
	if got, want := r.WithoutDerived().Redact("hunter2 derived"), "[redacted] derived"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestEncodings(t *testing.T) {
	r := Redactor{Short: true}
	r.Add(Encodings("p<ss w/rd?>>")...)
	r.Add(Encodings("1")...)
	r.Add(Encodings("a&b\x1bc")...)
	for _, text := range []string{`a&b\u001bc`, `p\u003css w/rd?\u003e\u003e`, "p%3Css+w%2Frd%3F%3E%3E", "703c737320772f72643f3e3e", "cDxzcyB3L3JkPz4-", "MQ=="} {
		if got := r.Redact(text); got != Placeholder {
			t.Errorf("%q became %q, want it redacted", text, got)
		}
	}
	if text := "31 of 100 pods use MQ"; r.Redact(text) != text {
		t.Errorf("a short secret garbled %q: %q", text, r.Redact(text))
	}
}
