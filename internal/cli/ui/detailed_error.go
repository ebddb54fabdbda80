package ui

import (
	"strings"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/guard"
)

// DetailedError is a fault with lines under it.
type DetailedError struct {
	Fault   *fault.Fault
	Details []Detail
}

// Detail is one line under an error, and the way out of it.
type Detail struct {
	Message, Fix string
	Rule         string // the guardrail that is broken; empty where none is
	Source       string // the template that breaks it, where that is known
}

func (d *DetailedError) Error() string { return d.Fault.Error() }
func (d *DetailedError) Unwrap() error { return d.Fault }

func (d *DetailedError) Print(p *Printer) {
	for _, l := range d.Details {
		p.Printf("  %s\n", l.Message)
		place := l.Rule
		if l.Source != "" {
			place += " in " + l.Source
		}
		if way := strings.Join(NonEmpty(place, l.Fix), ": "); way != "" {
			p.Printf("    %s\n", way)
		}
	}
	if see := d.ExplainHint(); see != "" {
		p.Printf("%s\n", see)
	}
}

// ExplainHint is where more is said of the first guardrail that is broken; empty where none is, or none that is known here.
func (d *DetailedError) ExplainHint() string {
	for _, l := range d.Details {
		if _, known := guard.RuleByID(l.Rule); known {
			return "see: zae addon explain " + l.Rule
		}
	}
	return ""
}
