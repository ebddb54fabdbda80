package random

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/base/lazy"
)

// Stored results refer to settings by digest. If this file names a setting differently, its key is replaced.

// mask stands for a random token.
const mask = "\x01"

var (
	// tokenPattern matches a PEM block, an escaped line break, or the text between delimiters.
	tokenPattern = lazy.Regexp(`(?s)-----BEGIN .*?-----END [A-Z ]+-----|\\n|[^\s"'=:,;&@<>()\[\]{}?|\\]+`)
	// identityPattern matches what names an account or another item of a list.
	identityPattern = lazy.Regexp(`(?i)(?:^|[\s"'<{,;&?])(?:name|id|user|username|login|email|account|client_?id)["']?\s*[:=>]\s*["']?[^\s"',;&<@]+`)
	// otherSettingPattern matches a complete NAME=VALUE, or the host of a URL.
	otherSettingPattern = lazy.Regexp(`[\w.-]+=(?:"[^"]*"|[^\s,;&">]+)[\s,;&>]|://[^/@\s]*/`)
	dashPattern         = lazy.Regexp(`(?m)^([ \t]*)-[ \t]`)
	commentPattern      = lazy.Regexp(`\s#\s.*`)
	sectionPattern      = lazy.Regexp(`^\[.+\]$`)
)

// setting identifies a position in a field by the text that leads to it, whatever else the field contains.
type setting struct {
	// Path is the digest of the words before the position, the enclosing keys and section, and the names of enclosing items.
	Path string `json:"path,omitempty"`
	// Label is the token just before the position. After another key, it is mask and the delimiter.
	Label string `json:"label,omitempty"`
}

// document is a field as lines and tokens. One syntax covers YAML, JSON, INI, TOML, XML, URLs and arguments.
type document struct {
	tokens []string
	masked []string   // the tokens, with mask for the random ones
	starts []position // of each token
	lines  []line

	settings map[int]setting // a cache, by token
}

type position struct{ line, column int }

type line struct {
	text      string
	code      string // text without its indentation and trailing comment
	indent    int
	isSection bool
	isIgnored bool
}

// normalize expresses all structure as lines and indentation.
func normalize(value string) string {
	value = strings.NewReplacer("\uFEFF", "", "\r\n", "\n", "\r", "\n").Replace(value)
	var indented bytes.Buffer
	if json.Indent(&indented, []byte(value), "", " ") == nil {
		return indented.String()
	}
	value = strings.NewReplacer(argumentSeparator+"-", "\n-", argumentSeparator, " ").Replace(value)
	return dashPattern().ReplaceAllString(value, "$1 -\n$1  ")
}

func tokensOf(value string) []string { return tokenPattern().FindAllString(normalize(value), -1) }

// parse masks PEM blocks and the random tokens. isRandom may be nil.
func parse(value string, isRandom func(index int, token string) bool) *document {
	value = normalize(value)
	d := &document{settings: map[int]setting{}}
	var text strings.Builder
	var end, lineNumber, lineStart int
	for i, span := range tokenPattern().FindAllStringIndex(value, -1) {
		gap := value[end:span[0]]
		if last := strings.LastIndex(gap, "\n"); last >= 0 {
			lineNumber += strings.Count(gap, "\n")
			lineStart = text.Len() + last + 1
		}

		text.WriteString(gap)
		end = span[1]
		token := value[span[0]:end]
		d.tokens = append(d.tokens, token)
		if isRandom != nil && isRandom(i, token) {
			token = mask
		}
		d.masked = append(d.masked, token)
		d.starts = append(d.starts, position{lineNumber, text.Len() - lineStart})
		text.WriteString(inLine(token))
	}

	for content := range strings.SplitSeq(text.String()+value[end:], "\n") {
		code := strings.TrimSpace(commentPattern().ReplaceAllString(content, ""))
		d.lines = append(d.lines, line{
			text:      content,
			code:      code,
			indent:    len(content) - len(strings.TrimLeft(content, " \t")),
			isSection: sectionPattern().MatchString(code),
			isIgnored: code == "" || strings.HasPrefix(code, "#"),
		})
	}

	return d
}

func inLine(token string) string {
	if strings.Contains(token, " ") { // a PEM block
		return mask
	}
	return token
}

// settingOf returns the setting of a token.
func (d *document) settingOf(token int) setting {
	if _, cached := d.settings[token]; !cached {
		d.settings[token] = setting{Path: digest(d.pathOf(token)...), Label: d.labelOf(token)}
	}
	return d.settings[token]
}

func (d *document) pathOf(token int) []string {
	start := d.starts[token]
	text := d.lines[start.line].text
	before := text[:start.column]
	after := text[start.column+len(inLine(d.masked[token])):]
	path := []string{nameOf(before, before+mask+after)}
	child := start.line
	for i, parent := range slices.Backward(d.lines[:start.line]) {
		isSection := parent.isSection && parent.indent <= d.lines[child].indent
		isOutdented := !parent.isIgnored && parent.indent < d.lines[child].indent
		if isSection || isOutdented {
			path = append(path, nameOf(parent.code, parent.code), d.itemName(i, child))
			child = i
		}
		if isSection {
			break
		}
	}
	return path
}

func (d *document) labelOf(token int) string {
	if token == 0 || d.starts[token-1].line != d.starts[token].line {
		return ""
	}
	if label := inLine(d.masked[token-1]); label != mask {
		return label
	}
	start := d.starts[token]
	return d.lines[start.line].text[d.starts[token-1].column:start.column]
}

// nameOf returns the words of text without other settings, and the identities in its line.
func nameOf(text, wholeLine string) string {
	identities := identityPattern().FindAllString(wholeLine, -1)
	return wordsOf(otherSettingPattern().ReplaceAllString(text, " ") + " " + strings.Join(identities, " "))
}

func wordsOf(text string) string {
	return strings.Join(tokenPattern().FindAllString(strings.ReplaceAll(text, mask, " "), -1), " ")
}

// itemName returns the name of the list item that a line opens, or else its first line other than child. It returns ""
// if the line opens no item.
func (d *document) itemName(opener, child int) (name string) {
	parent := d.lines[opener]
	text := parent.code
	isNested := parent.indent > 0
	isItem := strings.HasPrefix(text, "[[") || (isNested && (text == "-" || text == "{"))
	mayBeItem := isNested && strings.HasPrefix(text, "<")
	if !isItem && !mayBeItem {
		return ""
	}
	for i := opener + 1; i < len(d.lines); i++ {
		sibling := d.lines[i]
		if sibling.isIgnored {
			continue
		}
		if sibling.isSection || sibling.indent < d.lines[child].indent {
			break
		}
		if i == child || sibling.indent > d.lines[child].indent || strings.Contains(sibling.code, mask) {
			continue
		}
		if identityPattern().MatchString(sibling.code) {
			return wordsOf(sibling.code)
		}
		if isItem && name == "" {
			name = wordsOf(sibling.code)
		}
	}
	return name
}

// indexesOf returns the indexes of the tokens that have a setting.
func (d *document) indexesOf(s setting) (indexes []int) {
	for i := range d.tokens {
		if d.labelOf(i) == s.Label && d.settingOf(i) == s { // the label is cheaper
			indexes = append(indexes, i)
		}
	}
	return indexes
}

func (d *document) valuesOf(s setting) (tokens []string) {
	for _, i := range d.indexesOf(s) {
		tokens = append(tokens, d.tokens[i])
	}
	return tokens
}

// has reports whether a setting has a key, which may span several tokens.
func (d *document) has(s setting, key string) bool {
	first := tokenPattern().FindString(key)
	return first != "" && slices.ContainsFunc(d.valuesOf(s), func(value string) bool { return strings.Contains(value, first) })
}
