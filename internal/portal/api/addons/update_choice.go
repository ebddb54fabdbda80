package addons

import (
	"cmp"
	"slices"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/chart/registry"
)

// candidatesPerEnd limits how many versions are planned. Of a longer list, the newest and the oldest are kept: the oldest
// are the most likely to be harmless, and installing one of them brings the next ones into reach.
const candidatesPerEnd = 10

// Candidate is a newer version of an addon's chart, with the result of its last plan.
type Candidate struct {
	Version string `json:"version"`
	// Generation is the generation of the addon that the version was planned for, or 0.
	Generation int64     `json:"generation,omitempty"`
	PlannedAt  time.Time `json:"plannedAt,omitzero"`
	// Digest identifies the planned archive, and FirstSeen is when it was first planned. The age of a version starts then,
	// because a publisher controls the dates in a registry.
	Digest    string    `json:"digest,omitempty"`
	FirstSeen time.Time `json:"firstSeen,omitzero"`
	// Review is why the version is not installed without review, or nil.
	Review *apitype.AutoUpdateResult `json:"review,omitempty"`
}

// Reverted reports whether the version was rolled back, by the server or by an admin. It is never planned again.
func (c Candidate) Reverted() bool {
	return c.Review != nil && (c.Review.Outcome == apitype.AutoUpdateRolledBack || c.Review.Reason == apitype.HeldReverted)
}

// Eligible reports whether the version is old enough and not held.
func (c Candidate) Eligible(policy apitype.AutoUpdatePolicy, now time.Time) bool {
	minAge := time.Duration(policy.MinAgeSeconds) * time.Second
	oldEnough := minAge == 0 || (!c.FirstSeen.IsZero() && now.Sub(c.FirstSeen) >= minAge)
	return c.Review == nil && oldEnough
}

// Candidates returns the versions in a range that the addon may be updated to, newest first. It omits the older patches
// of a version that was rolled back: they probably fail too, and each attempt can be an outage.
func Candidates(a *v1alpha1.ZaentrumAddon, published *registry.Catalog, versionRange string) (candidates []Candidate) {
	status := UpdateStatusOf(a)
	reverted := ""
	for _, version := range published.Upgrades(versionRange, currentVersion(a)) {
		if chart.SameMinor(version, reverted) {
			continue
		}
		c := status.Find(version)
		if !c.Reverted() && wasDeployed(a, status, version) {
			c.Review = &apitype.AutoUpdateResult{
				Version: version,
				Outcome: apitype.AutoUpdateHeld,
				Reason:  apitype.HeldReverted,
				Message: apitype.HoldReasons[apitype.HeldReverted],
			}
		}
		if c.Reverted() {
			reverted = version
		}
		candidates = append(candidates, c)
	}
	if len(candidates) > 2*candidatesPerEnd {
		return slices.Delete(candidates, candidatesPerEnd, len(candidates)-candidatesPerEnd)
	}
	return candidates
}

// wasDeployed reports whether the addon has run, or tried to run, a version.
func wasDeployed(a *v1alpha1.ZaentrumAddon, status UpdateStatus, version string) bool {
	return slices.ContainsFunc(status.Tried, func(tried string) bool { return chart.SameVersion(tried, version) }) ||
		slices.ContainsFunc(a.Status.History, func(r v1alpha1.Installation) bool { return chart.SameVersion(versionOf(r), version) })
}

// updateOf returns the addon's update as of the last check, or nil if there is none. It sends no requests.
func (s *Service) updateOf(a *v1alpha1.ZaentrumAddon) (*apitype.Update, *apitype.VersionChoice) {
	from, _, ok := deployedOrigin(a)
	if !ok {
		return nil, nil
	}

	published := cmp.Or(s.published.get(from).catalog, &registry.Catalog{})
	auto := AutoUpdateOf(a)
	policy := cmp.Or(auto, &apitype.AutoUpdate{}).AutoUpdatePolicy
	candidates := Candidates(a, published, policy.Range)
	update := &apitype.Update{State: apitype.UpdateAvailable}
	choice := &apitype.VersionChoice{Candidates: []string{}}
	for _, c := range candidates {
		if c.Eligible(policy, s.Now()) {
			choice.Candidates = append(choice.Candidates, c.Version)
		}
	}

	if len(candidates) > 0 {
		update.Version = candidates[0].Version
		if review := candidates[0].Review; review != nil {
			choice.Held = review.Version
			update.Message = review.Message
		}
	}

	all := published.Upgrades("", currentVersion(a))
	if len(all) > 0 && (update.Version == "" || chart.IsNewer(all[0], update.Version)) {
		choice.OutOfRange = all[0]
	}
	if auto != nil {
		update.Version, update.State, update.Message = s.describeAutoUpdate(auto, candidates, choice.OutOfRange)
	}
	if update.Version == "" {
		return nil, nil
	}

	update.Latest = update.Version
	if chart.IsNewer(choice.OutOfRange, update.Version) {
		update.Latest = choice.OutOfRange
	}
	return update, choice
}

// describeAutoUpdate returns what automatic updates do next.
func (s *Service) describeAutoUpdate(auto *apitype.AutoUpdate, candidates []Candidate, outOfRange string) (version string, _ apitype.UpdateState, message string) {
	review := auto.Review
	if len(candidates) > 0 {
		version = candidates[0].Version
		review = candidates[0].Review
	}
	switch last := auto.Last; {
	case last != nil && last.Outcome == apitype.AutoUpdateStarted:
		return last.Version, apitype.UpdateInstalling, ""
	case review != nil:
		message = review.Message
		if i := slices.IndexFunc(candidates, func(c Candidate) bool { return c.Review == nil }); i >= 0 {
			message += "; the next candidate is " + candidates[i].Version
		}
		return review.Version, apitype.UpdateNeedsReview, message
	case auto.Skipped != "":
		return cmp.Or(version, outOfRange), apitype.UpdateAvailable, auto.Skipped
	case version == "":
		return outOfRange, apitype.UpdateAvailable, "outside the automatic range " + auto.Range
	case s.UpdateInterval == 0:
		return version, apitype.UpdateAvailable, noteUpdatesOff
	case !candidates[0].Eligible(auto.AutoUpdatePolicy, s.Now()):
		return version, apitype.UpdateScheduled, "after the minimum age of " + auto.MinAge()
	case auto.Window != "":
		return version, apitype.UpdateScheduled, "in the window " + auto.Window
	}
	return version, apitype.UpdateScheduled, ""
}
