package backup

import (
	"fmt"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/base/effect"
	"zaentrum.io/zae/internal/base/imageref"
)

// Release identifies the code that a spec runs. It is empty if the chart cannot be loaded, and has only ChartName if it
// cannot be rendered.
type Release struct {
	ChartName  string   `json:"chartName,omitempty"`
	AppVersion string   `json:"appVersion,omitempty"`
	AppImage   string   `json:"appImage,omitempty"`
	Images     []string `json:"images,omitempty"`
}

// ReleaseOf returns the release of a plan, which may be nil.
func ReleaseOf(p *v1alpha1.Plan) Release {
	if p == nil {
		return Release{}
	}
	release := Release{ChartName: p.Chart.Name}
	for _, w := range p.Workloads {
		release.Images = distinct(append(release.Images, w.Images...))
	}
	if len(release.Images) > 0 {
		release.AppImage = p.AppImage
		release.AppVersion = plan.AppVersion(p.AppImage, p.Chart.AppVersion)
	}
	return release
}

// planRelease refuses data that a newer release has written, because a migration only goes forward. savedVersion is the
// backup's chart version.
func planRelease(p *v1alpha1.RestorePlan, savedVersion string, saved, deployed Release) {
	const newer = "a backup of %s %s or older, because this one is of %s; upgrade the addon first"
	switch {
	case saved.ChartName != "" && saved.ChartName != deployed.ChartName:
		p.Needs = append(p.Needs, fmt.Sprintf("a backup of the chart %s, because this one is of %s", deployed.ChartName, saved.ChartName))
	case plan.ChartDowngrade(savedVersion, p.DeployedVersion) != "":
		p.Needs = append(p.Needs, fmt.Sprintf(newer, "chart version", p.DeployedVersion, savedVersion))
	case imageref.Older(deployed.AppVersion, saved.AppVersion):
		p.Needs = append(p.Needs, fmt.Sprintf(newer, "application version", deployed.AppVersion, saved.AppVersion))
	case len(saved.Images) == 0 && len(deployed.Images) > 0:
		addAlert(p, effect.AlertOtherImage, "the backup's chart cannot be rendered, so its application may be newer than the deployed one")
	default:
		others := without(saved.Images, deployed.Images)
		if imageref.Older(saved.AppVersion, deployed.AppVersion) { // the Jobs upgrade that application's data
			others = without(others, []string{saved.AppImage})
		}
		addAlerts(p, effect.AlertOtherImage, "the backup was taken with the image %s, which the addon does not run", others)
	}
}
