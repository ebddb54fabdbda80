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
	Rule         string   // the violated guardrail, if any
	Source       string   // the template, if known
	Hints        []string // further fixes, one per line
}

func (d *DetailedError) Error() string { return d.Fault.Error() }
func (d *DetailedError) Unwrap() error { return d.Fault }

// advice names the guardrail, the template and the fix, as far as they are known.
func (d Detail) advice() string {
	place := d.Rule
	if d.Source != "" {
		place += " in " + d.Source
	}
	return strings.Join(NonEmpty(place, d.Fix), ": ")
}

// Print lists the problems and their fixes. A fix that consecutive problems share follows the last of them.
func (d *DetailedError) Print(p *Printer) {
	for i, problem := range d.Details {
		p.Message(Style(Normal, " "), problem.Message)
		advice := problem.advice()
		repeated := len(problem.Hints) == 0 && i+1 < len(d.Details) && d.Details[i+1].advice() == advice
		if advice != "" && !repeated {
			p.Message(Style(Normal, "   "), advice)
		}
		for _, hint := range problem.Hints {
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
