package serviceplan

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
)

func TestDeletedWithAddon(t *testing.T) {
	for name, test := range map[string]struct {
		edit func(*servicesv1.Service)
		want bool
	}{
		"only its addon uses it": {func(*servicesv1.Service) {}, true},
		"unused":                 {func(s *servicesv1.Service) { s.Status.UsedBy = nil }, true},
		"ordinary":               {func(s *servicesv1.Service) { s.Spec.TemporaryAddon = "" }, false},
		"released":               {func(s *servicesv1.Service) { s.Status.Temporary = servicesv1.TemporaryReleased }, false},
		"on kept data":           {func(s *servicesv1.Service) { s.Status.TakenBack = true }, false},
		"another consumer":       {func(s *servicesv1.Service) { s.Status.UsedBy = []string{"addon/pr-1", "addon/pr-12"} }, false},
		"deletion protection":    {func(s *servicesv1.Service) { s.Spec.DeletionProtection = true }, false},
		"retained":               {func(s *servicesv1.Service) { s.Spec.DeletionPolicy = servicesv1.DeletionRetain }, false},
		"annotated":              {func(s *servicesv1.Service) { s.Annotations[v1alpha1.AnnotationKeepData] = "true" }, false},
	} {
		s := &servicesv1.Service{Kind: servicesv1.KindPostgres}
		s.Annotations = map[string]string{"meta.helm.sh/release-name": "branch"}
		s.Spec.TemporaryAddon = "pr-1"
		s.Status.UsedBy = []string{"addon/pr-1"}
		test.edit(s)
		if got := DeletedWithAddon(s); got != test.want {
			t.Errorf("%s: got %t, want %t", name, got, test.want)
		}

		s.DeletionTimestamp = &metav1.Time{}
		if kept := KeepsData(s); kept == test.want {
			t.Errorf("%s: a prune keeps the data: %t, want %t", name, kept, !test.want)
		}
	}
}
