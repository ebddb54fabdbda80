package chart

import (
	"slices"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/test/tartest"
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
		if got := ReleaseNotes(map[string]string{AnnotationChanges: text}); !slices.Equal(got, want) {
			t.Errorf("%q: got %+v, want %+v", text, got, want)
		}
	}
}

func TestReleaseNotes_CountsOmitted(t *testing.T) {
	t.Parallel()
	notes := ReleaseNotes(map[string]string{AnnotationChanges: strings.Repeat("- A fix\n", maxReleaseNotes+3)})
	if last := notes[len(notes)-1]; len(notes) != maxReleaseNotes+1 || last.Description != "and 3 more" {
		t.Errorf("got %d notes that end with %+v", len(notes), last)
	}
}

func TestReadmeText(t *testing.T) {
	t.Parallel()
	full := strings.Repeat("ü", maxSummaryFile/2)
	for name, tc := range map[string]struct{ data, want string }{
		"Windows-1252":    {"Gr\xfc\xdfe. It\x92s", "Gr\ufffde. It\ufffds"},
		"byte order mark": {"\ufeff# Grüße", "# Grüße"},
		"UTF-16LE":        {"\xff\xfe\xfc\x00\xac\x20", "ü€"},
		"UTF-16BE":        {"\xfe\xff\x00\xfc\x20\xac", "ü€"},
		"at the limit":    {full, full},
		"over the limit":  {full + "ü", full + "…\n\n(Only the first 256 KiB of the README are shown.)\n"},
	} {
		if got := readmeText([]byte(tc.data)); got != tc.want {
			t.Errorf("%s: got %d bytes that end with %q", name, len(got), got[max(0, len(got)-80):])
		}
	}
}

func FuzzReleaseNotes(f *testing.F) {
	f.Add("- kind: added\n  description: x\n- y\n")
	f.Add("- &a [*a]")
	f.Fuzz(func(t *testing.T, text string) {
		for _, note := range ReleaseNotes(map[string]string{AnnotationChanges: text}) {
			if strings.Contains(note.Description, "\n") || len(note.Description) > maxDescription+len("…") {
				t.Errorf("the note %q is not one short line", note.Description)
			}
		}
	})
}

func TestSummarize_NotesWhatItOmits(t *testing.T) {
	s, err := Summarize(archiveOf(packed(t, tartest.Tree(t, map[string]string{
		"Chart.yaml":  "{apiVersion: v2, name: a, version: 1.0.0, keywords: [" + strings.Repeat("k, ", maxKeywords) + "last]}",
		"values.yaml": "a: " + strings.Repeat("x", maxSummaryFile),
	}))))
	if err != nil {
		t.Fatal(err)
	}
	notes := strings.Join(s.Notes, "; ")
	if !strings.Contains(notes, "16 of 17 keywords") || !strings.Contains(notes, "values.yaml are not shown") || len(s.Keywords) != maxKeywords || s.Defaults != nil {
		t.Errorf("got %d keywords, %d defaults and the notes %q", len(s.Keywords), len(s.Defaults), notes)
	}
}

func TestSummarize_LimitsAliases(t *testing.T) {
	aliases := "[&k " + strings.Repeat("x", 100<<10) + strings.Repeat(", *k", 100) + "]"
	summarize := func(metadata, defaults string) (*Summary, error) {
		archive, err := Repack("a", []File{{"Chart.yaml", []byte("name: a\n" + metadata)}, {"values.yaml", []byte(defaults)}})
		if err != nil {
			t.Fatal(err)
		}
		return Summarize(archive)
	}

	if _, err := summarize("keywords: "+aliases, ""); err == nil || !strings.Contains(err.Error(), "Chart.yaml: line 2: too many alias expansions") {
		t.Errorf("aliases in Chart.yaml: got %v", err)
	}

	s, err := summarize("annotations: {artifacthub.io/changes: '"+aliases+"'}", "a: "+aliases)
	if err != nil {
		t.Fatal(err)
	}
	if len(s.Defaults) > 0 || len(s.ReleaseNotes) != 1 {
		t.Errorf("got %d defaults and %d release notes, want no defaults and the notes as one text", len(s.Defaults), len(s.ReleaseNotes))
	}
}
