package ui

// Section prints a title and indented lines, or nothing if there are no lines.
func (p *Printer) Section(title string, lines []string) {
	if len(lines) > 0 {
		p.Printf("%s\n", Style(Strong, title))
	}
	for _, line := range lines {
		p.Wrapped("  ", line)
	}
}

// Omitted ends an indented list with the number of items that it leaves out, if any.
func (p *Printer) Omitted(n int) {
	if n > 0 {
		p.Printf("  … and %d more\n", n)
	}
}
