package wrap

import (
	"context"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/render/random"
	"zaentrum.io/zae/internal/values"
)

// search finds the derived values by rendering the chart with one change at a time. It never changes a value of the
// author, and never accepts a change that harms the application.
type search struct {
	check    Checker
	archive  *chart.Archive
	chart    *chart.Chart
	upstream Upstream
	key      string
	defaults map[string]any // with the author's values
	paths    [][]string     // the dependency's values, with or without a default
	samples  map[string]any // stand in for the required inputs
	previous []setting      // derived before this update

	application string  // the workload that serves requests, or ""
	initial     outcome // without any setting
	settings    []setting
	switches    []setting // the settings that avoid a refusal
	current     outcome
	rejected    []attempt // the changes that would avoid a remaining refusal, but do harm

	replacements []replacement             // for the databases that are still refused
	passwords    map[random.Field][]string // the value that sets each generated password
}

// change is a group of settings that work only together.
type change []setting

func (w *wrapper) newSearch(ctx context.Context, contents files) (*search, error) {
	archive, err := chart.Repack(w.Name, contents.list())
	if err != nil {
		return nil, err
	}
	loaded, err := chart.Load(archive)
	if err != nil {
		return nil, err
	}
	s := &search{check: w.Try, archive: archive, chart: loaded, upstream: w.Upstream, key: w.key, previous: w.previous.Values, defaults: render.Defaults(loaded)}
	for _, path := range shallowFirst(slices.Concat(values.LeafPaths(s.defaults), mentionedPaths(loaded))) {
		if len(path) > 1 && path[0] == w.key {
			s.paths = append(s.paths, path)
		}
	}
	s.samples = s.sampleInputs(w.Sample)
	s.current, err = s.render(ctx, nil)
	if err != nil {
		return nil, err
	}
	return s, nil
}

// fork returns a copy for trials.
func (s *search) fork() *search {
	trial := *s
	trial.settings = slices.Clone(s.settings)
	trial.samples = values.CloneTree(s.samples)
	return &trial
}

func (s *search) render(ctx context.Context, settings []setting) (outcome, error) {
	checked, err := s.check(ctx, s.archive, withSettings(nil, settings), []values.From{{Document: s.samples}})
	return outcome{checked}, err
}

func (s *search) try(ctx context.Context, c change) (outcome, error) {
	return s.render(ctx, slices.Concat(s.settings, c))
}

func (s *search) adopt(c change, got outcome, reason string) {
	for _, one := range c {
		one.reason = reason
		s.settings = append(s.settings, one)
	}
	s.current = got
}

// effective returns the values that the chart is currently rendered with.
func (s *search) effective() map[string]any { return withSettings(s.defaults, s.settings) }

// activePaths returns the values of the parts that are turned on.
func (s *search) activePaths() [][]string {
	current := s.effective()
	return slices.DeleteFunc(slices.Clone(s.paths), func(path []string) bool { return isDisabled(current, path) })
}

// mayApply reports whether neither the author nor the search has set a value of the change.
func (s *search) mayApply(c change) bool {
	taken := withSettings(s.chart.Defaults, s.settings)
	return !slices.ContainsFunc(c, func(one setting) bool { return isSet(taken, one.Path) })
}

func (s *search) run(ctx context.Context, user int64) error {
	s.initial = s.current
	if all := s.current.endpoints(); len(all) > 0 {
		s.application = all[0].workload
	}

	if err := s.runRounds(ctx, user); err != nil {
		return err
	}

	// This is the last resort, so that it does not affect a chart that passes without it.
	switched, err := s.switchToDeployment(ctx)
	if err != nil {
		return err
	}
	if switched {
		if err := s.runRounds(ctx, user); err != nil {
			return err
		}
	}

	if err := s.dropIneffectiveSwitches(ctx); err != nil {
		return err
	}
	if err := s.reduce(ctx, s.strategyChanges(), countRollingWithPVC, "one pod at a time uses the PVC"); err != nil {
		return err
	}
	if err := s.dropUnusedClaimValues(ctx); err != nil {
		return err
	}

	return s.dropUnneeded(ctx)
}

// runRounds derives the storage, the user and the switches until nothing changes. One change can make another possible:
// without its bundled database, a chart may offer a volume for SQLite.
func (s *search) runRounds(ctx context.Context, user int64) error {
	for round := 0; ; round++ {
		before := len(s.settings)
		if err := s.enableStorage(ctx); err != nil {
			return err
		}
		if err := s.setUser(ctx, user); err != nil {
			return err
		}
		if round > 0 && len(s.settings) == before {
			return nil
		}

		if err := s.avoidRefusals(ctx); err != nil {
			return err
		}
	}
}

// isHarmless reports whether an outcome still has the application, and the storage of every workload. Only a bundled
// database may be removed with its storage, because a service replaces it.
func (s *search) isHarmless(got outcome) bool {
	if len(got.ValuesErrors) > 0 {
		return false
	}
	if before, found := s.current.endpointOf(s.application); found {
		after, found := got.endpointOf(s.application)
		if !found || slices.Compare(after.rank, before.rank) > 0 {
			return false
		}
	}
	for _, before := range s.current.servers() {
		after, remains := got.server(before.name())
		if !remains && s.application == "" && before.database() == "" { // any of them may be the application
			return false
		}
		if (remains || before.database() == "") && len(before.storageMissingFrom(after)) > 0 {
			return false
		}
	}
	return true
}

// reduce adopts each change that lowers a count of problems and causes no refusal.
func (s *search) reduce(ctx context.Context, changes []change, count func(outcome) int, reason string) error {
	for _, c := range changes {
		if count(s.current) == 0 {
			break
		}
		if !s.mayApply(c) {
			continue
		}
		got, err := s.try(ctx, c)
		if err != nil {
			return err
		}
		addsRefusals := len(got.refusals()) > len(s.current.refusals())
		if s.isHarmless(got) && !addsRefusals && count(got) < count(s.current) {
			s.adopt(c, got, reason)
		}
	}
	return nil
}

// dropUnneeded removes the settings of the parts that a later setting turned off.
func (s *search) dropUnneeded(ctx context.Context) error {
	current := s.effective()
	needed := slices.DeleteFunc(slices.Clone(s.settings), func(one setting) bool { return isDisabled(current, one.Path) })
	if len(needed) == len(s.settings) {
		return nil
	}
	got, err := s.render(ctx, needed)
	if err != nil {
		return err
	}
	if s.isHarmless(got) && len(got.refusals()) <= len(s.current.refusals()) {
		s.settings = needed
		s.current = got
	}
	return nil
}

func (c change) String() string {
	var all []string
	for _, one := range c {
		all = append(all, one.String())
	}
	return strings.Join(all, ", ")
}
