package ui

import (
	"strings"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/guard"
)

// DetailedError is an error with a list of individual problems.
type DetailedError struct {
	Fault   *fault.Fault
	Details []Detail
}

// Detail is one problem and its fix.
type Detail struct {
	Message, Fix string
	Rule         string // the violated guardrail, if any
	Source       string // the template, if known
}

func (d *DetailedError) Error() string { return d.Fault.Error() }
func (d *DetailedError) Unwrap() error { return d.Fault }

// Print lists the problems and their fixes.
func (d *DetailedError) Print(p *Printer) {
	for _, l := range d.Details {
		p.Message(Style(Normal, " "), l.Message)
		place := l.Rule
		if l.Source != "" {
			place += " in " + l.Source
		}
		if hint := strings.Join(NonEmpty(place, l.Fix), ": "); hint != "" {
			p.Message(Style(Normal, "   "), hint)
		}
	}
	if see := d.ExplainHint(); see != "" {
		p.Printf("%s\n", see)
	}
}

// ExplainHint suggests the command that explains the first known guardrail in Details. It is empty if there is none.
func (d *DetailedError) ExplainHint() string {
	for _, l := range d.Details {
		if _, known := guard.RuleByID(l.Rule); known {
			return "see: zae addon explain " + l.Rule
		}
	}
	return ""
}
