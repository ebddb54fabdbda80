package wrap

import (
	"fmt"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/guard"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
)

// Review lists what remains to be done about a wrapper.
type Review struct {
	// Settings are the values that avoid refusals.
	Settings []string `json:"settings,omitempty"`
	// Decisions need a person, although the plan may pass.
	Decisions []string `json:"decisions"`
	// Refusals block the plan.
	Refusals []string `json:"refusals"`
}

// Review examines the result of checking the wrapper's files, which are loaded.
func (w *Wrapper) Review(loaded *chart.Chart, checked *engine.Checked) Review {
	r := Review{Refusals: refusals(checked)}
	for _, s := range w.Settings {
		assignment := fmt.Sprintf("%s.%s=%v", w.Upstream.Name, values.JoinPath(s.Path), s.Value)
		if s.Reason != "" {
			r.Settings = append(r.Settings, assignment+" avoids "+s.Reason)
		}
		if len(s.dropped) > 0 {
			r.decide("%s removes %s: if the application needs that, bind a service instead", assignment, strings.Join(s.dropped, ", "))
		}
	}
	for _, o := range checked.Objects {
		r.reviewPod(o)
	}
	if checked.Objects != nil && !hasStorage(checked.Objects) {
		r.decide("no PVC is rendered, so files are lost at each restart: turn on the chart's persistence if the application keeps any")
	}
	for _, warning := range checked.Warnings {
		r.decide("%s", warning)
	}
	if paths := passwordDefaults(render.Defaults(loaded)); len(paths) > 0 {
		r.decide("anyone who has the chart knows %s: declare each as a secret or generated input", strings.Join(paths, ", "))
	}
	if w.primary != nil {
		r.decide("requests go to port %v of the pods behind Service/%s: if that is not the web interface, edit templates/service.yaml", w.primary.targetPort, w.primary.service)
	}
	r.decide("the application keeps its own login, if it has one: let it read the header Remote-User, or use OpenID Connect")
	r.decide("the application does not know its public URL: if it needs that, pass .Values.zaentrum.url in a ConfigMap")
	return r
}

func (r *Review) decide(format string, args ...any) {
	r.Decisions = append(r.Decisions, fmt.Sprintf(format, args...))
}

func refusals(checked *engine.Checked) []string {
	all := []string{}
	for _, e := range checked.ValuesErrors {
		all = append(all, e.String())
	}
	for _, f := range guard.Refused(checked.Findings) {
		text := f.Rule + ": " + f.String()
		if f.Rule == "allowed-kind" || f.Rule == "no-crds" {
			text += "; an addon can never contain it"
		}
		all = append(all, text)
	}
	return all
}

func (r *Review) reviewPod(o manifest.Object) {
	pod := podSpec(o)
	lacks := func(field string) func(any) bool {
		return func(owner any) bool { return at[any](owner, "securityContext", field) == nil }
	}
	containers := slices.Concat(at[[]any](pod, "initContainers"), at[[]any](pod, "containers"))
	if lacks("runAsUser")(pod) && slices.ContainsFunc(containers, lacks("runAsUser")) {
		r.decide("%s does not start if its image's user is root or a name: set runAsUser", o.ID())
	}
	mountsClaim := slices.ContainsFunc(at[[]any](pod, "volumes"), func(volume any) bool { return at[any](volume, "persistentVolumeClaim") != nil })
	if mountsClaim && lacks("fsGroup")(pod) {
		r.decide("%s may be unable to write to its PVC: set fsGroup", o.ID())
	}
}

var passwordPath = lazy.Regexp(`(?i)(password|token)(\.value)?$`)

// passwordDefaults returns the paths of the passwords that have a value, in the parts of a chart that are turned on.
func passwordDefaults(defaults map[string]any) (paths []string) {
	for _, path := range values.LeafPaths(defaults) {
		if passwordPath().MatchString(values.JoinPath(path)) && at[string](defaults, path...) != "" && !isDisabled(defaults, path) {
			paths = append(paths, values.JoinPath(path))
		}
	}
	return paths
}
