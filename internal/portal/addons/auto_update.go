package addons

import (
	"cmp"
	"encoding/json"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/portal/audit"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/httpx"
)

const (
	noteUpdatesOff = "automatic updates are turned off on this server"
	maxWindow      = 128
)

// updateStatus is the content of v1alpha1.AnnotationAutoUpdateStatus.
type updateStatus struct {
	Last *apitype.AutoUpdateResult `json:"last,omitempty"`
	// Generation is the generation that a held version was planned for, or that a started update wrote.
	Generation int64 `json:"generation,omitempty"`
	// Unpin is true if the spec has a digest only so that the operator applies the archive that was planned.
	Unpin bool `json:"unpin,omitempty"`
	// Tried lists the versions that were started, newest last. None of them is started again.
	Tried []string `json:"tried,omitempty"`
}

func updateStatusOf(a *v1alpha1.ZaentrumAddon) (status updateStatus) {
	if text := a.Annotations[v1alpha1.AnnotationAutoUpdateStatus]; text == "" || json.Unmarshal([]byte(text), &status) != nil {
		return updateStatus{}
	}
	return status
}

func (s updateStatus) store(r *cluster.Resource) {
	encoded, _ := json.Marshal(s) // cannot fail
	r.SetAnnotation(v1alpha1.AnnotationAutoUpdateStatus, string(encoded))
}

func (s updateStatus) is(outcome apitype.AutoUpdateOutcome) bool {
	return s.Last != nil && s.Last.Outcome == outcome
}

func needsReview(last *apitype.AutoUpdateResult) bool {
	return last != nil && (last.Outcome == apitype.AutoUpdateHeld || last.Outcome == apitype.AutoUpdateRolledBack)
}

// autoUpdateOf returns the policy and status of the addon's automatic updates, or nil if they are off.
func autoUpdateOf(a *v1alpha1.ZaentrumAddon) *apitype.AutoUpdate {
	text := a.Annotations[v1alpha1.AnnotationAutoUpdate]
	if text == "" {
		return nil
	}
	auto := &apitype.AutoUpdate{Last: updateStatusOf(a).Last}
	if httpx.DecodeStrict([]byte(text), &auto.AutoUpdatePolicy) != nil || checkPolicy(auto.AutoUpdatePolicy) != nil {
		return &apitype.AutoUpdate{Skipped: "the annotation " + v1alpha1.AnnotationAutoUpdate + " is invalid"}
	}
	// An admin may have installed the version since. Right after a rollback, the status still has the failed version.
	_, deployed, _ := deployedOrigin(a)
	if needsReview(auto.Last) && !chart.IsNewer(auto.Last.Version, deployed) && !isRollingBack(a) {
		auto.Last = nil
	}
	if auto.Last == nil || auto.Last.Outcome != apitype.AutoUpdateStarted {
		auto.Skipped = autoUpdateObstacle(a)
	}
	return auto
}

func isRollingBack(a *v1alpha1.ZaentrumAddon) bool {
	request := a.AtomicRequest()
	return request.IsRollback() && request.User == updateUser
}

// autoUpdateObstacle explains why automatic updates skip the addon, or returns "". An unhealthy addon is skipped because
// there would be nothing to roll back to.
func autoUpdateObstacle(a *v1alpha1.ZaentrumAddon) string {
	_, deployed, listable := deployedOrigin(a)
	switch obstacle := upgradeObstacle(a); {
	case a.Status.LastAppliedChart == nil:
		return "the addon is not installed"
	case obstacle != "":
		return obstacle
	case a.DeletionTimestamp != nil:
		return "the addon is being deleted"
	case !listable:
		return noteOneVersion
	case !chart.IsNewer(deployed, "0.0.0-0"):
		return "the deployed version is not a semantic version"
	case a.Undecodable() || progressOf(a, "") != healthy || len(a.Status.History) == 0:
		return "the addon is not Ready"
	}
	return ""
}

func checkPolicy(p apitype.AutoUpdatePolicy) error {
	switch {
	case p.Range == "":
		return httpx.Invalid("range is required").WithHint("use a range such as ^1.2, ~1.2.3 or *")
	case p.TimeoutSeconds < 0 || p.TimeoutSeconds > apitype.MaxAtomicSeconds:
		return httpx.Invalid("timeoutSeconds must be between 1 and %d", apitype.MaxAtomicSeconds)
	case len(p.Window) > maxWindow:
		return httpx.Invalid("invalid window: it is longer than %d characters", maxWindow)
	}
	_, err := parseWindow(p.Window)
	return cmp.Or(chart.CheckRange(p.Range), err)
}

// SetAutoUpdate serves PUT /api/portal/addon-charts/{name}/auto-update.
func (s *Service) SetAutoUpdate(c *httpx.Call, in apitype.AutoUpdatePolicy) (apitype.WriteAnswer, error) {
	in.Range, in.Window = strings.Join(strings.Fields(in.Range), " "), strings.Join(strings.Fields(in.Window), " ")
	if err := checkPolicy(in); err != nil {
		return apitype.WriteAnswer{}, err
	}
	if s.UpdateInterval == 0 {
		return apitype.WriteAnswer{}, httpx.Invalid(noteUpdatesOff).WithHint("an admin can turn them on with the value catalog.updateInterval")
	}
	audit.From(c.WriteCtx).SetNote(strings.TrimSuffix("range "+in.Range+"; window "+in.Window, "; window "))
	policy, _ := json.Marshal(in) // cannot fail
	return s.write(c, mutation{
		name: c.Name,
		validate: func(a *v1alpha1.ZaentrumAddon) error {
			if from := originOf(a); from.Repo == "" && !isOCI(from.Chart) {
				return httpx.Invalid("cannot update addon %s automatically: %s", a.Name, noteOneVersion).WithHint("install it from a repository, with --repo")
			}
			return nil
		},
		annotate: func(r *cluster.Resource) {
			r.SetAnnotation(v1alpha1.AnnotationAutoUpdate, string(policy))
			if status := updateStatusOf(&r.Addon); status.is(apitype.AutoUpdateHeld) {
				status.Generation = 0 // plan it again
				status.store(r)
			}
		},
	})
}

// DisableAutoUpdate serves DELETE /api/portal/addon-charts/{name}/auto-update. The status stays, so that a started update
// is finished and a failed version is not tried again.
func (s *Service) DisableAutoUpdate(c *httpx.Call, _ httpx.Empty) (apitype.WriteAnswer, error) {
	return s.write(c, mutation{
		name:     c.Name,
		annotate: func(r *cluster.Resource) { r.SetAnnotation(v1alpha1.AnnotationAutoUpdate, "") },
	})
}
