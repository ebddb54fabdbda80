package static

import (
	"maps"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/lint/source"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
)

// UnknownValue is a key in values.yaml that seems to be meant for a subchart, but has no effect.
type UnknownValue struct {
	Path []string
	// Suggestion is what was probably meant, or empty.
	Suggestion string
}

// String describes the mistake.
func (u UnknownValue) String() string {
	text := values.JoinPath(u.Path) + " is not a value of the chart, and has no effect"
	if u.Suggestion != "" {
		text += "; did you mean " + u.Suggestion + "?"
	}
	return text
}

// UnknownValues returns the keys under a subchart's name that it does not know, and those that belong under it.
func UnknownValues(c *chart.Chart) (unknown []UnknownValue) {
	if len(c.Subcharts) == 0 {
		return nil
	}
	f := newValueFinder(c)
	for _, key := range slices.Sorted(maps.Keys(c.Defaults)) {
		if slices.Contains(c.Subcharts, key) {
			unknown = append(unknown, f.unknownBelow([]string{key}, c.Defaults[key], f.defaults[key])...)
			continue
		}
		readByHelm := key == "global" || key == "exports"
		if readByHelm || f.ownUsage.Reads([]string{key}) || f.isSwitch([]string{key}) {
			continue
		}
		for _, subchart := range c.Subcharts {
			if meant := f.meantFor(subchart, key, c.Defaults[key]); meant != "" {
				unknown = append(unknown, UnknownValue{[]string{key}, meant})
				break
			}
		}
	}
	return unknown
}

// valueFinder knows which values a chart and its subcharts may read.
type valueFinder struct {
	chartName string
	defaults  map[string]any // of the subcharts alone
	usage     *Usage
	ownUsage  *Usage // of the root chart, and the helpers that it calls
	switches  [][]string
	words     map[string]bool // the field names and quoted words in all templates and values
}

var fieldName = lazy.Regexp(`[."]([\w-]+)`)

func newValueFinder(c *chart.Chart) *valueFinder {
	sources := render.Sources(c)
	f := &valueFinder{
		defaults:  render.SubchartDefaults(c),
		usage:     Analyze(sources),
		switches:  render.Switches(c),
		chartName: c.Name,
		words:     map[string]bool{},
	}
	own := slices.Clone(sources)
	for i := range own {
		own[i].Partial = own[i].Partial || len(own[i].Values) > 0
	}
	f.ownUsage = Analyze(own)
	templatedValues := render.Source{Text: strings.Join(values.Strings(c.Defaults), "\n")}
	for _, s := range append(sources, templatedValues) {
		for _, match := range fieldName().FindAllStringSubmatch(s.Text, -1) {
			f.words[match[1]] = true
		}
	}
	return f
}

// meantFor returns how to write an unused top-level key so that it reaches a subchart, or "" if it is not meant for that.
func (f *valueFinder) meantFor(subchart, key string, value any) string {
	isKnown := func(name string) bool {
		_, found := values.Get(f.defaults, []string{subchart, name})
		return found
	}
	below, _ := value.(map[string]any)
	switch {
	case isKnown(key):
		return subchart + "." + key
	case strings.HasPrefix(key, subchart+"."):
		return "nested keys instead of dots"
	case key == f.chartName && slices.ContainsFunc(slices.Collect(maps.Keys(below)), isKnown):
		return subchart
	}
	return ""
}

func (f *valueFinder) isSwitch(path []string) bool {
	return slices.ContainsFunc(f.switches, func(other []string) bool { return values.HasPrefix(other, path) })
}

func (f *valueFinder) unknownBelow(parent []string, set, defaults any) (unknown []UnknownValue) {
	own, _ := set.(map[string]any)
	known, _ := defaults.(map[string]any)
	for _, key := range slices.Sorted(maps.Keys(own)) {
		path := append(slices.Clip(parent), key)
		if below, found := known[key]; found {
			unknown = append(unknown, f.unknownBelow(path, own[key], below)...)
			continue
		}
		if f.words[key] || f.isSwitch(path) || slices.Contains(path, "global") {
			continue
		}
		// Many charts pass all their values to tpl, and so may read any key. A near miss of a key that the templates
		// name is still a mistake, unlike another entry in a map of variables.
		nearest := display.Nearest(key, slices.Sorted(maps.Keys(known)))
		if f.words[nearest] && key != strings.ToUpper(key) {
			unknown = append(unknown, UnknownValue{path, values.JoinPath(parent) + "." + nearest})
		} else if !f.usage.Reads(path) {
			unknown = append(unknown, UnknownValue{Path: path})
		}
	}
	return unknown
}

// checkSubchartValues reports the unknown values, and returns their dotted paths.
func (s *Checker) checkSubchartValues() map[string]bool {
	reported := map[string]bool{}
	for _, u := range UnknownValues(s.Chart) {
		dotted := values.JoinPath(u.Path)
		reported[strings.Join(u.Path, ".")] = true
		s.Add(report.Finding{Rule: "unknown-key", File: source.ValuesFile, Path: dotted, Message: u.String()}, s.yaml.Position(u.Path))
	}
	return reported
}
