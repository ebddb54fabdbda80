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
		plan.AddImageWarnings(p)
		got := strings.Join(p.Warnings, "\n")
		if p.AppImage != tc.rendered || strings.Contains(got, "downgraded") != tc.downgrade || strings.Contains(got, "--unset image.tag") != tc.heldBack {
			t.Errorf("%s: got the image %q and the warnings %q", name, p.AppImage, got)
		}
	}
}

func TestImageWarnings_TagReturnsToAppVersion(t *testing.T) {
	for outline, warns := range map[string]bool{`{"image":{"tag":""}}`: true, `{"replicas":0}`: false} {
		p := &v1alpha1.Plan{
			Chart:         v1alpha1.PlanChart{AppVersion: "1.16.0"},
			ValuesOutline: outline,
			Workloads:     []v1alpha1.Workload{{Images: []string{"nginx:1.16.0"}}},
			Changes:       v1alpha1.Changes{Images: []v1alpha1.ImageChange{{From: "nginx:1.27", To: "nginx:1.16.0"}}},
		}
		plan.AddImageWarnings(p)
		if got := strings.Join(p.Warnings, "\n"); strings.Contains(got, "downgraded from 1.27 to 1.16.0") != warns {
			t.Errorf("%s: got the warnings %q", outline, got)
		}
	}
}

func TestOmitFalseDowngrade(t *testing.T) {
	web := v1alpha1.ImageChange{Kind: "Deployment", Name: "web", From: "app:2.0.0", To: "app:1.0.0"}
	for name, tc := range map[string]struct {
		other v1alpha1.ImageChange
		warns bool
	}{
		"an init container has the same image": {web, false},
		"another Deployment has run it":        {v1alpha1.ImageChange{Kind: "Deployment", Name: "worker", From: web.From, To: web.To}, true},
		"a Job may have run it":                {v1alpha1.ImageChange{Kind: "Job", Name: "web", From: web.From, To: web.To}, true},
		"a sidecar's pull may have failed":     {v1alpha1.ImageChange{Kind: "Deployment", Name: "web", From: "proxy:2", To: "proxy:1"}, true},
	} {
		p := &v1alpha1.Plan{AppImage: web.To, Changes: v1alpha1.Changes{Images: []v1alpha1.ImageChange{web, tc.other}}}
		plan.AddImageWarnings(p)
		plan.Add(p, "no digest", v1alpha1.PlanDetail{List: v1alpha1.PlanWarnings, ID: v1alpha1.DetailGuardrail})
		plan.OmitFalseDowngrade(p, []string{"web"})
		if strings.Contains(p.Warnings[0], "downgraded") != tc.warns || p.Warnings[p.Details[len(p.Details)-1].Index] != "no digest" {
			t.Errorf("%s: got %q with %+v", name, p.Warnings, p.Details)
		}
	}
}

func TestAppImage(t *testing.T) {
	repository := v1alpha1.PlanInput{Path: "image.repository", ChartValue: `"example/app"`}
	tag := v1alpha1.PlanInput{Path: "image.tag"}
	for name, tc := range map[string]struct {
		inputs         []v1alpha1.PlanInput
		rendered, want string
	}{
		"the default repository":      {[]v1alpha1.PlanInput{repository, tag}, "example/app:1", "example/app:1"},
		"the tag as first input":      {[]v1alpha1.PlanInput{tag, repository}, "example/app:1", "example/app:1"},
		"a separate registry":         {[]v1alpha1.PlanInput{repository, tag}, "ghcr.io/example/app:1", "ghcr.io/example/app:1"},
		"another repository":          {[]v1alpha1.PlanInput{repository, tag}, "example/other:1", ""},
		"no input for the tag":        {[]v1alpha1.PlanInput{repository}, "example/app:1", ""},
		"no input for the repository": {[]v1alpha1.PlanInput{tag}, "app:1", ""},
	} {
		p := &v1alpha1.Plan{Inputs: tc.inputs, Workloads: []v1alpha1.Workload{{Images: []string{tc.rendered}}}}
		if got := plan.AppImage(p, ""); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

func TestImageWithTag(t *testing.T) {
	p := &v1alpha1.Plan{Workloads: []v1alpha1.Workload{{Images: []string{"busybox", "proxy:6.10", "app:v6.1-alpine", "db:v7"}}}}
	for tag, want := range map[string]string{"6.1": "app:v6.1-alpine", "6.10": "proxy:6.10", "v7": "db:v7", "6": "", "": ""} {
		if got := plan.ImageWithTag(p, tag); got != want {
			t.Errorf("tag %q: got %q, want %q", tag, got, want)
		}
	}
}
