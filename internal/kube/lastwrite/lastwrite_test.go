package lastwrite

import (
	"slices"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestWrite_AheadOf(t *testing.T) {
	written := &metav1.ObjectMeta{UID: "a", ResourceVersion: "10"}
	for name, tc := range map[string]struct {
		write  Write
		cached metav1.ObjectMeta
		want   bool
	}{
		"no write":              {Write{}, *written, false},
		"older version":         {Of(written), metav1.ObjectMeta{UID: "a", ResourceVersion: "9"}, true},
		"predecessor":           {Of(written), metav1.ObjectMeta{UID: "b", ResourceVersion: "9"}, true},
		"same version":          {Of(written), *written, false},
		"newer version":         {Of(written), metav1.ObjectMeta{UID: "a", ResourceVersion: "11"}, false},
		"deleted, still cached": {Deletion(written), *written, true},
		"deleted, terminating":  {Deletion(written), metav1.ObjectMeta{UID: "a", DeletionTimestamp: &metav1.Time{}}, false},
		"deleted, recreated":    {Deletion(written), metav1.ObjectMeta{UID: "b"}, false},
	} {
		if got := tc.write.AheadOf(&tc.cached); got != tc.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestTracker_DropsSeenWrites(t *testing.T) {
	var tracker Tracker[string, Write]
	tracker.Record("a", Write{ResourceVersion: "9"})
	tracker.Record("b", Write{ResourceVersion: "10"})
	pending := func(synced string) []string {
		return tracker.Pending(func(_ string, w Write) bool { return w.ReachedBy(synced) })
	}
	if got := pending(""); len(got) != 2 {
		t.Errorf("pending before the first sync: %v", got)
	}
	if got := pending("9"); !slices.Equal(got, []string{"b"}) || tracker.Last("a") != (Write{}) {
		t.Errorf("pending at version 9: %v", got)
	}
	tracker.Forget("b")
	if got := tracker.Pending(nil); len(got) > 0 {
		t.Errorf("pending after Forget: %v", got)
	}
}
