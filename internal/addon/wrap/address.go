package wrap

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/values"
)

var (
	publicURL  = lazy.Regexp(`(?i)^((main|server|app|config|env|web|site)\.)?(url|(editor|\w+_)?(base|external|public|root|site|app)_?url|site_root)$`)
	publicHost = lazy.Regexp(`(?i)^((main|server|app|config|env|web|site|domain)\.)?((default|public|external)?_?domain|(public|external)_?host(name)?)$`)
)

// settingName returns a value's path without the application's name, under which many charts nest its settings.
func (s *search) settingName(path []string) string {
	return strings.TrimPrefix(withinChart(path), s.key+".")
}

func (s *search) isPublicURL(path []string) bool { return publicURL().MatchString(s.settingName(path)) }

func (s *search) isPublicHost(path []string) bool {
	return publicHost().MatchString(s.settingName(path)) || withinChart(path) == s.key+".host"
}

// checkAddress reports where requests go, and how the application learns its public address.
func (s *search) checkAddress(ctx context.Context, final outcome, o Options) ([]Item, error) {
	items := s.describePrimary(final)
	if final.Route != nil && final.Route.URL != "" && strings.Contains(final.configuration(), final.Route.URL) {
		return append(items, done(topicAddress, "the wrapper passes the public URL")), nil
	}
	path, err := s.findAddress(ctx, slices.Concat(matching(s.activePaths(), s.isPublicURL), matching(s.activePaths(), s.isPublicHost)))
	if err != nil {
		return nil, err
	}
	if path == nil {
		return append(items, todo(topicAddress, "if the application needs its public URL, pass the address from the installation plan%s", s.variableHint())), nil
	}
	if !isEmpty(values.At[any](s.chart.Defaults, path...)) {
		return append(items, done(topicAddress, "the wrapper passes %s", values.JoinPath(path))), nil
	}
	return append(items, s.suggestAddress(ctx, path, o)), nil
}

// findAddress returns the first value that reaches a container, and not as part of a path, or nil.
func (s *search) findAddress(ctx context.Context, paths [][]string) ([]string, error) {
	for _, path := range paths {
		sample := probeHost
		if s.isPublicURL(path) {
			sample = "https://" + probeHost
		}
		got, err := s.probe(ctx, path, sample)
		if err != nil {
			return nil, err
		}
		isPath := got.hasProbeInPath() || strings.HasPrefix(values.At[string](s.defaults, path...), "/")
		if isPath || !strings.Contains(got.configuration(), probeHost) {
			continue
		}
		if _, hasDefault := values.Get(s.defaults, path); hasDefault {
			return path, nil
		}
		// If the chart passes on any key of a map, that proves nothing about one which a template merely mentions.
		invented, err := s.findEffective(ctx, [][]string{child(parent(path), "zaeProbe")}, sample)
		if err != nil {
			return nil, err
		}
		if invented == nil {
			return path, nil
		}
	}
	return nil, nil
}

func (o outcome) hasProbeInPath() bool {
	for _, w := range o.workloads() {
		for key, value := range values.All(w.pod()) {
			text, _ := value.(string)
			if strings.HasSuffix(strings.ToLower(key), "path") && strings.Contains(text, probeHost) {
				return true
			}
		}
	}
	return false
}

// suggestAddress offers a value that was chosen by its name.
func (s *search) suggestAddress(ctx context.Context, path []string, o Options) Item {
	var address, notes string
	if o.Address != nil {
		address = o.Address(ctx)
	}
	if address == "" {
		address = "https://" + o.Name + ".APPS_DOMAIN"
		notes = ", replacing APPS_DOMAIN with your addons' domain"
	}
	example := values.At[string](s.defaults, path...)
	if !s.isPublicURL(path) && !strings.Contains(example, "://") {
		var scheme string
		scheme, address, _ = strings.Cut(address, "://")
		if example == "" {
			notes += " (with " + scheme + ":// if the chart expects a URL)"
		}
	}
	dotted := values.JoinPath(path)
	item := todo(topicAddress, "%s is likely the public address, judging by its name", dotted)
	if comment := s.upstream.commentOn(path[1:]); comment != "" {
		item.Text += fmt.Sprintf(" (the chart's comment: %q)", comment)
	}
	item.Text += fmt.Sprintf(". If so, install with --set %s=%s%s", dotted, address, notes)
	return item
}

const maxComment = 160

// commentOn returns the comment beside a value in the chart's values.yaml, or else the paragraph above it.
func (u Upstream) commentOn(path []string) string {
	all, err := chart.Files(u.Archive)
	if err != nil {
		return "" // the comment is only an aid
	}
	_, root, err := filesOf(all).parseMapping(valuesFile)
	if err != nil {
		return ""
	}
	mapping := field(root, parent(path)...)
	i := keyIndex(mapping, last(path))
	if i < 0 {
		return ""
	}
	key := mapping.Content[i]
	above := strings.Split(key.HeadComment, "\n\n")
	var text strings.Builder
	for line := range strings.Lines(cmp.Or(mapping.Content[i+1].LineComment, key.LineComment, last(above))) {
		text.WriteString(strings.TrimLeft(line, "#- "))
	}
	return display.TruncateRunes(display.OneLine(text.String()), maxComment)
}

func (s *search) describePrimary(final outcome) []Item {
	primary, found := final.Objects.Find(final.primaryID())
	if !found {
		return nil // the plan is refused
	}
	target, found := final.endpointOf(s.application)
	if !found || target.service.ID() != primary.ID() {
		return []Item{todo(topicAddress, "%s selects no pod: correct %s, or delete it and pass --update", primary.ID(), primary.Source)}
	}
	application, _ := final.server(s.application)
	item := done(topicAddress, "requests go to port %v of %s", target.targetPort(), application.ID())
	if primary.Source != primaryFile {
		item.Text += ", as set in " + primary.Source
	}
	return []Item{final.unlessRefused(application, item)}
}
