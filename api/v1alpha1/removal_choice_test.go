package v1alpha1

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestRemovalChoice(t *testing.T) {
	const notDeleted = -1
	chosen := time.Date(2027, 1, 2, 3, 4, 5, 0, time.UTC)
	stored := func(uid, data, values string) string {
		return `{"uid":"` + uid + `","time":"2027-01-02T03:04:05Z","data":"` + data + `","values":"` + values + `"}`
	}
	for name, c := range map[string]struct {
		choice, keepData, keepValues   string
		deletedAfter                   time.Duration
		keepsData, keepsValues, chosen bool
	}{
		"a prune":                  {keepsData: true, keepsValues: true},
		"a removal by 0.14.0":      {keepData: "false"},
		"delete":                   {choice: stored("a", "delete", "delete"), deletedAfter: 5 * time.Minute, chosen: true},
		"delete, expired":          {choice: stored("a", "delete", "delete"), deletedAfter: 301 * time.Second, keepsData: true, keepsValues: true},
		"delete, not started":      {choice: stored("a", "delete", "delete"), deletedAfter: notDeleted, keepsData: true, keepsValues: true},
		"delete, on a copy":        {choice: stored("b", "delete", "delete"), keepsData: true, keepsValues: true},
		"delete, data rescued":     {choice: stored("a", "delete", "delete"), keepData: "true", keepsData: true, keepsValues: true},
		"delete, values rescued":   {choice: stored("a", "delete", "delete"), keepValues: "true", keepsValues: true, chosen: true},
		"override":                 {choice: stored("a", "override", "override"), keepData: "true", keepValues: "true", chosen: true},
		"override, expired":        {choice: stored("a", "override", "override"), keepData: "true", deletedAfter: time.Hour, keepsData: true, keepsValues: true},
		"keep":                     {choice: stored("a", "keep", "keep"), keepData: "false", deletedAfter: time.Hour, keepsData: true, keepsValues: true},
		"keep, on a copy":          {choice: stored("b", "keep", "keep"), keepData: "false"},
		"keep the values":          {choice: stored("a", "delete", "keep"), keepValues: "false", keepsValues: true, chosen: true},
		"keep the values, expired": {choice: stored("a", "delete", "keep"), keepData: "false", deletedAfter: time.Hour, keepsValues: true},
		"without a time":           {choice: `{"uid":"a","data":"delete"}`, keepsData: true, keepsValues: true},
		"unknown":                  {choice: stored("a", "shred", "shred"), keepsData: true, keepsValues: true},
		"malformed":                {choice: "delete", keepsData: true, keepsValues: true},
	} {
		a := &ZaentrumAddon{}
		a.UID = "a"
		a.Finalizers = []string{FinalizerData}
		a.Annotations = map[string]string{
			"meta.helm.sh/release-name": "apps",
			AnnotationRemoval:           c.choice,
			AnnotationKeepData:          c.keepData,
			AnnotationKeepValues:        c.keepValues,
		}
		if c.deletedAfter != notDeleted {
			a.DeletionTimestamp = &metav1.Time{Time: chosen.Add(c.deletedAfter)}
		}

		got := [...]bool{a.KeepsData(), DeletionKeepsData(a), a.KeepsValues(), RemovalDeletesData(a)}
		if want := [...]bool{c.keepsData, c.keepsData, c.keepsValues, c.chosen}; got != want {
			t.Errorf("%s: KeepsData, DeletionKeepsData, KeepsValues and RemovalDeletesData are %v, want %v", name, got, want)
		}
	}
}
