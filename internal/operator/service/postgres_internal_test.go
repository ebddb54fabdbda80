package service

import (
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"zaentrum.io/zae/internal/operator/service/archive"
)

func TestPostgresImage(t *testing.T) {
	for _, tc := range []struct{ base, version, want string }{
		{"mirror:5000/pg:18.4-system-trixie", "17.5", "mirror:5000/pg:17.5-system-trixie"},
		{"pg:17.5-202506090807-minimal-bookworm@sha256:00", "17.6", "pg:17.6-minimal-bookworm"},
		{"pg:17.5-3@sha256:00", "17.5", "pg:17.5-3@sha256:00"},
		{"pg:17.5", "17", "pg:17.5"},
		{"pg:17.10", "17.1", "pg:17.1"},
		{"pg:17.5", "18", ""},
	} {
		if got, err := postgresImage(tc.base, tc.version); got != tc.want || (err != nil) != (tc.want == "") {
			t.Errorf("postgresImage(%q, %q) = %q, %v; want %q", tc.base, tc.version, got, err, tc.want)
		}
	}
}

func TestCheckInstances(t *testing.T) {
	pod := func(image string, initContainer string) corev1.Pod {
		return corev1.Pod{
			Spec:   corev1.PodSpec{Containers: []corev1.Container{{Name: "postgres", Image: image}}, InitContainers: []corev1.Container{{Name: initContainer}}},
			Status: corev1.PodStatus{Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}},
		}
	}
	plain, withPlugin := pod("mirror/pg:17.5", "bootstrap"), pod("pg:17.5", archive.Sidecar)
	for name, tc := range map[string]struct {
		instances int64
		archive   bool
		pods      []corev1.Pod
		want      string
	}{
		"current":           {1, false, []corev1.Pod{plain}, "<nil>"},
		"current backups":   {1, true, []corev1.Pod{withPlugin}, "<nil>"},
		"scaling up":        {2, false, []corev1.Pod{plain}, "1 of 2"},
		"scaling down":      {1, false, []corev1.Pod{plain, plain}, "from 2 to 1"},
		"hibernated":        {1, false, nil, "0 of 1"},
		"old version":       {2, false, []corev1.Pod{plain, pod("pg:17.4", "")}, "1 of 2"},
		"enabling backups":  {1, true, []corev1.Pod{plain}, "0 of 1"},
		"disabling backups": {1, false, []corev1.Pod{withPlugin}, "0 of 1"},
	} {
		spec := tree{"instances": tc.instances, "imageName": "pg:17.5"}
		if tc.archive {
			archive.AddArchive(spec, "a")
		}
		d := &datastore{object: &unstructured.Unstructured{Object: tree{"spec": spec, "status": tree{"readyInstances": int64(len(tc.pods))}}}}
		if got := fmt.Sprint(checkInstances(d, tc.pods)); !strings.Contains(got, tc.want) {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}
