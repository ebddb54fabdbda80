package report

import (
	"encoding/xml"
	"fmt"
	"io"
	"strings"
)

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
		name := f.Rule + " " + f.Location()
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
			one.Failure = &junitFailure{f.Rule, text, xmlText(r.Where(f) + strings.TrimPrefix(f.Location(), f.File) + ": " + f.Text() + "\n" + f.Fix)}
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
