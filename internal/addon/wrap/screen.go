package wrap

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/internal/values"
)

// A chart with bundled databases has over a hundred switches, and few of them affect a refusal.
const (
	// maxUnscreened is the number of switches up to which each one is simply tried.
	maxUnscreened = 32
	screenSize    = 16
	minScreenSize = 4
)

// candidateSwitches returns the settings that may avoid a refusal.
func (s *search) candidateSwitches(ctx context.Context) ([]setting, error) {
	var all []setting
	current := s.effective()
	for _, path := range s.activePaths() {
		other := alternative(last(path), values.At[any](current, path...))
		if other != nil && !isSet(s.chart.Defaults, path) {
			all = append(all, setting{Path: path, Value: other})
		}
	}
	if len(all) <= maxUnscreened {
		return all, nil
	}
	return s.screen(ctx, all, screenSize)
}

// screen tries switches in groups of decreasing size, and omits each group that leaves every refusal as it is.
func (s *search) screen(ctx context.Context, switches []setting, size int) (remaining []setting, _ error) {
	if size < minScreenSize {
		return switches, nil
	}
	for together := range slices.Chunk(switches, size) {
		got, err := s.try(ctx, together)
		if err != nil {
			return nil, err
		}
		if sets.New(got.Findings...).HasAll(s.current.refusals()...) { // a failed render has none of them
			continue
		}
		suspects, err := s.screen(ctx, together, size/minScreenSize)
		if err != nil {
			return nil, err
		}
		remaining = append(remaining, suspects...)
	}
	return remaining, nil
}
