package ui

import (
	"slices"
	"strings"
)

// Table aligns rows in columns. On a narrow terminal it wraps cells, and moves trailing columns and long commands below
// their row; it truncates only in Fit. A cell is literal text, unless it is marked with Advice or ServerCommand.
type Table struct {
	Indent    string
	hasHeader bool
	Rows      [][]any
	MinWidths []int // for aligning with an earlier table
}

// Row appends a row.
func (t *Table) Row(cells ...any) { t.Rows = append(t.Rows, cells) }

// Field appends a row for each text that is not empty, and labels the first.
func (t *Table) Field(label string, texts ...string) {
	for _, text := range NonEmpty(texts...) {
		t.Row(label, text)
		label = ""
	}
}

// AdviceField is like Field for a message that may suggest commands; see Advice.
func (t *Table) AdviceField(label, text string) {
	if text != "" {
		t.Row(label, Advice(text))
	}
}

// Header adds the header row. It must be called first.
func (t *Table) Header(cells ...any) {
	t.hasHeader = true
	t.Row(cells...)
}

// Layout, in terminal cells.
const (
	ColumnGap = 2
	// Indent is the extra indentation of continuation lines.
	Indent = 4
	// minColumnWidth is the narrowest width at which wrapped text is readable.
	minColumnWidth = 16
	// widestRune is the width of a character that cannot be split to fit a column.
	widestRune = 2
)

// Print writes the table to p.
func (t *Table) Print(p *Printer) {
	for _, line := range t.Lines(p) {
		p.Raw(line + "\n")
	}
}

// Lines returns the formatted table.
func (t *Table) Lines(p *Printer) []string {
	widths := t.Widths(p)
	var out []string
	for i, row := range t.Rows {
		out = append(out, t.columnLines(p, row, widths)...)
		if t.hasHeader && i == 0 {
			continue
		}
		for at := len(widths); at < len(row); at++ {
			out = append(out, t.overflowLines(p, row[at], t.label(p, at))...)
		}
	}
	return out
}

// Widths returns the widths of the columns that fit side by side.
func (t *Table) Widths(p *Printer) []int {
	natural, minimum := slices.Clone(t.MinWidths), make([]int, len(t.MinWidths))
	for _, row := range t.Rows {
		for i, c := range row {
			if i == len(natural) {
				natural, minimum = append(natural, 0), append(minimum, 0)
			}

			text := p.prepare(c).Text
			natural[i] = max(natural[i], Width(text))
			minimum[i] = max(minimum[i], min(Width(text), minColumnWidth))
			for word := range strings.FieldsSeq(text) {
				if !t.hasHeader { // break long words, since an overflow line would have no label
					word = Truncate(word, minColumnWidth)
				}
				minimum[i] = max(minimum[i], Width(word))
			}
		}
	}

	if p.Width <= 0 {
		return natural
	}

	room := func(n int) int { return p.Width - Width(t.Indent) - ColumnGap*(n-1) }
	n := len(natural)
	for n > 1 && sum(minimum[:n]) > room(n) {
		n--
	}

	if n == 1 {
		return []int{max(1, min(natural[0], room(1)))}
	}
	return distribute(natural[:n], minimum[:n], room(n))
}

// distribute shares the spare room among columns, starting with those that need the least.
func distribute(natural, minimum []int, room int) []int {
	out := slices.Clone(minimum)
	order := make([]int, len(out))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(a, b int) int { return (natural[a] - minimum[a]) - (natural[b] - minimum[b]) })
	left := room - sum(minimum)
	for k, i := range order {
		more := min(natural[i]-minimum[i], left/(len(order)-k))
		out[i] += more
		left -= more
	}
	return out
}

func sum(all []int) int {
	n := 0
	for _, one := range all {
		n += one
	}
	return n
}

// columnLines formats the cells of a row that fit side by side. From a command that is too long for its column, the
// rest of the cell follows below them.
func (t *Table) columnLines(p *Printer, row []any, widths []int) []string {
	row = row[:min(len(row), len(widths))]
	parts := make([][]string, len(row))
	var below []string
	start := Width(t.Indent)
	for i, c := range row {
		cell := p.prepare(c)
		moved := false
		for _, text := range p.layout().cellLines(cell, widths[i]) {
			moved = moved || Width(text) > max(widths[i], widestRune)
			if moved {
				below = append(below, spaces(p.layout().indent(start, text))+p.paint(cell.Role, text))
			} else {
				parts[i] = append(parts[i], p.paint(cell.Role, text))
			}
		}
		start += widths[i] + ColumnGap
	}

	lines := t.sideBySide(parts, widths)
	if len(below) > 0 && lines[0] == "" {
		return below
	}
	return append(lines, below...)
}

// sideBySide joins the lines of a row's cells. It returns at least one line.
func (t *Table) sideBySide(parts [][]string, widths []int) []string {
	height := 1
	for _, lines := range parts {
		height = max(height, len(lines))
	}

	out := make([]string, height)
	for n := range out {
		line := t.Indent
		for i, lines := range parts {
			text := ""
			if n < len(lines) {
				text = lines[n]
			}
			line += text + spaces(widths[i]-Width(text)+ColumnGap)
		}
		out[n] = strings.TrimRight(line, " ")
	}
	return out
}

// overflowLines formats a cell that does not fit beside the others. Empty cells are omitted.
func (t *Table) overflowLines(p *Printer, c any, label string) []string {
	cell := p.prepare(c)
	if cell.Text == "" || cell.Text == "-" {
		return nil
	}
	if first, _, _ := strings.Cut(cell.Text, ","); first+": " != label { // otherwise the cell names its own column
		cell.Text = label + cell.Text
	}
	indent := min(Width(t.Indent)+Indent, max(p.Width-8, 0))
	lines := p.layout().cellLines(cell, max(1, p.Width-indent))
	for i, line := range lines {
		lines[i] = spaces(indent) + p.paint(cell.Role, line)
	}
	return lines
}

// label returns the prefix for an overflow column.
func (t *Table) label(p *Printer, at int) string {
	if !t.hasHeader || at >= len(t.Rows[0]) {
		return ""
	}
	return strings.ToLower(p.Plain(t.Rows[0][at])) + ": "
}
