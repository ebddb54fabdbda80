package chart

import (
	"slices"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/apitype"
)

func TestReleaseNotes(t *testing.T) {
	t.Parallel()
	for text, want := range map[string][]apitype.ReleaseNote{
		"":                 nil,
		"- One\n- Two\n":   {{Description: "One"}, {Description: "Two"}},
		"- Fix: a crash":   {{Description: "Fix: a crash"}},
		"Just a\nsentence": {{Description: "Just a sentence"}},
		"- [unclosed":      {{Description: "- [unclosed"}},
		"- {kind: odd, description: Text}\n- kind: fixed\n":                                                {{Description: "Text"}},
		"- kind: Security\n  description: Update TLS\n  links: [{name: PR, url: 'https://example.org'}]\n": {{Kind: "security", Description: "Update TLS"}},
	} {
		if got := ReleaseNotes(map[string]string{annotationChanges: text}); !slices.Equal(got, want) {
			t.Errorf("%q: got %+v, want %+v", text, got, want)
		}
	}
}

func FuzzReleaseNotes(f *testing.F) {
	f.Add("- kind: added\n  description: x\n- y\n")
	f.Add("- &a [*a]")
	f.Fuzz(func(t *testing.T, text string) {
		for _, note := range ReleaseNotes(map[string]string{annotationChanges: text}) {
			if strings.Contains(note.Description, "\n") || len(note.Description) > maxDescription+len("…") {
				t.Errorf("the note %q is not one short line", note.Description)
			}
		}
	})
}
