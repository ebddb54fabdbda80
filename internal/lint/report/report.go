// Package report defines lint findings and writes them as JSON, SARIF, JUnit or GitHub annotations.
package report

import (
	"encoding/json"
	"fmt"
	"io"
	"path"
	"strings"

	"zaentrum.io/zae/internal/lint/rules"
)

// Report holds the findings for one chart.
type Report struct {
	Source   string    `json:"source"`
	Name     string    `json:"name,omitempty"`
	Version  string    `json:"version,omitempty"`
	Findings []Finding `json:"findings"`
	// Ignored counts the findings suppressed by .zaelint.yaml.
	Ignored int `json:"ignored"`
	// Renders counts the renders, and Space summarizes what they covered.
	Renders int    `json:"renders"`
	Space   string `json:"space"`
	// Against is the version that the chart was compared with, if any.
	Against *Previous `json:"against,omitempty"`
	// NeedsMode is set if the chart names no mode, and the findings may differ in the isolated one.
	NeedsMode bool `json:"-"`

	// Dir is the chart's directory, and Tracked its path in the repository. Either may be empty.
	Dir     string `json:"-"`
	Tracked string `json:"-"`
}

// Previous identifies the version from which an upgrade was checked.
type Previous struct {
	Version string `json:"version"`
	Digest  string `json:"digest"`
	// Same is set if it has the same files as the chart, so that the comparison finds nothing.
	Same bool `json:"same"`
}

// String describes the comparison.
func (p *Previous) String() string {
	text := "compared with version " + p.Version
	if p.Same {
		text += ", which is the same chart"
	}
	return text
}

// Count returns the number of findings with a severity.
func (r *Report) Count(s rules.Severity) int {
	n := 0
	for _, f := range r.Findings {
		if f.Severity == s {
			n++
		}
	}
	return n
}

// Where returns the finding's file, prefixed with the chart directory if there is one.
func (r *Report) Where(f Finding) string {
	if r.Dir != "" && r.Dir != "." {
		return strings.TrimSuffix(r.Dir, "/") + "/" + f.File
	}
	return f.File
}

// repoLocation locates a finding for CI annotations. For a packaged chart, the file is the archive and the position
// moves into the text.
func (r *Report) repoLocation(f Finding) (file string, line, column int, text string) {
	switch {
	case r.Dir != "" && r.Tracked != "":
		return path.Join(r.Tracked, f.File), f.Line, f.Column, f.Text()
	case r.Dir != "":
		return r.Where(f), f.Line, f.Column, f.Text()
	}
	return r.Tracked, 0, 0, f.Text() + " (" + f.Location() + ")"
}

// WriteJSON writes all reports as one document.
func WriteJSON(w io.Writer, reports []*Report) error {
	return writeJSON(w, object{"charts": append([]*Report{}, reports...)})
}

func writeJSON(w io.Writer, v any) error {
	e := json.NewEncoder(w)
	e.SetEscapeHTML(false)
	e.SetIndent("", "  ")
	if err := e.Encode(v); err != nil {
		return fmt.Errorf("report: %w", err)
	}
	return nil
}
