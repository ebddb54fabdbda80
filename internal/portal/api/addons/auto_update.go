package addons

import (
	"encoding/json"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/portal/audit"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/httpx"
)

// UpdateUser is the author of automatic updates in the history and the audit log.
const UpdateUser = "system:auto-update"

const (
	noteUpdatesOff = "automatic updates are turned off on this server"
	maxWindow      = 128
)

// UpdateStatus is the content of v1alpha1.AnnotationAutoUpdateStatus.
type UpdateStatus struct {
	Last *apitype.AutoUpdateResult `json:"last,omitempty"`
	// Generation is the generation that a started update wrote.
	Generation int64 `json:"generation,omitempty"`
	// Unpin is true if the spec has a digest only so that the operator applies the archive that was planned.
	Unpin bool `json:"unpin,omitempty"`
	// Tried lists the versions that were started, newest last. None of them is started again.
	Tried []string `json:"tried,omitempty"`
	// Planned lists the newer versions that were planned and are not installed.
	Planned []Candidate `json:"planned,omitempty"`
}

// UpdateStatusOf decodes the status of the addon's automatic updates. An invalid status is treated as empty.
func UpdateStatusOf(a *v1alpha1.ZaentrumAddon) (status UpdateStatus) {
	text := a.Annotations[v1alpha1.AnnotationAutoUpdateStatus]
	if text == "" {
		return UpdateStatus{}
	}
	if err := json.Unmarshal([]byte(text), &status); err != nil {
		return UpdateStatus{}
	}
	// Earlier releases record a review only as the last outcome, with the generation that it was planned for.
	if last := status.Last; needsReview(last) && status.Find(last.Version).Review == nil {
		status.Planned = append(status.Planned, Candidate{Version: last.Version, Generation: status.Generation, PlannedAt: last.Time.Time, Review: last})
	}
	return status
}

// Store writes the status to the addon's annotation. A last outcome that no longer needs review is dropped.
func (s UpdateStatus) Store(r *cluster.Resource) {
	if needsReview(s.Last) && s.Find(s.Last.Version).Review == nil {
		s.Last = nil
	}
	encoded, _ := json.Marshal(s) // cannot fail
	r.SetAnnotation(v1alpha1.AnnotationAutoUpdateStatus, string(encoded))
}

// Started reports whether an update has been started and has no outcome yet.
func (s UpdateStatus) Started() bool {
	return s.Last != nil && s.Last.Outcome == apitype.AutoUpdateStarted
}

// Find returns what is recorded about a version. Only Version is set if it was not planned.
func (s UpdateStatus) Find(version string) Candidate {
	if i := slices.IndexFunc(s.Planned, func(c Candidate) bool { return c.Version == version }); i >= 0 {
		return s.Planned[i]
	}
	return Candidate{Version: version}
}

func needsReview(last *apitype.AutoUpdateResult) bool {
	return last != nil && (last.Outcome == apitype.AutoUpdateHeld || last.Outcome == apitype.AutoUpdateRolledBack)
}

// AutoUpdateOf returns the policy and status of the addon's automatic updates, or nil if they are off.
func AutoUpdateOf(a *v1alpha1.ZaentrumAddon) *apitype.AutoUpdate {
	text := a.Annotations[v1alpha1.AnnotationAutoUpdate]
	if text == "" {
		return nil
	}

	policy, err := parsePolicy(text)
	if err != nil {
		return &apitype.AutoUpdate{Skipped: "the annotation " + v1alpha1.AnnotationAutoUpdate + " is invalid"}
	}

	status := UpdateStatusOf(a)
	auto := &apitype.AutoUpdate{AutoUpdatePolicy: policy, Last: status.Last}

	// An admin may have installed a held version since.
	current := currentVersion(a)
	if needsReview(auto.Last) && !chart.IsNewer(auto.Last.Version, current) {
		auto.Last = nil
	}

	for _, c := range status.Planned {
		if c.Review != nil && chart.IsNewer(c.Version, current) {
			auto.Review = c.Review
			current = c.Version
		}
	}

	if auto.Review == nil && leftUnhealthy(a, status.Last) {
		auto.Review = status.Last
	}
	if !status.Started() {
		auto.Skipped = AutoUpdateObstacle(a)
	}
	return auto
}

// leftUnhealthy reports whether an update was not rolled back, and its version has not become healthy since.
func leftUnhealthy(a *v1alpha1.ZaentrumAddon, last *apitype.AutoUpdateResult) bool {
	if last == nil || (last.Outcome != apitype.AutoUpdateFailed && last.Outcome != apitype.AutoUpdateInterrupted) {
		return false
	}
	wasHealthy := func(r v1alpha1.Installation) bool { return r.Ready && chart.SameVersion(versionOf(r), last.Version) }
	return chart.SameVersion(currentVersion(a), last.Version) && !slices.ContainsFunc(a.Status.History, wasHealthy)
}

// releaseUpdatePin removes the digest of a started update from next if that spec interrupts the update. The digest would
// otherwise look like an admin's.
func releaseUpdatePin(a *v1alpha1.ZaentrumAddon, next *v1alpha1.ZaentrumAddonSpec) {
	status := UpdateStatusOf(a)
	interrupts := next.Suspend || !sameInputs(a.Spec, *next)
	pinnedByUpdate := status.Started() && status.Unpin && status.Generation == a.Generation
	if pinnedByUpdate && interrupts && next.Chart == a.Spec.Chart {
		next.Chart.Digest = ""
	}
}

// AutoUpdateObstacle explains why automatic updates skip the addon, or returns "". An unhealthy addon is skipped because
// there would be nothing to roll back to.
func AutoUpdateObstacle(a *v1alpha1.ZaentrumAddon) string {
	_, deployed, listable := deployedOrigin(a)
	healthy := a.Status.ObservedGeneration >= a.Generation && a.Status.Healthy()
	switch obstacle := upgradeObstacle(a); {
	case a.Status.LastAppliedChart == nil:
		return "the addon is not installed"
	case obstacle != "":
		return obstacle
	case !listable:
		return noteOneVersion
	case !chart.IsNewer(deployed, "0.0.0-0"):
		return "the deployed version is not a semantic version"
	case a.Undecodable() || !healthy || len(a.Status.History) == 0:
		return "the addon is not Ready"
	}
	return ""
}

func parsePolicy(text string) (apitype.AutoUpdatePolicy, error) {
	var policy apitype.AutoUpdatePolicy
	if err := httpx.DecodeStrict([]byte(text), &policy); err != nil {
		return policy, err
	}
	return policy, checkPolicy(policy)
}

func checkPolicy(p apitype.AutoUpdatePolicy) error {
	switch {
	case p.Range == "":
		return httpx.Invalid("range is required").WithHint("use a range such as ^1.2, ~1.2.3 or *")
	case p.TimeoutSeconds < 0 || p.TimeoutSeconds > apitype.MaxAtomicSeconds:
		return httpx.Invalid("timeoutSeconds must be between 1 and %d", apitype.MaxAtomicSeconds)
	case p.MinAgeSeconds < 0 || p.MinAgeSeconds > apitype.MaxMinAgeSeconds:
		return httpx.Invalid("minAgeSeconds must be between 0 and %d", apitype.MaxMinAgeSeconds)
	case len(p.Window) > maxWindow:
		return httpx.Invalid("invalid window: it is longer than %d characters", maxWindow)
	}
	if err := chart.CheckRange(p.Range); err != nil {
		return err
	}
	_, err := parseWindow(p.Window)
	return err
}

// SetAutoUpdate serves PUT /api/portal/addon-charts/{name}/auto-update.
func (s *Service) SetAutoUpdate(c *httpx.Call, in apitype.AutoUpdatePolicy) (apitype.WriteAnswer, error) {
	in.Range = strings.Join(strings.Fields(in.Range), " ")
	in.Window = strings.Join(strings.Fields(in.Window), " ")
	if err := checkPolicy(in); err != nil {
		return apitype.WriteAnswer{}, err
	}
	if s.UpdateInterval == 0 {
		return apitype.WriteAnswer{}, httpx.Invalid(noteUpdatesOff).
			WithHint("an admin can turn them on with the value catalog.updateInterval")
	}

	note := "range " + in.Range
	if in.Window != "" {
		note += "; window " + in.Window
	}
	if in.MinAgeSeconds > 0 {
		note += "; minimum age " + in.MinAge()
	}
	audit.From(c.WriteCtx).SetNote(note)

	policy, _ := json.Marshal(in) // cannot fail
	return s.write(c.WriteCtx, mutation{
		name: c.Name,
		validate: func(a *v1alpha1.ZaentrumAddon) error {
			if chart.IsLocal(a.Spec.Chart.Ref) {
				return httpx.Invalid("addon %s was installed from a local chart, which has no other versions", a.Name)
			}
			if from := originOf(a); from.Repo == "" && !isOCI(from.Chart) {
				return httpx.Invalid("cannot update addon %s automatically: %s", a.Name, noteOneVersion).
					WithHint("install it from a repository, with --repo")
			}
			return nil
		},
		annotate: func(r *cluster.Resource) {
			r.SetAnnotation(v1alpha1.AnnotationAutoUpdate, string(policy))
			if status := UpdateStatusOf(&r.Addon); len(status.Planned) > 0 {
				for i := range status.Planned {
					status.Planned[i].Generation = 0 // plan it again
				}
				status.Store(r)
			}
		},
	})
}

// DisableAutoUpdate serves DELETE /api/portal/addon-charts/{name}/auto-update. The status stays, so that a started update
// is finished and a failed version is not tried again.
func (s *Service) DisableAutoUpdate(c *httpx.Call, _ httpx.Empty) (apitype.WriteAnswer, error) {
	return s.write(c.WriteCtx, mutation{
		name:     c.Name,
		annotate: func(r *cluster.Resource) { r.SetAnnotation(v1alpha1.AnnotationAutoUpdate, "") },
	})
}
