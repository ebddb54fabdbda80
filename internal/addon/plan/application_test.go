package plan_test

import (
	"strings"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
)

func TestImageWarnings(t *testing.T) {
	for name, tc := range map[string]struct {
		repository, deployed, rendered string
		downgrade, heldBack            bool
	}{
		"default":              {"", "example/app:1.0.0", "docker.io/example/app:2.0.0", false, false},
		"newer than default":   {"", "example/app:2.0.0", "example/app:3.0.0", false, false},
		"back to the default":  {"", "example/app:3.0.0", "example/app:2.0.0", true, false},
		"older than default":   {"", "example/app:1.0.0", "example/app:1.1.0", false, true},
		"older, from a mirror": {"mirror.example/app", "example/app:2.0.0", "mirror.example/app:1.0.0", true, true},
		"another program":      {"", "example/other:9.0.0", "example/app:2.0.0", false, false},
	} {
		p := &v1alpha1.Plan{
			Inputs:    []v1alpha1.PlanInput{{Path: "image.repository", ChartValue: `"example/app"`}, {Path: "image.tag", ChartValue: `"2.0.0"`}},
			Workloads: []v1alpha1.Workload{{Images: []string{"busybox:1", tc.rendered}}},
			Changes:   v1alpha1.Changes{Images: []v1alpha1.ImageChange{{From: tc.deployed, To: tc.rendered}}},
		}
		p.AppImage = plan.AppImage(p, tc.repository)
		got := strings.Join(plan.ImageWarnings(p), "\n")
		if p.AppImage != tc.rendered || strings.Contains(got, "downgraded") != tc.downgrade || strings.Contains(got, "--unset image.tag") != tc.heldBack {
			t.Errorf("%s: got the image %q and the warnings %q", name, p.AppImage, got)
		}
	}
}
