package ui

import "slices"

// DropColumns removes the columns with these headers.
func (t *Table) DropColumns(headers ...string) {
	for _, header := range headers {
		at := slices.Index(t.Rows[0], any(header))
		if at < 0 {
			continue
		}
		for i, row := range t.Rows {
			t.Rows[i] = slices.Delete(row, at, at+1)
		}
	}
}

// DropEmptyColumns removes the columns that have nothing but dashes below their header.
func (t *Table) DropEmptyColumns(p *Printer) {
	var empty []string
	for at, header := range t.Rows[0] {
		hasContent := func(row []any) bool { return OrDash(p.Plain(row[at])) != "-" }
		if !slices.ContainsFunc(t.Rows[1:], hasContent) {
			empty = append(empty, p.Plain(header))
		}
	}
	t.DropColumns(empty...)
}

// Fits reports whether each row is one line of the terminal.
func (t *Table) Fits(p *Printer) bool { return len(t.Lines(p)) == len(t.Rows) }

// Fit cuts each row to one line of the terminal, and returns the headers of the columns that had no room.
func (t *Table) Fit(p *Printer) (dropped []string) {
	widths := t.Widths(p)
	for _, header := range t.Rows[0][len(widths):] {
		dropped = append(dropped, p.Plain(header))
	}
	t.DropColumns(dropped...)
	for _, row := range t.Rows {
		for at, cell := range row {
			prepared := p.prepare(cell)
			row[at] = Style(prepared.Role, p.truncate(prepared.Text, widths[at])) // literal, since it already has its --url
		}
	}
	return dropped
}
