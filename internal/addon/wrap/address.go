package wrap

import (
	"context"
	"strings"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/values"
)

var (
	publicURL  = lazy.Regexp(`(?i)^((main|server|app|config|env|web)\.)?(url|(editor|\w+_)?(base|external|public|root|site|app)_?url|site_root)$`)
	publicHost = lazy.Regexp(`(?i)^((main|server|app|config|env|web|domain)\.)?((default|public|external)?_?domain|(public|external)_?host(name)?)$`)
)

// checkAddress reports where requests go, and how the application learns its public address.
func (s *search) checkAddress(ctx context.Context, final outcome, addon string) ([]Item, error) {
	items := s.describePrimary(final)
	if final.Route != nil && final.Route.URL != "" && strings.Contains(final.configuration(), final.Route.URL) {
		return append(items, done(topicAddress, "the wrapper passes the public URL")), nil
	}
	// Many charts nest the application's settings under its name.
	nested := func(path []string) string { return strings.TrimPrefix(withinChart(path), s.key+".") }
	isURL := func(path []string) bool { return publicURL().MatchString(nested(path)) }
	isHost := func(path []string) bool {
		return publicHost().MatchString(nested(path)) || withinChart(path) == s.key+".host"
	}
	scheme := "https://"
	path, err := s.findEffective(ctx, matching(s.activePaths(), isURL), scheme+probeHost)
	if err != nil {
		return nil, err
	}
	if path == nil {
		scheme = ""
		path, err = s.findEffective(ctx, matching(s.activePaths(), isHost), probeHost)
		if err != nil {
			return nil, err
		}
	}
	switch {
	case path == nil:
		return append(items, todo(topicAddress, "if the application needs its public URL, pass the address from the installation plan%s", s.variableHint())), nil
	case isSet(s.chart.Defaults, path):
		return append(items, done(topicAddress, "set in %s", values.JoinPath(path))), nil
	}
	item := todo(topicAddress, "install with --set %s=%s%s.APPS_DOMAIN, replacing APPS_DOMAIN with your addons' domain", values.JoinPath(path), scheme, addon)
	if example := at[string](s.defaults, path...); scheme == "" && (example == "" || strings.Contains(example, "://")) {
		item.Text += " (with https:// if the chart expects a URL)"
	}
	return append(items, item), nil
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
	return []Item{item}
}
