package lint

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/xml"
	"fmt"
	"io"
	"path"
	"strings"

	"zaentrum.io/zae/internal/lazy"
)

// Text formats the finding as one line, without its position.
func (f Finding) Text() string {
	text := f.Message
	if f.Path != "" && !strings.Contains(f.Message, f.Path) {
		text = f.Path + ": " + text
	}
	if f.Object != "" && !strings.Contains(f.Message, f.Object) {
		text = f.Object + ": " + text
	}
	if len(f.With) > 0 {
		text += " (" + f.trigger() + ")"
	}
	return text
}

// trigger describes the inputs that cause the finding.
func (f Finding) trigger() string {
	text := "with " + strings.Join(f.With, ", ")
	if f.First {
		text = "first " + text
	}
	if f.Renders > 1 {
		text += fmt.Sprintf("; in %d renders", f.Renders)
	}
	return text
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
	return r.Tracked, 0, 0, f.Text() + " (" + f.location() + ")"
}

// location formats file:line:column, omitting unknown parts.
func (f Finding) location() string {
	switch {
	case f.Line > 0 && f.Column > 0:
		return fmt.Sprintf("%s:%d:%d", f.File, f.Line, f.Column)
	case f.Line > 0:
		return fmt.Sprintf("%s:%d", f.File, f.Line)
	}
	return f.File
}

// fingerprint identifies a finding across runs, even if it moves within its file.
func (f Finding) fingerprint() string {
	f.Message = lineNumbers().ReplaceAllString(f.Message, "#")
	sum := sha256.Sum256([]byte(f.key()))
	return hex.EncodeToString(sum[:16])
}

var lineNumbers = lazy.Regexp(`[0-9]+`)

// junitSuites is the subset of JUnit XML that Jenkins and GitLab read.
type junitSuites struct {
	XMLName  xml.Name     `xml:"testsuites"`
	Name     string       `xml:"name,attr"`
	Tests    int          `xml:"tests,attr"`
	Failures int          `xml:"failures,attr"`
	Errors   int          `xml:"errors,attr"`
	Suites   []junitSuite `xml:"testsuite"`
}

type junitSuite struct {
	Name     string      `xml:"name,attr"`
	Tests    int         `xml:"tests,attr"`
	Failures int         `xml:"failures,attr"`
	Errors   int         `xml:"errors,attr"`
	Skipped  int         `xml:"skipped,attr"`
	Time     string      `xml:"time,attr"`
	Cases    []junitCase `xml:"testcase"`
}

type junitCase struct {
	Name    string        `xml:"name,attr"`
	Class   string        `xml:"classname,attr"`
	File    string        `xml:"file,attr,omitempty"`
	Line    int           `xml:"line,attr,omitempty"`
	Time    string        `xml:"time,attr"`
	Failure *junitFailure `xml:"failure,omitempty"`
	Out     string        `xml:"system-out,omitempty"`
}

type junitFailure struct {
	Type    string `xml:"type,attr"`
	Message string `xml:"message,attr"`
	Text    string `xml:",chardata"`
}

// WriteJUnit writes a suite per chart and a case per finding. A case passes unless fails returns true.
func WriteJUnit(w io.Writer, reports []*Report, fails func(Finding) bool) error {
	all := junitSuites{Name: "zae addon lint"}
	for _, rep := range reports {
		suite := rep.junit(fails)
		all.Tests += suite.Tests
		all.Failures += suite.Failures
		all.Suites = append(all.Suites, suite)
	}
	data, err := xml.MarshalIndent(all, "", "  ")
	if err != nil {
		return fmt.Errorf("report: %w", err)
	}
	_, err = fmt.Fprintf(w, "%s%s\n", xml.Header, data)
	return err
}

func (r *Report) junit(fails func(Finding) bool) junitSuite {
	const time = "0"
	suite := junitSuite{Name: xmlText(r.Source), Time: time}
	names := map[string]int{} // case names must be unique
	for _, f := range r.Findings {
		file, line, _, _ := r.repoLocation(f)
		name := f.Rule + " " + f.location()
		if f.Object != "" {
			name += " " + f.Object
		}
		if names[name]++; names[name] > 1 {
			name += fmt.Sprintf(" (%d)", names[name])
		}
		one := junitCase{Name: xmlText(name), Class: "zae." + string(f.Severity), File: xmlText(file), Line: line, Time: time}
		text := xmlText(f.Text())
		if fails(f) {
			suite.Failures++
			one.Failure = &junitFailure{f.Rule, text, xmlText(r.Where(f) + strings.TrimPrefix(f.location(), f.File) + ": " + f.Text() + "\n" + f.Fix)}
		} else {
			one.Out = text
		}
		suite.Cases = append(suite.Cases, one)
	}
	if len(suite.Cases) == 0 {
		suite.Cases = []junitCase{{Name: "lint", Class: "zae", Time: time}}
	}
	suite.Tests = len(suite.Cases)
	return suite
}

func xmlText(s string) string { return strings.ToValidUTF8(s, "\uFFFD") }

var (
	commandData     = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A")
	commandProperty = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A", ":", "%3A", ",", "%2C")
)

// WriteGitHub writes a GitHub Actions workflow command for each finding.
func WriteGitHub(w io.Writer, reports []*Report) error {
	for _, rep := range reports {
		for _, f := range rep.Findings {
			command := string(f.Severity)
			if f.Severity == Info {
				command = "notice"
			}
			file, line, column, text := rep.repoLocation(f)
			var place []string
			if file != "" {
				place = append(place, "file="+commandProperty.Replace(file))
			}
			if line > 0 {
				place = append(place, fmt.Sprintf("line=%d", line))
				if column > 0 {
					place = append(place, fmt.Sprintf("col=%d", column))
				}
			}
			place = append(place, "title="+commandProperty.Replace(f.Rule))
			if f.Fix != "" {
				text += "\n" + f.Fix
			}
			if _, err := fmt.Fprintf(w, "::%s %s::%s\n", command, strings.Join(place, ","), commandData.Replace(text)); err != nil {
				return fmt.Errorf("report: %w", err)
			}
		}
	}
	return nil
}
