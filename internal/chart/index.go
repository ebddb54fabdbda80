package chart

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"strings"

	"go.yaml.in/yaml/v3"
)

const (
	maxIndex        = 256 << 20 // bytes of an index.yaml, which is streamed
	maxIndexDecoded = 16 << 20  // bytes of an index.yaml to hold in memory
)

var errInvalidIndex = errors.New("invalid repository index")

// indexEntry is one version of a chart in a repository index.
type indexEntry struct {
	Version string   `json:"version" yaml:"version"`
	Digest  string   `json:"digest"  yaml:"digest"`
	URLs    []string `json:"urls"    yaml:"urls"`
}

// digest returns the listed digest as sha256:HEX, or "" if it is missing or malformed.
func (e indexEntry) digest() string {
	listed := "sha256:" + strings.TrimPrefix(e.Digest, "sha256:")
	if checkDigest(listed) != nil {
		return ""
	}
	return listed
}

// parseIndex returns the versions of one chart from a YAML or JSON index.
func parseIndex(r io.Reader, name string) ([]indexEntry, error) {
	data, err := dropOtherCharts(r, name)
	if err != nil {
		return nil, err
	}
	var index struct {
		APIVersion string                  `json:"apiVersion" yaml:"apiVersion"`
		Entries    map[string][]indexEntry `json:"entries"    yaml:"entries"`
	}
	if unmarshalIndex(data, &index) != nil || index.APIVersion == "" {
		return nil, errInvalidIndex
	}
	return index.Entries[name], nil
}

func unmarshalIndex(data []byte, into any) error {
	if json.Valid(data) {
		return json.Unmarshal(data, into)
	}
	return yaml.Unmarshal(data, into)
}

// dropOtherCharts removes the other charts from a block-style index, and leaves other styles unchanged.
func dropOtherCharts(r io.Reader, name string) ([]byte, error) {
	var kept []byte
	err := scanIndex(r, func(chart string, line []byte) bool {
		if chart == "" || chart == name {
			kept = append(append(kept, line...), '\n')
		}
		return len(kept) <= maxIndexDecoded
	})
	return kept, err
}

// scanIndex passes each line of an index to visit, with the chart that it belongs to by its indentation. The chart is
// empty for other lines, and for all lines unless the index is in block style. visit returns false if it holds more than
// maxIndexDecoded. Public indexes reach tens of megabytes, and decoding YAML takes many times that in memory.
func scanIndex(r io.Reader, visit func(chart string, line []byte) bool) error {
	lines := bufio.NewScanner(r)
	lines.Buffer(nil, maxIndexDecoded)
	inEntries, fits, chart, chartIndent := false, true, "", 0
	for fits && lines.Scan() {
		line := lines.Bytes()
		content := bytes.TrimLeft(line, " ")
		switch indent := len(line) - len(content); {
		case len(content) == 0 || content[0] == '#' || content[0] == '-':
		case indent == 0:
			inEntries, chart = string(bytes.TrimSpace(content)) == "entries:", ""
		case inEntries && (chartIndent == 0 || indent == chartIndent):
			key, _, _ := bytes.Cut(content, []byte(":"))
			chartIndent, chart = indent, string(bytes.Trim(key, `"' `))
		}
		fits = visit(chart, line)
	}
	if !fits || errors.Is(lines.Err(), bufio.ErrTooLong) {
		return refuse("use the chart's OCI reference or archive URL", "the chart's part of the index is over the limit of %s", formatSize(maxIndexDecoded))
	}
	return lines.Err()
}
