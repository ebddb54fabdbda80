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
	unmarshal := yaml.Unmarshal
	if json.Valid(data) {
		unmarshal = json.Unmarshal
	}
	if unmarshal(data, &index) != nil || index.APIVersion == "" {
		return nil, errInvalidIndex
	}
	return index.Entries[name], nil
}

// dropOtherCharts removes the other charts from a block-style index by their indentation, and leaves other styles
// unchanged. Public indexes reach tens of megabytes, and decoding YAML takes many times that in memory.
func dropOtherCharts(r io.Reader, name string) ([]byte, error) {
	lines := bufio.NewScanner(r)
	lines.Buffer(nil, maxIndexDecoded)
	var kept []byte
	inEntries, keep, chartIndent := false, true, 0
	for lines.Scan() && len(kept) <= maxIndexDecoded {
		line := lines.Bytes()
		content := bytes.TrimLeft(line, " ")
		switch indent := len(line) - len(content); {
		case len(content) == 0 || content[0] == '#' || content[0] == '-':
		case indent == 0:
			inEntries, keep = string(bytes.TrimSpace(content)) == "entries:", true
		case inEntries && (chartIndent == 0 || indent == chartIndent):
			key, _, _ := bytes.Cut(content, []byte(":"))
			chartIndent, keep = indent, string(bytes.Trim(key, `"' `)) == name
		}
		if keep {
			kept = append(append(kept, line...), '\n')
		}
	}
	if len(kept) > maxIndexDecoded || errors.Is(lines.Err(), bufio.ErrTooLong) {
		return nil, refuse("use the chart's OCI reference or archive URL", "the chart's part of the index is over the limit of %s", formatSize(maxIndexDecoded))
	}
	return kept, lines.Err()
}
