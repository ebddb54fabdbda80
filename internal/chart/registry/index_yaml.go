package registry

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"maps"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/kube/manifest"
)

const (
	// indexPartTarget is the size at which a part ends with its current version.
	indexPartTarget = 256 << 10
	// maxAnchorBytes limits the memory for anchored values, of which each node also takes yamlNodeCost.
	maxAnchorBytes, yamlNodeCost = 4 << 20, 200
)

var (
	entriesKey = lazy.Regexp(`^["']?entries["']?:\s*(#.*)?\s*$`)
	anchorName = lazy.Regexp(`[\s\[{,]&[\w-]`)
	aliasName  = lazy.Regexp(`\*([\w-]+)`)
)

// yamlIndex divides a block-style index by its indentation. A part has the key of one chart and some of its versions.
// Everything else, such as an index in another style, is decoded as one more part at the end.
type yamlIndex[T any] struct {
	filter indexFilter
	visit  indexVisitor[T]

	inEntries                  bool
	chartIndent, versionIndent int
	// chart is the name of the current chart, and key the line that starts it. key is empty outside a chart.
	chart, key string
	part, rest []byte
	continued  bool // the chart has several parts
	// line is the number of the current line, and partLine that of the first line of the current part.
	line, partLine int

	// anchors holds the anchored values of earlier parts. It is nil until the index seems to have an anchor.
	anchors     map[string]*yaml.Node
	anchorBytes int
	aliases     manifest.AliasBudget
}

type indexDocument struct {
	APIVersion string               `yaml:"apiVersion"`
	Entries    map[string]yaml.Node `yaml:"entries"`
}

func (y *yamlIndex[T]) walk(r *bufio.Reader) error {
	for atLineStart := true; ; {
		text, err := r.ReadSlice('\n')
		isFragment, isLast := errors.Is(err, bufio.ErrBufferFull), errors.Is(err, io.EOF)
		if err != nil && !isFragment && !isLast {
			return err
		}
		if atLineStart {
			y.line++
			if err := y.startLine(text); err != nil {
				return err
			}
		}
		y.add(text)
		if atLineStart = !isFragment; isLast {
			return y.finish()
		}
	}
}

// startLine ends the current part if the line starts another one.
func (y *yamlIndex[T]) startLine(line []byte) (err error) {
	content := bytes.TrimLeft(line, " ")
	indent := len(line) - len(content)
	switch content = bytes.TrimSpace(content); {
	case len(content) == 0, strings.IndexByte("#]}", content[0]) >= 0:
	case content[0] == '-':
		if y.versionIndent == 0 {
			y.versionIndent = indent
		}
		if y.key != "" && indent == y.versionIndent && len(y.part) >= indexPartTarget {
			y.continued = true
			err = y.flush()
			y.part = append(y.part, y.key...)
			y.partLine = y.line - 1
		}
	case indent == 0:
		err = y.flush()
		y.inEntries, y.key = entriesKey().Match(content), ""
	case y.inEntries && (y.chartIndent == 0 || indent == y.chartIndent):
		err = y.flush()
		name, _, _ := bytes.Cut(content, []byte(":"))
		y.chart, y.key = string(bytes.Trim(name, `"' `)), string(line)
		y.chartIndent, y.versionIndent, y.continued = indent, 0, false
		y.partLine = y.line
	}
	return err
}

// add appends text to the current part, unless that is too large already.
func (y *yamlIndex[T]) add(text []byte) {
	if y.anchors == nil && hasAnchor(text) {
		y.anchors = map[string]*yaml.Node{}
	}
	part := &y.part
	if y.key == "" {
		part = &y.rest
	}
	if len(*part) <= maxIndexPart {
		*part = append(*part, text...)
	}
}

func hasAnchor(text []byte) bool { return bytes.IndexByte(text, '&') >= 0 && anchorName().Match(text) }

// flush decodes the current part if the caller or a later alias may need it.
func (y *yamlIndex[T]) flush() error {
	part := y.part
	y.part = y.part[:0]
	// The text may be in another part of the chart, or behind an alias.
	mayHaveText := y.continued || y.anchors != nil || bytes.Contains(part, []byte(y.filter.text))
	needed := mayHaveText && (y.filter.chart == "" || y.filter.chart == y.chart)
	switch {
	case len(part) == 0, !needed && !hasAnchor(part):
		return nil
	case len(part) > maxIndexPart:
		return y.visit(y.chart, nil, indexPartTooLarge())
	}
	indexDecoding.Lock()
	defer indexDecoding.Unlock()
	doc, err := y.parse(part)
	if err != nil {
		return y.visit(y.chart, nil, err)
	}
	return y.visitAll(doc)
}

// parse parses a part. A placeholder precedes it for each alias to an earlier part, and is replaced with the value.
func (y *yamlIndex[T]) parse(part []byte) (doc indexDocument, _ error) {
	placeholders := map[string]bool{}
	if len(y.anchors) > 0 {
		for _, alias := range aliasName().FindAllSubmatch(part, -1) {
			if name := string(alias[1]); y.anchors[name] != nil {
				placeholders["&"+name+" ~"] = true
			}
		}
	}
	head := "anchors: [" + strings.Join(slices.Collect(maps.Keys(placeholders)), ", ") + "]\nentries:\n"
	var root yaml.Node
	if yaml.Unmarshal(append([]byte(head), part...), &root) != nil {
		return doc, errInvalidIndex
	}
	fields := root.Content[0].Content
	for _, placeholder := range fields[1].Content {
		*placeholder = *y.anchors[placeholder.Anchor]
	}
	if y.anchors != nil {
		y.keepAnchors(fields[3])
	}
	root.Content[0].Content = fields[2:] // the aliases in the placeholders were charged with their own parts
	return y.decode(&root, y.partLine-1-strings.Count(head, "\n"))
}

// decode decodes a parsed text if its aliases are within the budget. lineOffset converts its lines to those of the index.
func (y *yamlIndex[T]) decode(root *yaml.Node, lineOffset int) (doc indexDocument, _ error) {
	manifest.IsolateRepeatedKeys(root)
	if excess, ok := errors.AsType[*manifest.DecodeError](y.aliases.Spend(root)); ok {
		return doc, refuse("use the chart's OCI reference or archive URL", "line %d of the index: %s", excess.Line+lineOffset, excess.Message)
	}
	if root.Decode(&doc) != nil {
		return doc, errInvalidIndex
	}
	return doc, nil
}

// keepAnchors records the anchors of a tree, and returns its size. An alias to an anchor that is over the budget makes
// its part invalid.
func (y *yamlIndex[T]) keepAnchors(n *yaml.Node) (size int) {
	size = yamlNodeCost + len(n.Value) + len(n.HeadComment) + len(n.LineComment) + len(n.FootComment) + len(n.Anchor) + len(n.Tag)
	for _, child := range n.Content {
		size += y.keepAnchors(child)
	}
	if n.Anchor != "" {
		y.anchors[n.Anchor] = n
		if y.anchorBytes += size; y.anchorBytes > maxAnchorBytes {
			delete(y.anchors, n.Anchor)
		}
	}
	return size
}

func (y *yamlIndex[T]) finish() error {
	if err := y.flush(); err != nil {
		return err
	}
	if len(y.rest) > maxIndexPart {
		return refuse("check the repository URL, or generate the index with helm repo index",
			"the index is over %s, and neither JSON nor YAML in block style", chart.FormatSize(maxIndexPart))
	}
	indexDecoding.Lock()
	defer indexDecoding.Unlock()
	var root yaml.Node
	if yaml.Unmarshal(y.rest, &root) != nil {
		return errInvalidIndex
	}
	doc, err := y.decode(&root, 0)
	if err != nil {
		return err
	}
	if doc.APIVersion == "" {
		return errInvalidIndex
	}
	return y.visitAll(doc)
}

func (y *yamlIndex[T]) visitAll(doc indexDocument) error {
	for chart, node := range doc.Entries {
		var versions []T
		var problem error
		if node.Decode(&versions) != nil {
			problem = errInvalidIndex
		}
		if err := y.visit(chart, versions, problem); err != nil {
			return err
		}
	}
	return nil
}
