package wrap

import (
	"encoding/base64"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/values"
)

var (
	secretName = lazy.Regexp(`(?i)(password|passwd|passphrase|[._]pass|token|secret|salt|(secret|secret[._-]?access|encryption|signing|session|master|private|api|app|jwt)[._-]?key([_-]?base)?)(\.value)?$`)
	// secretReference matches the values that name a Secret or one of its fields.
	secretReference = lazy.Regexp(`(?i)existing|(pull|tls|from|vars)_?secret`)
	applicationKey  = lazy.Regexp(`(?i)^(env\.|config\.)?\w*(secret|encryption|app)_?key$`)
)

func isSecret(path []string) bool {
	return secretName().MatchString(withinChart(path)) && !secretReference().MatchString(withinChart(path))
}

// checkKeys reports where the application's keys and passwords come from, except those that a service will set.
func (s *search) checkKeys(final outcome, bound []string) []Item {
	items, generated := s.checkGenerated(final.Random.Kept, bound)
	var prompted, public, empty []string
	declared := map[string]bool{}
	for _, in := range final.Chart.Inputs {
		declared[in.Path] = in.Secret || in.Generate != ""
		if in.Generate != "" {
			generated = append(generated, in.Path)
		} else if in.Secret && in.Required && !slices.Contains(bound, in.Path) {
			prompted = append(prompted, in.Path)
		}
	}

	for _, field := range final.Random.Unkept {
		items = append(items, todo(topicKeys, "%s", field))
	}

	configuration := final.configuration()
	for _, path := range s.activePaths() {
		dotted := values.JoinPath(path)
		if !isSecret(path) || declared[dotted] || slices.Contains(bound, dotted) {
			continue
		}
		value := values.At[string](s.defaults, path...)
		if value != "" && (strings.Contains(configuration, value) || isSet(s.chart.Defaults, path)) {
			public = append(public, dotted)
		} else if value == "" && len(generated) == 0 && applicationKey().MatchString(withinChart(path)) {
			empty = append(empty, dotted)
		}
	}

	if len(generated) > 0 {
		items = append(items, done(topicKeys, "zae generates and keeps %s", joinSorted(generated)))
	}
	if len(prompted) > 0 {
		items = append(items, done(topicKeys, "zae addon add asks for %s", joinSorted(prompted)))
	}
	if len(public) > 0 {
		items = append(items, todo(topicKeys, "anyone who has the chart can read these secrets, so install with --set-secret %s", strings.Join(public, " --set-secret ")))
	}
	if len(empty) > 0 {
		items = append(items, todo(topicKeys, "the application may replace an empty key at each start, so install with --set-secret %s", strings.Join(empty, " --set-secret ")))
	}

	if len(items) > 0 {
		return items
	}

	const advice = "no secret key was found in the chart. A restart replaces any key that the image creates outside a PVC. " +
		"If it creates one, or has a default key, pass your own%s"
	return []Item{todo(topicKeys, advice, s.variableHint())}
}

// configuration returns all text that the chart passes to its containers.
func (o outcome) configuration() string {
	var texts []string
	for _, object := range o.Objects {
		texts = append(texts, values.Strings(object.Tree["stringData"])...)
		for _, text := range values.Strings(object.Tree["data"]) {
			if decoded, err := base64.StdEncoding.DecodeString(text); err == nil && object.ID().Kind == "Secret" {
				text = string(decoded)
			}
			texts = append(texts, text)
		}
	}
	for _, w := range o.workloads() {
		for key, value := range values.All(w.pod()) {
			if slices.Contains([]string{"value", "args", "command"}, key) {
				texts = append(texts, values.Strings(value)...)
			}
		}
	}
	return strings.Join(texts, "\n")
}
