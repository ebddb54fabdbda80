package planview

import (
	"slices"

	"zaentrum.io/zae/internal/base/effect"
	"zaentrum.io/zae/internal/cli/ui"
)

// PrintEffects prints effects under a title, or nothing if there are none.
func PrintEffects(p *ui.Printer, title string, effects []effect.Effect) {
	printEffects(p, ui.Style(ui.Strong, title), effects)
}

// PrintAlerts ends a plan with those of its effects that are alerts, grouped by title. The most serious come last,
// directly above the question.
func PrintAlerts(p *ui.Printer, effects []effect.Effect) {
	effects = slices.Clone(effects)
	effect.Classify(effects) // an older server does not
	var titles []string
	byTitle := map[string][]effect.Effect{}
	for _, e := range effects {
		if e.Alert == "" {
			continue
		}
		if byTitle[e.Alert] == nil {
			titles = append(titles, e.Alert)
		}
		byTitle[e.Alert] = append(byTitle[e.Alert], e)
	}
	for _, title := range slices.Backward(titles) {
		role := ui.Changed
		if byTitle[title][0].Serious() {
			role = ui.Bad
		}
		printEffects(p, ui.Style(role, title), byTitle[title])
	}
}

// printEffects prints a hint that consecutive effects share only once.
func printEffects(p *ui.Printer, title ui.Styled, effects []effect.Effect) {
	if len(effects) > 0 {
		p.Printf("%s\n", title)
	}
	for i, e := range effects {
		p.Wrapped("  ", e.Message)
		repeated := i+1 < len(effects) && effects[i+1].Hint == e.Hint
		if e.Hint != "" && !repeated {
			p.Message(ui.Style(ui.Normal, "   "), e.Hint) // keeps a command on one line
		}
	}
}
