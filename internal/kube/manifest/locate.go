package manifest

import (
	"bytes"
	"errors"
	"io"
	"slices"
	"sort"
	"strconv"

	"go.yaml.in/yaml/v3"
)

// maxSearchBytes limits the text that one search parses, which is eight values files of the largest size.
const maxSearchBytes = 8 << 20

// Locate moves the line of a syntax error from the start of the enclosing block to the broken line. It leaves other
// errors unchanged. It parses the text several times, so call it only for an error that is reported.
func Locate(err error) {
	invalid, ok := errors.AsType[*DecodeError](err)
	if !ok || !invalid.Syntax {
		return
	}
	if line := newLineSearch(invalid.text).brokenLine(); line > 0 {
		invalid.Line = line
	}
}

// lineSearch finds the line of a syntax error by parsing variants of a text. Line numbers start at 1.
type lineSearch struct {
	lines  [][]byte // with their line breaks
	parsed int      // bytes, so far
}

func newLineSearch(text []byte) *lineSearch {
	text = bytes.ReplaceAll(text, []byte("\r\n"), []byte("\n"))
	text = bytes.ReplaceAll(text, []byte("\r"), []byte("\n"))
	return &lineSearch{lines: slices.Collect(bytes.Lines(text))}
}

// brokenLine returns 0 if the text is valid. Once the search reaches its limit, it returns the best line so far.
func (s *lineSearch) brokenLine() int {
	problem, read := s.parse(s.lines)
	if problem == "" {
		return 0
	}
	line := s.firstWithProblem(problem, read)
	if start := s.openQuote(line); start < line {
		return start
	}
	return s.misindented(line)
}

func (s *lineSearch) exhausted() bool { return s.parsed >= maxSearchBytes }

// parse returns the parser's error, or "", and the number of lines that the parser read.
func (s *lineSearch) parse(lines [][]byte) (problem string, read int) {
	// The parser treats a block on its first line differently, so start with an empty one.
	reader := &lineReader{rest: []byte("\n"), lines: lines}
	decoder := yaml.NewDecoder(reader)
	var err error
	for err == nil {
		err = decoder.Decode(new(yaml.Node))
	}
	s.parsed += reader.bytes
	if errors.Is(err, io.EOF) {
		return "", reader.started
	}
	return err.Error(), reader.started
}

// firstWithProblem returns the first line after which the text already has the problem. The parser reads only a few
// tokens ahead, so the search starts at the last line that it read.
func (s *lineSearch) firstWithProblem(problem string, last int) int {
	hasProblem := func(n int) bool {
		if s.exhausted() {
			return false
		}
		got, _ := s.parse(s.lines[:n])
		return got == problem
	}
	step := 1
	for step < last && hasProblem(last-step) {
		last -= step
		step *= 2
	}
	first := max(last-step, 0) + 1
	return first + sort.Search(last-first, func(i int) bool { return hasProblem(first + i) })
}

// openQuote returns the start of a quoted string that continues on a line, or else that line. A string without its
// closing quote ends at the next one, where the parser then fails.
func (s *lineSearch) openQuote(line int) int {
	for line > 1 && !s.exhausted() {
		problem, _ := s.parse(s.lines[:line-1])
		match := yamlError().FindStringSubmatch(problem)
		if match == nil || match[2] != "found unexpected end of stream" {
			break
		}
		start, _ := strconv.Atoi(match[1])
		line = max(min(start, line)-1, 1) // parse adds a line
	}
	return line
}

// misindented returns the line that is off by one space: the one at which the parser fails, or an earlier one. The
// first entry of a block sets its indentation, so if that entry has moved, the parser fails only at the second.
func (s *lineSearch) misindented(failed int) int {
	want := s.indent(failed)
	for line := failed - 1; line > 0; line-- {
		content := bytes.TrimSpace(s.lines[line-1])
		indent := s.indent(line)
		mayOpenBlock := indent < want || indent == want+1
		if len(content) == 0 || content[0] == '#' || !mayOpenBlock {
			continue
		}
		// In a block of two entries, moving either one helps. Most files indent by an even number.
		if s.isValidIfMoved(line) && (indent%2 == 1 || !s.isValidIfMoved(failed)) {
			return line
		}
		break
	}
	return failed
}

func (s *lineSearch) indent(line int) int {
	text := s.lines[line-1]
	return len(text) - len(bytes.TrimLeft(text, " "))
}

// isValidIfMoved reports whether the text is valid with one space more or less at the start of a line.
func (s *lineSearch) isValidIfMoved(line int) bool {
	original := s.lines[line-1]
	defer func() { s.lines[line-1] = original }()

	moved := [][]byte{append([]byte(" "), original...)}
	if outdented, ok := bytes.CutPrefix(original, []byte(" ")); ok {
		moved = append(moved, outdented)
	}
	return slices.ContainsFunc(moved, func(text []byte) bool {
		if s.exhausted() {
			return false
		}
		s.lines[line-1] = text
		problem, _ := s.parse(s.lines)
		return problem == ""
	})
}

// lineReader returns at most one line for each read, and so shows how far the parser got.
type lineReader struct {
	lines   [][]byte
	rest    []byte // of the current line
	started int    // lines
	bytes   int
}

// Read implements io.Reader.
func (r *lineReader) Read(p []byte) (int, error) {
	if len(r.rest) == 0 {
		if r.started == len(r.lines) {
			return 0, io.EOF
		}
		r.rest = r.lines[r.started]
		r.started++
	}
	n := copy(p, r.rest)
	r.rest = r.rest[n:]
	r.bytes += n
	return n, nil
}
