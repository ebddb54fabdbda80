// Package termsvg draws the screen of a terminal as an SVG picture.
package termsvg

import (
	"fmt"
	"html"
	"strings"

	"charm.land/cvt"
	uv "github.com/charmbracelet/ultraviolet"
	"github.com/charmbracelet/x/ansi"
)

// The layout, in pixels. A cell of the common monospace fonts is 0.6 times as wide as the font's size.
const (
	fontSize   = 14
	cellWidth  = 0.61 * fontSize
	lineHeight = 19
	padding    = 18
)

// The picture has its own background, so that it is readable on a light and on a dark page.
const header = `<svg xmlns="http://www.w3.org/2000/svg" width="%[1]d" height="%[2]d" viewBox="0 0 %[1]d %[2]d" xml:space="preserve">
<style>
text { font-family: ui-monospace, Menlo, Consolas, "DejaVu Sans Mono", monospace; font-size: %[3]dpx; white-space: pre; fill: #e6edf3 }
.bold { font-weight: bold } .faint { fill: #9da7b3 } .red { fill: #ff7b72 } .green { fill: #56d364 } .yellow { fill: #e3b341 }
</style>
<rect width="100%%" height="100%%" rx="8" fill="#161b22" stroke="#3d444d"/>
`

// colorClasses has the colors that the CLI uses.
var colorClasses = map[ansi.BasicColor]string{ansi.Red: "red", ansi.Green: "green", ansi.Yellow: "yellow"}

// Draw returns the picture of a screen, without the empty rows at its end.
func Draw(screen *cvt.Emulator) string {
	rows := strings.Count(strings.TrimRight(screen.String(), " \n"), "\n") + 1
	width := int(float64(screen.Width())*cellWidth) + 2*padding
	height := rows*lineHeight + 2*padding

	var svg strings.Builder
	fmt.Fprintf(&svg, header, width, height, fontSize)
	for y := range rows {
		baseline := padding + y*lineHeight + fontSize
		fmt.Fprintf(&svg, "<text x=\"%d\" y=\"%d\">%s</text>\n", padding, baseline, drawRow(screen, y))
	}
	svg.WriteString("</svg>\n")
	return svg.String()
}

// span is text in one style.
type span struct{ class, text string }

func drawRow(screen *cvt.Emulator, y int) string {
	var spans []span
	for x := range screen.Width() {
		cell := screen.CellAt(x, y)
		class := classOf(cell.Style)
		if len(spans) == 0 || spans[len(spans)-1].class != class {
			spans = append(spans, span{class: class})
		}
		spans[len(spans)-1].text += cell.Content
	}

	var row strings.Builder
	for _, s := range spans {
		if s.class == "" {
			row.WriteString(html.EscapeString(s.text))
			continue
		}
		fmt.Fprintf(&row, "<tspan class=%q>%s</tspan>", s.class, html.EscapeString(s.text))
	}
	return strings.TrimRight(row.String(), " ")
}

func classOf(style uv.Style) string {
	var classes []string
	if style.Attrs&uv.AttrBold != 0 {
		classes = append(classes, "bold")
	}
	if style.Attrs&uv.AttrFaint != 0 {
		classes = append(classes, "faint")
	}
	if color, isBasic := style.Fg.(ansi.BasicColor); isBasic && colorClasses[color] != "" {
		classes = append(classes, colorClasses[color])
	}
	return strings.Join(classes, " ")
}
