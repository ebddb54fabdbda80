package lint

import (
	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/lint/rules"
)

// Types that moved to packages rules and report.
type (
	Rule     = rules.Rule
	Severity = rules.Severity
	Finding  = report.Finding
	Report   = report.Report
)

// Severities that moved to package rules.
const (
	Error   = rules.Error
	Warning = rules.Warning
	Info    = rules.Info
)

// Functions that moved to packages rules and report.
var (
	Catalogue   = rules.Catalogue
	RuleByID    = rules.RuleByID
	WriteJSON   = report.WriteJSON
	WriteSARIF  = report.WriteSARIF
	WriteJUnit  = report.WriteJUnit
	WriteGitHub = report.WriteGitHub
)
