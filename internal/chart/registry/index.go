package registry

import (
	"bufio"
	"encoding/json"
	"errors"
	"io"
	"strings"
	"sync"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/chart"
)

// Public indexes reach tens of megabytes, and decoding takes many times that in memory. An index is therefore decoded
// in parts of a few versions each.
const (
	maxIndex     = 256 << 20 // bytes of an index.yaml
	maxIndexPart = 1 << 20   // bytes that are decoded at once
	// maxIndexKept limits the memory for one chart's versions, of which each also takes indexEntryCost.
	maxIndexKept, indexEntryCost = 8 << 20, 200
)

// indexDecoding lets the process decode one part at a time. It is never held during a read, so a slow repository delays
// no other.
var indexDecoding sync.Mutex

var errInvalidIndex = errors.New("invalid repository index")

func indexPartTooLarge() error {
	return refuse("use the chart's OCI reference or archive URL", "an entry of the index is over the limit of %s", chart.FormatSize(maxIndexPart))
}

// indexFilter names what a caller needs, so that other parts of an index need not be decoded. The zero value selects
// everything.
type indexFilter struct {
	chart string
	// text occurs in each chart that is needed.
	text string
}

// indexVisitor receives some of a chart's versions, in the order of the index. If problem is set, others were lost.
// It may also receive charts that the filter does not select.
type indexVisitor[T any] func(chartName string, versions []T, problem error) error

var jsonObjectStart = lazy.Regexp(`^\s*\{\s*"`)

// walkIndex reads an index in YAML or JSON. An invalid chart does not affect the others.
func walkIndex[T any](r io.Reader, filter indexFilter, visit indexVisitor[T]) error {
	text := bufio.NewReaderSize(transform.NewReader(r, unicode.BOMOverride(transform.Nop)), 64<<10)
	head, err := text.Peek(text.Size())
	if err != nil && !errors.Is(err, io.EOF) {
		return err
	}
	if isJSON := jsonObjectStart().Match(head) && (err == nil || json.Valid(head)); isJSON {
		return walkJSONIndex(text, filter, visit)
	}
	return (&yamlIndex[T]{filter: filter, visit: visit}).walk(text)
}

// indexEntry is one version of a chart in a repository index.
type indexEntry struct {
	Version string   `json:"version" yaml:"version"`
	Digest  string   `json:"digest"  yaml:"digest"`
	URLs    []string `json:"urls"    yaml:"urls"`
}

// digest returns the listed digest as sha256:HEX, or "" if it is missing or malformed.
func (e indexEntry) digest() string {
	listed := "sha256:" + strings.TrimPrefix(e.Digest, "sha256:")
	if chart.CheckDigest(listed) != nil {
		return ""
	}
	return listed
}

// parseIndex returns the versions of one chart.
func parseIndex(r io.Reader, name string) ([]indexEntry, error) {
	var entries []indexEntry
	size := 0
	err := walkIndex(r, indexFilter{chart: name}, func(chartName string, versions []indexEntry, problem error) error {
		if chartName != name {
			return nil
		}
		for _, entry := range versions {
			size += indexEntryCost + len(entry.Version) + len(entry.Digest)
			for _, url := range entry.URLs {
				size += len(url) + 16 // its string header
			}
		}
		if entries = append(entries, versions...); size > maxIndexKept {
			return refuse("use the chart's OCI reference or archive URL", "the chart's versions in the index are over the limit of %s", chart.FormatSize(maxIndexKept))
		}
		return problem
	})
	if err != nil {
		return nil, err
	}
	return entries, nil
}
