package wrap

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/guard"
	"zaentrum.io/zae/internal/values"
)

// databaseSwitch is a value that turns on a database server of the chart.
type databaseSwitch struct {
	path   []string
	server string
}

// databaseSwitches returns those that are on, or those that are off.
func (s *search) databaseSwitches(on bool) (all []databaseSwitch) {
	subcharts := map[string]string{} // by condition
	for _, dependency := range s.upstream.Helm().Metadata.Dependencies {
		for condition := range strings.SplitSeq(dependency.Condition, ",") {
			subcharts[strings.TrimSpace(condition)] = dependency.Name
		}
	}
	current := s.effective()
	for _, path := range s.activePaths() {
		server := subcharts[withinChart(path)]
		if server == "" && len(path) > 2 && last(path) == "enabled" {
			server = last(parent(path))
		}
		if databaseImage().MatchString(server) && values.At[any](current, path...) == on {
			all = append(all, databaseSwitch{path, server})
		}
	}
	return all
}

// replacement is what the chart requires in place of a database server that is refused.
type replacement struct {
	kind     string // of the service
	off      setting
	required []requirement
	got      outcome
}

// findReplacements turns off each remaining database, and fills in the values that the chart then requires.
func (s *search) findReplacements(ctx context.Context) (all []replacement, _ error) {
	if len(s.current.refusals()) == 0 {
		return nil, nil
	}
	for _, database := range s.databaseSwitches(true) {
		off := setting{Path: database.path, Value: false}
		got, err := s.try(ctx, change{off})
		if err != nil {
			return nil, err
		}
		trial := s.fork()
		trial.adopt(change{off}, got, "")
		required, err := trial.findRequired(ctx)
		if err != nil {
			return nil, err
		}
		fails := len(trial.current.ValuesErrors) > 0
		helps := s.hasFewerRefusals(trial.current) && s.isHarmless(trial.current)
		if fails || helps {
			all = append(all, replacement{serviceKind(database.server), off, required, trial.current})
		}
	}
	return all, nil
}

// replacementInputs returns the inputs with which a new search can turn the refused databases off.
func (s *search) replacementInputs() (all []requirement) {
	for _, r := range s.replacements {
		needsOtherValues := slices.ContainsFunc(r.required, func(one requirement) bool { return !isInput(one.path) })
		if len(r.got.ValuesErrors) == 0 && !needsOtherValues && s.mayApply(change{r.off}) {
			all = append(all, r.required...)
		}
	}
	return all
}

// databaseRemedy names the switch of a refused database, and what the chart requires without it.
func (s *search) databaseRemedy(f guard.Finding) string {
	w, _ := s.current.server(f.Name)
	for _, r := range s.replacements {
		if w.database() == "" || serviceKind(w.database()) != r.kind {
			continue
		}
		steps := []string{r.off.String()}
		for _, one := range r.required {
			if !isInput(one.path) {
				steps = append(steps, values.JoinPath(one.path))
			}
		}
		text := fmt.Sprintf(". In values.yaml, set %s, and repeat this command with --update", strings.Join(steps, " and "))
		if len(r.got.ValuesErrors) > 0 {
			text += ". Also set what the chart then requires: " + r.got.ValuesErrors[0].String()
		}
		return text
	}
	return ""
}
