package plan

import (
	"cmp"
	"encoding/json"
	"fmt"
	"path"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/imageref"
	"zaentrum.io/zae/internal/values"
)

// ImageInputs returns the paths of the inputs with which a chart may let an admin choose the application's image.
func ImageInputs(annotations map[string]string) (repository, tag string) {
	group := cmp.Or(annotations[v1alpha1.ChartAnnotationImageInputs], "image")
	return group + ".repository", group + ".tag"
}

// chartDefault returns the default of a string input, and whether the chart has that input.
func chartDefault(p *v1alpha1.Plan, path string) (value string, declared bool) {
	i := slices.IndexFunc(p.Inputs, func(in v1alpha1.PlanInput) bool { return in.Path == path })
	if i >= 0 {
		_ = json.Unmarshal([]byte(p.Inputs[i].ChartValue), &value) // it may have none
	}
	return value, i >= 0
}

// AppImage returns the rendered image that the image inputs select, or "". repository is the user's choice, if any.
func AppImage(p *v1alpha1.Plan, repository string) string {
	repositoryInput, tagInput := ImageInputs(p.Chart.Annotations)
	if _, declared := chartDefault(p, tagInput); !declared {
		return ""
	}
	standard, _ := chartDefault(p, repositoryInput)
	repository, _, _ = imageref.Parse(cmp.Or(repository, standard))
	if repository == "" {
		return ""
	}
	for _, w := range p.Workloads {
		for _, image := range w.Images {
			// Many charts take the registry from a separate value.
			rendered, _, _ := imageref.Parse(image)
			_, inRegistry, _ := strings.Cut(rendered, "/")
			if rendered == repository || inRegistry == repository {
				return image
			}
		}
	}
	return ""
}

// ImageWithTag returns the first rendered image that has a tag, or "". Charts often add a v or a variant, as in v6.1-alpine.
func ImageWithTag(p *v1alpha1.Plan, tag string) string {
	if tag == "" {
		return ""
	}
	for _, w := range p.Workloads {
		for _, image := range w.Images {
			_, rendered, _ := imageref.Parse(image)
			if rendered == tag || strings.HasPrefix(strings.TrimPrefix(rendered, "v")+"-", tag+"-") {
				return image
			}
		}
	}
	return ""
}

// AppVersion returns the application's version: the tag of its image if an admin can choose that, or else the chart's.
func AppVersion(appImage, chartAppVersion string) string {
	_, tag, _ := imageref.Parse(appImage)
	return cmp.Or(tag, chartAppVersion)
}

// DeployedAppVersion returns the application's version in an addon's newest revision, or "".
func DeployedAppVersion(a *v1alpha1.ZaentrumAddon) string {
	if len(a.Status.History) == 0 {
		return ""
	}
	deployed := &a.Status.History[0]
	return AppVersion(deployed.AppImage, deployed.AppVersion)
}

// AddImageWarnings reports a downgrade of the application, and a chosen tag that is older than the chart's default.
func AddImageWarnings(p *v1alpha1.Plan) {
	if warning := downgradeWarning(p, nil); warning != "" {
		Add(p, warning, v1alpha1.PlanDetail{List: v1alpha1.PlanWarnings, ID: v1alpha1.DetailDowngrade})
	}
	_, tag, _ := imageref.Parse(p.AppImage)
	_, tagInput := ImageInputs(p.Chart.Annotations)
	if standard, _ := chartDefault(p, tagInput); imageref.Older(tag, standard) {
		Warn(p, fmt.Sprintf("%s holds the application at %s, but the chart's default is %s; to follow the chart, pass --unset %[1]s",
			tagInput, tag, standard))
	}
}

// OmitFalseDowngrade removes the warning of a downgrade from a version that never ran. neverStarted lists the Deployments
// that could not pull an image.
func OmitFalseDowngrade(p *v1alpha1.Plan, neverStarted []string) {
	if downgradeWarning(p, neverStarted) == "" {
		load(p).without(func(m message) bool { return m.ID == v1alpha1.DetailDowngrade }).store(p)
	}
}

func downgradeWarning(p *v1alpha1.Plan, neverStarted []string) string {
	image := cmp.Or(p.AppImage, defaultAppImage(p))
	repository, tag, _ := imageref.Parse(image)
	for _, change := range p.Changes.Images {
		previous, deployed, _ := imageref.Parse(change.From)
		sameProgram := change.To == image && path.Base(previous) == path.Base(repository) // perhaps from a mirror
		if sameProgram && imageref.Older(tag, deployed) && mayHaveRun(p, change, neverStarted) {
			return fmt.Sprintf("the application is downgraded from %s to %s, and may not read the data that %[1]s wrote", deployed, tag)
		}
	}
	return ""
}

// defaultAppImage returns the application's image if the chart's values have a tag that the user has not set, or "". As in
// a chart from helm create, that tag is then the chart's appVersion.
func defaultAppImage(p *v1alpha1.Plan) string {
	outline, _ := values.DecodeJSON([]byte(p.ValuesOutline)) // it may be empty
	defaults, _ := outline.(map[string]any)
	_, tagInput := ImageInputs(p.Chart.Annotations)
	if _, hasTag := values.Get(defaults, strings.Split(tagInput, ".")); !hasTag {
		return ""
	}
	return ImageWithTag(p, p.Chart.AppVersion)
}

// mayHaveRun is false if the image that a change replaces is the one that its Deployment could not pull.
func mayHaveRun(p *v1alpha1.Plan, change v1alpha1.ImageChange, neverStarted []string) bool {
	if change.Kind != "Deployment" || !slices.Contains(neverStarted, change.Name) {
		return true
	}
	return slices.ContainsFunc(p.Changes.Images, func(other v1alpha1.ImageChange) bool {
		return other.Name == change.Name && other.From != change.From // the pull of this one may have failed instead
	})
}
