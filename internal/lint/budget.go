package lint

import (
	"fmt"
	"strings"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/render"
)

const (
	maxOverruns      = 2  // aborted renders before giving up, since each takes seconds
	extraRenders     = 2  // for the alternate platform and for another version
	maxReserve       = 50 // renders reserved for checkBaseline
	maxLocateRenders = 8  // renders that locate findings

	minRenders        = 12        // default limit for the largest charts
	exhaustiveRenders = 5000      // limit with Options.Exhaustive
	budgetBytes       = 5 << 20   // default limit on chart size multiplied by the number of renders
	keyBytes          = 512 << 10 // template size that takes as long to render as one private key to generate
)

// budget limits the renders of one chart, and records what that leaves out. The defaults and the author's files in ci/
// count against the limit, but are rendered even beyond it.
type budget struct {
	limit      int
	keyCost    int // of one private key, in renders; 0 unless the default limit applies
	exhaustive bool

	renders  int
	keys     int // private keys that the renders generated
	overruns int // renders aborted at a resource limit
	pending  int // renders reserved for the planned scenarios
	expected int // renders in total, for progress

	skippedValues int // values and pairs that no scenario covers
	skippedFiles  int // value sets in ci/
}

// newBudget chooses the limit from a chart's size. Unlike a timer, that gives the same findings on every machine.
func newBudget(o Options, size int) budget {
	b := budget{exhaustive: o.Exhaustive}
	switch {
	case o.MaxRenders > 0:
		b.limit = o.MaxRenders
	case o.Exhaustive:
		b.limit = exhaustiveRenders
	default:
		b.limit = min(max(budgetBytes/size, minRenders), DefaultMaxRenders)
		b.keyCost = 1 + b.limit*keyBytes/budgetBytes
	}
	return b
}

// renderSize is roughly proportional to the time of one render.
func renderSize(c *chart.Chart, defaults map[string]any) int {
	size := 1 + len(fmt.Sprint(defaults)) + len(c.Schema)/2
	for _, s := range render.Sources(c) {
		size += len(s.Text)
	}
	return size
}

// scenarioRoom returns the number of scenarios that fit beside the author's files and checkBaseline.
func (b *budget) scenarioRoom(files int) int {
	reserve := min(max(extraRenders, b.limit/3), maxReserve)
	return max(b.limit-reserve-files, 1)
}

// plan reserves a render for each scenario after the defaults. omitted counts the values and pairs that none covers.
func (b *budget) plan(scenarios, omitted int) {
	b.pending = scenarios
	b.skippedValues = omitted
	b.expected = min(1+scenarios+extraRenders, b.limit)
}

// admit takes the reservation of a planned scenario, and reports whether to render it.
func (b *budget) admit(required bool) bool {
	b.pending--
	return !b.aborted() && (required || b.renders < b.affordable())
}

func (b *budget) skipValues(n int) { b.skippedValues += n }

func (b *budget) skipFile() { b.skippedFiles++ }

// charge counts a render.
func (b *budget) charge(keys int, overrun bool) {
	b.renders++
	b.keys += keys
	if overrun {
		b.overruns++
	}
}

func (b *budget) progress() (done, all int) { return b.renders, max(b.expected, b.renders) }

// affordable returns the limit less the cost of the keys.
func (b *budget) affordable() int { return b.limit - b.keys*b.keyCost }

// remaining returns the renders that are neither spent nor reserved.
func (b *budget) remaining() int { return b.affordable() - b.renders - b.pending }

// allows reports whether n renders fit beside the planned ones.
func (b *budget) allows(n int) bool { return !b.aborted() && b.remaining() >= n }

func (b *budget) aborted() bool { return b.overruns >= maxOverruns }

// allowsRepair reports whether the defaults may be rendered again.
func (b *budget) allowsRepair() bool { return b.limit > 1 }

// allowsExtras reports whether the baseline is also rendered for another platform and version.
func (b *budget) allowsExtras() bool { return b.limit > extraRenders }

// locateRenders returns the renders for locating findings. They are not counted.
func (b *budget) locateRenders() int {
	if b.keyCost == 0 {
		return maxLocateRenders
	}
	return min(max(b.affordable()/3, 1), maxLocateRenders)
}

// complete reports whether every scenario was rendered.
func (b *budget) complete() bool { return b.skippedValues+b.skippedFiles+b.overruns == 0 }

// summary describes what was left out, or returns "". unprobed is set if some inputs were not probed.
func (b *budget) summary(unprobed bool) string {
	var omitted []string
	if unprobed && !b.allows(rendersPerProbe) {
		omitted = append(omitted, "edge-case strings and numbers")
	}
	if b.skippedFiles > 0 {
		omitted = append(omitted, fmt.Sprintf("%d of the value sets in ci/", b.skippedFiles))
	}
	if b.skippedValues > 0 {
		omitted = append(omitted, fmt.Sprintf("%d values and value pairs", b.skippedValues))
	}
	if len(omitted) == 0 {
		return ""
	}
	text := strings.Join(omitted, ", ") + " not checked"
	if !b.exhaustive && !b.aborted() {
		text += " (use --exhaustive)"
	}
	return text
}
